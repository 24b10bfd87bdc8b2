## Teile einer Vorstellung

org-parts = Diese Vorstellung
org-part-live = Live
org-part-sale = Zeiten und Limits
org-part-seats = Gesperrte Plätze
org-part-figures = Kennzahlen
org-part-report = Abrechnung
org-part-guests = Gästeliste

## Was verkauft wurde

report = Abrechnung
report-returned = Erstattet
report-due = dazu { $amount } in Bearbeitung
report-categories = Nach Preisgruppe
report-categories-one = Preisgruppe
report-days = Nach Tag
report-days-one = Tag
report-channels = Nach Kontingent
report-channels-one = Kontingent
report-revenue = Einnahmen
report-net = Saldo
report-other = Erstattungen und sonstige Zahlungen
report-total = Summe
report-everybody = Freier Verkauf
report-nothing = Noch wurde nichts verkauft.
report-files = Als Tabelle herunterladen
report-sales-xlsx = Verkauf, Excel
report-sales-csv = Verkauf, CSV
report-guests-xlsx = Gäste, Excel
report-guests-csv = Gäste, CSV

## Wer kommt

guests = Gästeliste
guests-made = Stand: { $when }
guests-cut = Die Liste ist zu lang für diese Seite. Unter „Abrechnung“ können Sie eine längere herunterladen.
guests-plan = Saalplan mit den verkauften Plätzen. Die Liste darunter enthält dieselben Angaben.
guests-sold = Verkauft
guests-free = Frei
guests-others = Gesperrt oder im Warenkorb
guests-here = Da
guests-quantity = Personen
guests-none = Noch wurden keine Karten verkauft
guests-held-for = Gesperrt für
guests-not-booked = Noch nicht mit dem Code gebucht
guests-earlier = Dieser Verkauf hat einen früheren ersetzt, dessen Karten ebenfalls gelten.
guests-earlier-see = Zu dessen Gästeliste

## Gesperrte Plätze

kept-back = Gesperrte Plätze
kept-did-kept = Die Plätze sind jetzt gesperrt.
kept-did-rest = Die noch freien Plätze sind jetzt gesperrt.
kept-did-released = Die Plätze sind wieder im Verkauf.
kept-taken = Schon verkauft oder im Warenkorb: { $seats }.
kept-taken-next = Es wurde nichts gesperrt.
kept-taken-others = Diese Plätze wurden nicht gesperrt.
kept-undo = Rückgängig: wieder für „{ $reason }“ sperren
kept-overlap = Einige dieser Plätze sind schon für jemand anderen gesperrt.
kept-overlap-move = Für „{ $reason }“ übernehmen
kept-overlap-leave = So lassen und nur die übrigen sperren
kept-draw = Im Saalplan auswählen
kept-draw-how = Ziehen Sie einen Rahmen um die Plätze oder wählen Sie sie einzeln aus. Sie können sie auch ins Formular schreiben.
kept-now = Derzeit gesperrt
kept-whom = Kontingent { $channel }
kept-with-code = Kontingent mit Code
kept-no-name = Ohne Namen
kept-none = Es sind keine nummerierten Plätze gesperrt.
kept-by-plan = Laut Saalplan gesperrt
kept-form = Plätze sperren
kept-words = Welche Plätze?
kept-words-hint = Eine Reihe pro Zeile: Parkett 7 1–12, 15. Auch ganze Reihen und Bereiche sind möglich: Parkett 7, Parkett 7–9, Balkon.
kept-wrong = Diese Plätze finden wir nicht: { $line }.
kept-wrong-area = Stehplätze sperren Sie in den Feldern unter dem Namen ihres Bereichs.
kept-reason = Für wen?
kept-reason-hint = Zum Beispiel Sponsor, Presse oder Technik. Erscheint auf der Gästeliste.
kept-reason-needed = Geben Sie an, für wen die Plätze sind. Danach wird der Code benannt.
kept-channel = Als Kontingent mit Code buchbar
kept-channel-hint = Sie erhalten einen Code und einen Link zum Weitergeben. Ohne Code kann niemand diese Plätze buchen.
kept-keep = Diese Plätze sperren
kept-release = Freigeben
kept-release-these = Diese Plätze freigeben
kept-sold-before = Im früheren Verkauf verkauft
kept-sold-before-next = Diese Plätze wurden im ersetzten Verkauf verkauft. Erstatten Sie dort eine Karte, dann können Sie den Platz hier freigeben.
kept-sold-before-orders = Zu diesen Bestellungen
kept-code = Code:
kept-code-for = Code für { $name }:
kept-code-how = Wer den Code oder Link hat, kann diese Plätze buchen, solange der Verkauf läuft, zu den üblichen Preisen und bis zum Platzlimit. Gibt es eine Warteschlange, gilt sie auch mit Code. Sind alle anderen Plätze vergeben, führt der Code direkt zur Auswahl.
kept-code-link = Buchungslink, gültig bis { $when }
kept-code-make = Code und Link anzeigen
kept-picked = Ausgewählte Plätze: { $count }
area-now = Stehplätze verkauft oder im Warenkorb: { $taken }. Frei: { $free }.
area-capacity = Kapazität
area-kept = Gesperrt
area-save = Speichern
area-saved = Der Stehbereich wurde geändert.
area-wrong = Nichts wurde geändert. Kapazität minus gesperrte Plätze muss mindestens { $taken } ergeben: So viele sind verkauft oder im Warenkorb. Geben Sie ganze Zahlen bis zu einer Million ein.
area-theirs = Jemand anderes hat das inzwischen geändert: Kapazität { $capacity }, { $kept } gesperrt. Speichern Sie erneut, damit Ihre Zahlen gelten.

## Wie weit die Leute kamen, und wie schnell verkauft wurde

figures = Kennzahlen
figures-compared = Vorstellungen im Vergleich
figures-compare = Vergleichen
figures-compare-dates = Alle Termine vergleichen
figures-compare-others = Mit anderen Vorstellungen vergleichen
figures-choose = Vorstellungen auswählen
figures-choose-max = Wählen Sie bis zu { $max } Vorstellungen aus.
figures-cut = Es lassen sich nur { $max } Vorstellungen auf einmal vergleichen. Die übrigen fehlen hier.
figures-incomplete = Für einige Vorstellungen sind die Zahlen gerade nicht verfügbar. Bitte laden Sie die Seite gleich noch einmal.
figures-percent = { $percent } %
figures-sold-of = { $percent } % von { $all } im Verkauf
figures-for-sale = Plätze im Verkauf
figures-for-seats = { $count ->
    [one] für { $count } Platz
   *[other] für { $count } Plätze
}
figures-of-queued = { $percent } % der Warteschlange
figures-of-ordered = { $percent } % aller, die bestellt haben
figures-gave-up = Abgebrochen
figures-of-all = von { $count }
figures-far = Der Weg zur Karte
figures-queued = Eingereiht
figures-called = Aufgerufen
figures-entered = Platzwahl begonnen
figures-chose = Plätze gewählt
figures-ordered = Bestellt
figures-paid = Bezahlt
figures-outside = Ohne Warteschlange bezahlt
figures-where = Wo abgebrochen wurde
figures-lost-queued = Warteschlange verlassen
figures-lost-called = Aufruf nicht genutzt
figures-lost-entered = Bei der Platzwahl gegangen
figures-lost-chose = Warenkorb nicht bestellt
figures-lost-ordered = Zahlung nicht abgeschlossen
figures-most = meiste Abbrüche
figures-sideways = Wischen Sie zur Seite, um alle { $count } Vorstellungen zu sehen.
figures-still = Noch wartend oder beim Kauf
figures-still-queued = Noch wartend
figures-no-turn = Nicht drangekommen
figures-still-called = Gerade aufgerufen
figures-still-entered = Gerade in der Platzwahl
figures-still-chose = Plätze gewählt, noch beim Kauf
figures-still-ordered = Gerade beim Bezahlen
figures-nobody = Noch hat sich niemand angestellt.
figures-no-order = Noch hat niemand bestellt.
figures-how = Jeder Platz in der Warteschlange zählt einmal; wer sich hinten neu anstellt, zählt also erneut. „Bezahlt“ enthält auch später erstattete Bestellungen.
figures-how-direct = Dieser Verkauf hat keine Warteschlange, deshalb wird ab der ersten Bestellung gezählt. „Bezahlt“ enthält auch später erstattete Bestellungen.
figures-fast = Tempo des Verkaufs
figures-opened = Verkaufsstart war am { $when }.
figures-not-open = Der Verkauf hat noch nicht begonnen.
figures-within-0 = Verkauft in den ersten 10 Minuten
figures-within-1 = Verkauft in der ersten Stunde
figures-within-2 = Verkauft in den ersten 24 Stunden
figures-until-25 = Zeit, bis ein Viertel verkauft war
figures-until-50 = Zeit, bis die Hälfte verkauft war
figures-until-90 = Zeit, bis 90 % verkauft waren
figures-until-100 = Zeit, bis alles verkauft war
figures-from-opening = ab Verkaufsstart
figures-days = { $count ->
    [one] { $count } Tag
   *[other] { $count } Tage
}
figures-how-fast = Gesperrte und erstattete Plätze zählen nicht als verkauft. Zeiten sind aufgerundet.
figures-dash = Ein Strich bedeutet: noch nicht erreicht oder für diesen Verkauf nicht gezählt.
figures-xlsx = Kennzahlen, Excel
figures-csv = Kennzahlen, CSV
