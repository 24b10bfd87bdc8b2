## Teile einer Vorstellung

org-parts = Termin
org-part-live = Dashboard
org-part-sale = Verkaufseinstellungen
org-part-seats = Sperrungen
org-part-figures = Analysen
org-part-report = Verkaufsbericht
org-part-guests = Besucherliste

## Was verkauft wurde

report = Verkaufsbericht
report-returned = Erstattet
report-refund_due = Noch zu erstatten
report-chargebacks = Rückbuchungen
report-chargebacks-hint = Einschließlich Erstattungen beim Zahlungsanbieter. Vom Umsatz nicht abgezogen.
report-before-chargebacks = Vor Rückbuchungen von { $amount }
report-shortfall = { $day }: Der Umsatz enthält { $amount } für Forderungen nach einer zurückgerufenen Überweisung. Im Journal fehlt der Betrag, weil kein Geld geflossen ist.
report-days-hint = Eine Überweisung zählt am Buchungstag der Bank. Eine Erstattung zählt an dem Tag, an dem Sie sie gewähren, und gilt bis zur Auszahlung als offen.
report-written_off = Abgeschrieben
report-unallocated = Nicht zugeordnet
report-unallocated-hint = Teilzahlungen offener Bestellungen
report-categories = Nach Preiskategorie
report-categories-one = Preiskategorie
report-days = Nach Tag
report-days-one = Datum
report-channels = Nach Kontingent
report-channels-one = Kontingent
report-types = Nach Ticketart
report-types-one = Ticketart
report-full-price = Normalpreis
report-codes = Nach Aktionscode
report-codes-one = Aktionscode
report-outlets = Online und Kasse
report-outlets-one = Verkauft
report-outlet-online = Online
report-outlet-counter = An der Kasse
report-discount = Nachlässe
report-value = Ticketwert
report-breakdown-hint = Tickets, die Kunden noch haben, zum gezahlten Preis. Freikarten zählen als Rabatt.
report-taxes = MwSt.
report-taxes-one = Steuersatz
report-rate = { $rate } %
report-before-tax = Netto
report-tax = MwSt.
report-after-tax = Brutto
report-taxes-hint = Belege abzüglich Stornobelege. Verkäufe vor dem Einrichten der Steuer sind nicht enthalten.
report-revenue = Umsatz
report-net = Umsatz nach Erstattungen
report-other = Erstattungen und sonstige Zahlungen
report-total = Summe
report-everybody = Ohne Kontingent
report-xlsx = Excel-Export
report-csv = CSV-Export
report-nothing = Noch keine Verkäufe.

## Wer kommt

guests = Besucherliste
guests-made = Stand: { $when }
guests-cut = Diese Seite zeigt nur einen Teil der Liste. Laden Sie sie herunter, um weitere Besucher zu sehen.
guests-plan = Saalplan mit den verkauften Plätzen. Die Liste darüber enthält dieselben Angaben.
guests-sold = Verkauft
guests-free = Frei
guests-others = Reserviert oder gesperrt
guests-here = Eingecheckt
guests-seats = Plätze
guests-quantity = Tickets
guests-none = Noch keine Besucher
guests-held-for = Gesperrt für
guests-not-booked = Noch nicht mit dem Zugangscode gebucht
guests-earlier = Dieser Termin ersetzt einen früheren Eintrag, dessen Tickets weiterhin gelten.
guests-earlier-see = Frühere Besucherliste ansehen

## Gesperrte Plätze

blocked-seats = Sperrungen
blocked-did-kept = Die Plätze sind jetzt gesperrt.
blocked-did-rest = Die noch freien Plätze sind jetzt gesperrt.
blocked-did-released = Die Plätze sind wieder im Verkauf.
blocked-taken = Schon verkauft oder im Warenkorb: { $seats }.
blocked-taken-next = Es wurde nichts gesperrt.
blocked-taken-others = Diese Plätze wurden nicht gesperrt.
blocked-undo = Rückgängig: wieder für „{ $reason }“ sperren
blocked-overlap = Einige dieser Plätze gehören schon zu einer anderen Sperrung.
blocked-overlap-move = Für „{ $reason }“ übernehmen
blocked-overlap-leave = Nur die übrigen Plätze sperren
blocked-draw = Im Saalplan auswählen
blocked-draw-how = Ziehen Sie einen Rahmen um die Plätze oder wählen Sie sie einzeln aus. Sie können sie auch ins Formular schreiben.
blocked-now = Aktuelle Sperrungen
blocked-whom = Kontingent { $channel }
blocked-with-code = Mit Zugangscode buchbar
blocked-no-name = Sperrung ohne Namen
blocked-none = Es sind keine nummerierten Plätze gesperrt.
blocked-by-plan = Sperrungen des Veranstaltungsorts
blocked-form = Neue Sperrung
blocked-words = Plätze
blocked-words-hint = Eine Reihe pro Zeile: Parkett H 7–12, 15. Auch ganze Reihen und Bereiche sind möglich: Parkett H, Parkett H–K, Balkon. Sie können auch Zeilen aus einer Tabelle einfügen.
blocked-wrong = Diese Plätze stehen nicht im Saalplan: { $line }.
blocked-wrong-area = Stehplätze sperren Sie in den Feldern unter dem Namen ihres Bereichs.
blocked-reason = Gesperrt für
blocked-reason-hint = Zum Beispiel Sponsor, Presse oder Technik. Die Angabe erscheint auf der Besucherliste.
blocked-reason-needed = Geben Sie an, für wen die Plätze sind.
blocked-more = und { $count } weitere
blocked-channel = Buchung mit Zugangscode erlauben
blocked-channel-hint = Sie erhalten einen Code und einen Link zum Weitergeben. Niemand sonst kann diese Plätze buchen.
blocked-submit = Plätze sperren
blocked-release = Freigeben
blocked-release-these = Plätze freigeben
blocked-sold-before = Im früheren Eintrag verkauft
blocked-sold-before-next = Diese Plätze wurden im Eintrag verkauft, den dieser Termin ersetzt. Um einen Platz freizugeben, erstatten Sie zuerst dort das Ticket.
blocked-sold-before-orders = Bestellungen ansehen
blocked-code = Zugangscode:
blocked-code-for = Zugangscode für { $name }:
blocked-code-how = Mit dem Code oder Link sind diese Plätze buchbar, solange der Verkauf läuft. Es gelten die regulären Preise und Ticketlimits. Die Warteschlange gilt auch mit Code, bis der freie Verkauf ausverkauft ist.
blocked-code-link = Buchungslink, gültig bis { $when }
blocked-code-make = Code und Link anzeigen
blocked-picked = Ausgewählte Plätze: { $count }
area-now = { $taken } verkauft oder reserviert, { $free } frei
area-capacity = Kapazität
area-blocked = Gesperrt
area-save = Bereich speichern
area-saved = Der Stehplatzbereich wurde geändert.
area-wrong = Nichts wurde geändert. Kapazität minus Sperrungen muss mindestens { $taken } ergeben: So viele Plätze sind verkauft oder reserviert. Geben Sie ganze Zahlen bis zu einer Million ein.

## Wie weit die Leute kamen, und wie schnell verkauft wurde

stats = Analysen
stats-compared = Termine vergleichen
stats-compare = Vergleich aktualisieren
stats-compare-dates = Alle Termine vergleichen
stats-compare-others = Termine vergleichen
stats-choose = Termine auswählen
stats-choose-pages = Vergleichen Sie sie vor dem Blättern, damit sie ausgewählt bleiben.
stats-choose-max = Wählen Sie bis zu { $max } Termine aus.
stats-cut = Sie können bis zu { $max } Termine auf einmal vergleichen. Die übrigen wurden ausgelassen.
stats-incomplete = Einige Termine sind gerade nicht verfügbar. Laden Sie die Seite gleich noch einmal.
stats-percent = { $percent } %
stats-sold-of = { $percent } % von { $all } im Verkauf
stats-sales = Verkauf
stats-for-sale = Tickets im Verkauf
stats-for-seats = { $count ->
    [one] für { $count } Ticket
   *[other] für { $count } Tickets
}
stats-of-queued = { $percent } % der Warteschlange
stats-of-ordered = { $percent } % der Bestellungen
stats-gave-up = Abbrüche
stats-of-all = von { $count }
stats-far = Conversion-Funnel
stats-queued = Warteschlange betreten
stats-called = Aufgerufen
stats-entered = Shop betreten
stats-chose = In den Warenkorb gelegt
stats-ordered = Bestellt
stats-paid = Bezahlt
stats-outside = Ohne Warteschlange bezahlt
stats-where = Abbrüche
stats-lost-queued = Warteschlange verlassen
stats-lost-called = Aufruf verpasst
stats-lost-entered = Ohne Auswahl gegangen
stats-lost-chose = Kauf im Warenkorb abgebrochen
stats-lost-ordered = Zahlung nicht abgeschlossen
stats-most = die meisten Abbrüche
stats-sideways = Wischen Sie zur Seite, um alle { $count } Termine zu sehen.
stats-still = Noch aktiv
stats-still-queued = Noch in der Warteschlange
stats-no-turn = Nicht aufgerufen
stats-still-called = Gerade aufgerufen
stats-still-entered = Gerade in der Platzwahl
stats-still-chose = An der Kasse
stats-still-ordered = Zahlung ausstehend
stats-nobody = Noch hat niemand die Warteschlange betreten.
stats-no-order = Noch keine Bestellungen.
stats-how = Wer sich neu anstellt, wird erneut gezählt. „Bezahlt“ enthält auch später erstattete Bestellungen.
stats-how-direct = Dieser Termin hat keine eigene Warteschlange, deshalb wird ab der ersten Bestellung gezählt. „Bezahlt“ enthält auch später erstattete Bestellungen.
stats-fast = Verkaufstempo
stats-opened = Im Verkauf seit { $when }
stats-not-open = Der Verkauf hat noch nicht begonnen.
stats-within-0 = Verkauft in den ersten 10 Minuten
stats-within-1 = Verkauft in der ersten Stunde
stats-within-2 = Verkauft in den ersten 24 Stunden
stats-until-25 = 25 % verkauft in
stats-until-50 = 50 % verkauft in
stats-until-90 = 90 % verkauft in
stats-until-100 = Ausverkauft in
stats-from-opening = ab Verkaufsstart
stats-days = { $count ->
    [one] { $count } Tag
   *[other] { $count } Tagen
}
stats-how-fast = Sperrungen und erstattete Tickets zählen nicht als verkauft. Zeiten sind aufgerundet.
stats-dash = Ein Strich bedeutet, dass ein Wert noch nicht erreicht ist oder nicht zutrifft.
blocked-occupied = Ticket storniert, während der Gast im Haus war
