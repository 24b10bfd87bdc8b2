### The box office: sales, voids and exchanges.

## Choosing a performance

org-menu-box-office = Kasse
counter-today = Heute
counter-later = Demnächst
counter-not-today = Nicht heute
counter-left = { $count ->
    [0] nichts frei
   *[other] { $count } frei
}
counter-no-performances = Es stehen keine Termine an.
counter-change = Termin wechseln
counter-find = Bestellung suchen
counter-canceled = Dieser Termin wurde abgesagt.

## Choosing seats

counter-picker = Plätze wählen
counter-from = Preiskategorie oder Bereich
counter-any = Alle Sitzplätze
counter-best = Bestplatz
counter-add = Hinzufügen
counter-wanted = Anzahl oder { $example }
counter-wanted-number = Andere Anzahl
counter-wheelchair = Mit Rollstuhlplatz
counter-channel = Sperrung einbeziehen
counter-channel-none = Keine
counter-map = Saalplan
counter-whole-plan = Alle
counter-map-how = Umschalttaste halten und ziehen wählt viele Plätze.
counter-blocked = Gesperrt: { $reason }
counter-shortcuts = Tastenkürzel
counter-auto-print = Nach jedem Verkauf drucken

## The basket

counter-next = Nächster Kunde
counter-empty = Drücken Sie 1 bis 6 für die besten Plätze, oder wählen Sie im Saalplan.
counter-empty-standing = Drücken Sie 1 bis 6, um Tickets hinzuzufügen.
counter-last = Letzter Verkauf
counter-tickets = { $count ->
    [one] 1 Ticket
   *[other] { $count } Tickets
}
counter-clear = Leeren
counter-all = Alle auf
counter-remove = { $place } entfernen
counter-update = Summe aktualisieren
counter-customer = Name und E-Mail (optional)
counter-customer-promo = Name, E-Mail oder Aktionscode
counter-promo = Aktionscode
counter-apply = Einlösen
counter-total = Summe
counter-discount = Inklusive { $amount } Rabatt
counter-held = Reserviert bis { $when }
counter-tendered = Bar erhalten
counter-change-due = Rückgeld
counter-short = Es fehlen { $amount }
counter-complimentary = Freikarte
counter-reason = Grund
counter-give = Freikarten ausgeben

## Exchanges

counter-exchange = Umtausch, Bestellung { $number }
counter-cancel = Abbrechen
counter-old = Zurücknehmen
counter-new = Neue Plätze
counter-old-unavailable = Gescannt, weitergegeben oder erstattet
counter-difference = Kunde zahlt
counter-pay-back = Zurückzahlen
counter-new-for-old = Neu { $new }, bisher { $old }
counter-count-differs = Sie nehmen { $old } zurück und geben { $new } aus.
counter-confirm = Plätze umtauschen
counter-refund = Wie bezahlt erstatten
counter-waive = Ohne Ausgleich

## The result

counter-done-sale = Verkauf abgeschlossen
counter-done-invoice = Bis zur Zahlung reserviert
counter-done-void = Verkauf storniert
counter-done-payment = Reservierung bezahlt
counter-done-payment-void = Zahlung storniert
counter-payment-voided = Die Tickets gelten nicht mehr. Die Plätze bleiben reserviert.
counter-void-payment = Zahlung stornieren
counter-done-exchange = Plätze umgetauscht
counter-back-cash = Bar zurückgeben
counter-back-terminal = Am Kartenterminal erstatten
counter-voided = Die Tickets gelten nicht mehr, und die Plätze sind wieder frei.
counter-exchanged = Die bisherigen Tickets gelten nicht mehr.
counter-pay-by = Die Zahlung ist bis { $when } fällig. Tickets und Rechnung werden ausgestellt, sobald Sie die Zahlung in der Bestellung erfassen.
counter-invoice-no-email = Die Bestellung hat keine E-Mail-Adresse. Teilen Sie dem Kunden die Bankverbindung selbst mit.
counter-bank-details = Bankverbindung und Rechnungsadresse
counter-refund-due = Eine Erstattung von { $amount } ist fällig. Den Stand sehen Sie in der Bestellung.
counter-print = Tickets drucken
counter-pdf = Tickets als PDF
counter-void = Verkauf stornieren
counter-void-paid = Stornieren und { $amount } zurückgeben
counter-void-free = Diese Tickets stornieren
counter-reopen = Drucken oder stornieren

## Errors, by problem code or field

counter-offline = Der Server antwortet nicht. Prüfen Sie die Verbindung, und drücken Sie dieselbe Taste erneut. Nichts wird doppelt verkauft.
counter-error-seats_unavailable = Einige dieser Plätze sind inzwischen vergeben. Wählen Sie andere.
counter-error-no_seats_fit = Es gibt nicht genug passende Plätze. Versuchen Sie weniger oder eine andere Preiskategorie.
counter-error-area_full = In diesem Bereich sind nicht genug Plätze frei.
counter-error-too_many_seats = Ein Verkauf kann bis zu 100 Tickets umfassen.
counter-error-no_such_seat = Diese Plätze haben wir nicht gefunden. Geben Sie eine Anzahl oder Bereich, Reihe und Plätze ein.
counter-error-hold_gone = Die Plätze sind nicht mehr reserviert. Wählen Sie sie erneut.
counter-error-amount_changed = Die Summe hat sich geändert, und es wurde nichts verkauft. Prüfen Sie sie, und kassieren Sie dann.
counter-error-promo_code_unknown = Diesen Aktionscode gibt es für den Termin nicht.
counter-error-promo_code_expired = Dieser Aktionscode ist abgelaufen.
counter-error-promo_code_used_up = Dieser Aktionscode ist aufgebraucht.
counter-error-ticket_type_not_available = Eine Ticketart wird nicht mehr verkauft. Prüfen Sie die Ticketarten und die Summe.
counter-error-ticket_type_limit = Von dieser Ticketart sind zu wenige übrig. Prüfen Sie die Arten und die Summe.
counter-error-day_ended = Eines dieser Tickets gilt für einen Tag, der vorbei ist.
counter-error-void_period_over = Ein Verkauf lässt sich nur 30 Minuten lang stornieren. Erstatten Sie stattdessen die Bestellung.
counter-error-order_changed = Die Bestellung hat sich seit dem Verkauf geändert. Erstatten Sie sie stattdessen.
counter-error-pass_used = Eines dieser Tickets wurde bereits gescannt.
counter-error-pass_transferred = Eines dieser Tickets wurde weitergegeben.
counter-error-pass_not_valid = Eines dieser Tickets gilt nicht mehr.
counter-error-seat_refunded_before = Einer der neuen Plätze wurde aus dieser Bestellung erstattet. Wählen Sie einen anderen, oder verkaufen Sie ihn getrennt.
counter-error-wrong_order_state = Diese Bestellung ist unbezahlt, storniert oder erstattet.
counter-error-outcome_unknown = Wir konnten das nicht bestätigen. Drücken Sie dieselbe Taste erneut. Nichts wird doppelt verkauft.
counter-error-upgrading = Die Kasse steht bereit, sobald das System fertig aktualisiert ist.
counter-error-email = Geben Sie eine E-Mail-Adresse wie anna@example.org ein, oder lassen Sie das Feld leer.
counter-error-name = Geben Sie einen Namen mit bis zu 100 Zeichen ein, oder lassen Sie das Feld leer.
counter-error-reason = Geben Sie einen Grund mit höchstens 200 Zeichen an.
counter-error-tendered = Der erhaltene Betrag muss mindestens die Summe decken.
counter-error-settlement = Zu dieser Bestellung gibt es eine Rückbuchung oder eine externe Erstattung. Zahlen Sie nichts aus. Erstatten Sie wie bezahlt, oder tauschen Sie ohne Ausgleich.
counter-error-replaced = Ein anderer Verkauf hat diesen ersetzt. Verkaufen Sie die Plätze dort. Für einen Umtausch verkaufen Sie dort den neuen Platz und erstatten das alte Ticket.
counter-error-spots = Wählen Sie die Tickets, die Sie zurücknehmen.
counter-rounded = Bar, gerundet
counter-waiver-reason = Grund (nötig, um die Differenz zu erlassen)
counter-error-wrong_role = Bitte wenden Sie sich an die Leitung. Sie dürfen das Kassenlimit nicht überschreiten und weder mit einer anderen Zahlungsart noch nach Beginn auszahlen.
