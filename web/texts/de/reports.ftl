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
report-refund_due = Noch zu erstatten
report-unallocated = Nicht zugeordnet
report-unallocated-hint = Teilzahlungen offener Bestellungen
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

blocked-seats = Gesperrte Plätze
blocked-did-kept = Die Plätze sind jetzt gesperrt.
blocked-did-rest = Die noch freien Plätze sind jetzt gesperrt.
blocked-did-released = Die Plätze sind wieder im Verkauf.
blocked-taken = Schon verkauft oder im Warenkorb: { $seats }.
blocked-taken-next = Es wurde nichts gesperrt.
blocked-taken-others = Diese Plätze wurden nicht gesperrt.
blocked-undo = Rückgängig: wieder für „{ $reason }“ sperren
blocked-overlap = Einige dieser Plätze sind schon für jemand anderen gesperrt.
blocked-overlap-move = Für „{ $reason }“ übernehmen
blocked-overlap-leave = So lassen und nur die übrigen sperren
blocked-draw = Im Saalplan auswählen
blocked-draw-how = Ziehen Sie einen Rahmen um die Plätze oder wählen Sie sie einzeln aus. Sie können sie auch ins Formular schreiben.
blocked-now = Derzeit gesperrt
blocked-whom = Kontingent { $channel }
blocked-with-code = Kontingent mit Code
blocked-no-name = Ohne Namen
blocked-none = Es sind keine nummerierten Plätze gesperrt.
blocked-by-plan = Laut Saalplan gesperrt
blocked-form = Plätze sperren
blocked-words = Welche Plätze?
blocked-words-hint = Eine Reihe pro Zeile: Parkett 7 1–12, 15. Auch ganze Reihen und Bereiche sind möglich: Parkett 7, Parkett 7–9, Balkon.
blocked-wrong = Diese Plätze finden wir nicht: { $line }.
blocked-wrong-area = Stehplätze sperren Sie in den Feldern unter dem Namen ihres Bereichs.
blocked-reason = Für wen?
blocked-reason-hint = Zum Beispiel Sponsor, Presse oder Technik. Erscheint auf der Gästeliste.
blocked-reason-needed = Geben Sie an, für wen die Plätze sind. Danach wird der Code benannt.
blocked-channel = Als Kontingent mit Code buchbar
blocked-channel-hint = Sie erhalten einen Code und einen Link zum Weitergeben. Ohne Code kann niemand diese Plätze buchen.
blocked-submit = Diese Plätze sperren
blocked-release = Freigeben
blocked-release-these = Diese Plätze freigeben
blocked-sold-before = Im früheren Verkauf verkauft
blocked-sold-before-next = Diese Plätze wurden im ersetzten Verkauf verkauft. Erstatten Sie dort eine Karte, dann können Sie den Platz hier freigeben.
blocked-sold-before-orders = Zu diesen Bestellungen
blocked-code = Code:
blocked-code-for = Code für { $name }:
blocked-code-how = Wer den Code oder Link hat, kann diese Plätze buchen, solange der Verkauf läuft, zu den üblichen Preisen und bis zum Platzlimit. Gibt es eine Warteschlange, gilt sie auch mit Code. Sind alle anderen Plätze vergeben, führt der Code direkt zur Auswahl.
blocked-code-link = Buchungslink, gültig bis { $when }
blocked-code-make = Code und Link anzeigen
blocked-picked = Ausgewählte Plätze: { $count }
area-now = Stehplätze verkauft oder im Warenkorb: { $taken }. Frei: { $free }.
area-capacity = Kapazität
area-blocked = Gesperrt
area-save = Speichern
area-saved = Der Stehbereich wurde geändert.
area-wrong = Nichts wurde geändert. Kapazität minus gesperrte Plätze muss mindestens { $taken } ergeben: So viele sind verkauft oder im Warenkorb. Geben Sie ganze Zahlen bis zu einer Million ein.
area-theirs = Jemand anderes hat das inzwischen geändert: Kapazität { $capacity }, { $kept } gesperrt. Speichern Sie erneut, damit Ihre Zahlen gelten.

## Wie weit die Leute kamen, und wie schnell verkauft wurde

stats = Kennzahlen
stats-compared = Vorstellungen im Vergleich
stats-compare = Vergleichen
stats-compare-dates = Alle Termine vergleichen
stats-compare-others = Mit anderen Vorstellungen vergleichen
stats-choose = Vorstellungen auswählen
stats-choose-max = Wählen Sie bis zu { $max } Vorstellungen aus.
stats-cut = Es lassen sich nur { $max } Vorstellungen auf einmal vergleichen. Die übrigen fehlen hier.
stats-incomplete = Für einige Vorstellungen sind die Zahlen gerade nicht verfügbar. Bitte laden Sie die Seite gleich noch einmal.
stats-percent = { $percent } %
stats-sold-of = { $percent } % von { $all } im Verkauf
stats-for-sale = Plätze im Verkauf
stats-for-seats = { $count ->
    [one] für { $count } Platz
   *[other] für { $count } Plätze
}
stats-of-queued = { $percent } % der Warteschlange
stats-of-ordered = { $percent } % aller, die bestellt haben
stats-gave-up = Abgebrochen
stats-of-all = von { $count }
stats-far = Der Weg zur Karte
stats-queued = Eingereiht
stats-called = Aufgerufen
stats-entered = Platzwahl begonnen
stats-chose = Plätze gewählt
stats-ordered = Bestellt
stats-paid = Bezahlt
stats-outside = Ohne Warteschlange bezahlt
stats-where = Wo abgebrochen wurde
stats-lost-queued = Warteschlange verlassen
stats-lost-called = Aufruf nicht genutzt
stats-lost-entered = Bei der Platzwahl gegangen
stats-lost-chose = Warenkorb nicht bestellt
stats-lost-ordered = Zahlung nicht abgeschlossen
stats-most = meiste Abbrüche
stats-sideways = Wischen Sie zur Seite, um alle { $count } Vorstellungen zu sehen.
stats-still = Noch wartend oder beim Kauf
stats-still-queued = Noch wartend
stats-no-turn = Nicht drangekommen
stats-still-called = Gerade aufgerufen
stats-still-entered = Gerade in der Platzwahl
stats-still-chose = Plätze gewählt, noch beim Kauf
stats-still-ordered = Gerade beim Bezahlen
stats-nobody = Noch hat sich niemand angestellt.
stats-no-order = Noch hat niemand bestellt.
stats-how = Jeder Platz in der Warteschlange zählt einmal; wer sich hinten neu anstellt, zählt also erneut. „Bezahlt“ enthält auch später erstattete Bestellungen.
stats-how-direct = Dieser Verkauf hat keine Warteschlange, deshalb wird ab der ersten Bestellung gezählt. „Bezahlt“ enthält auch später erstattete Bestellungen.
stats-fast = Tempo des Verkaufs
stats-opened = Verkaufsstart war am { $when }.
stats-not-open = Der Verkauf hat noch nicht begonnen.
stats-within-0 = Verkauft in den ersten 10 Minuten
stats-within-1 = Verkauft in der ersten Stunde
stats-within-2 = Verkauft in den ersten 24 Stunden
stats-until-25 = Zeit, bis ein Viertel verkauft war
stats-until-50 = Zeit, bis die Hälfte verkauft war
stats-until-90 = Zeit, bis 90 % verkauft waren
stats-until-100 = Zeit, bis alles verkauft war
stats-from-opening = ab Verkaufsstart
stats-days = { $count ->
    [one] { $count } Tag
   *[other] { $count } Tage
}
stats-how-fast = Gesperrte und erstattete Plätze zählen nicht als verkauft. Zeiten sind aufgerundet.
stats-dash = Ein Strich bedeutet: noch nicht erreicht oder für diesen Verkauf nicht gezählt.
stats-xlsx = Kennzahlen, Excel
stats-csv = Kennzahlen, CSV
