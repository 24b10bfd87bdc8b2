## Bestellungen einer Organisation

office-orders = Bestellungen
office-q = Suche
office-q-hint = Name, E-Mail, Bestellnummer oder Platz
office-performance = Termin
office-other-performance = Früheren oder späteren Termin wählen
office-choose-performance = Bestellungen nach Termin
office-all-shows = Alle Termine
office-from = Bestellt ab
office-to = Bestellt bis
office-range-invalid = Bitte geben Sie einen gültigen Zeitraum ein. Der Beginn muss vor dem Ende liegen.
office-sort = Sortierung
office-sort-newest = Neueste zuerst
office-sort-oldest = Älteste zuerst
office-sort-highest = Höchste Summe
office-sort-lowest = Niedrigste Summe
office-filters = Filtern und sortieren
office-apply = Filter anwenden
office-clear = Filter zurücksetzen
office-count = { $count ->
    [one] { $count } Bestellung
   *[other] { $count } Bestellungen
}
office-count-cut = Angezeigt werden die neuesten { $count } Bestellungen. Ältere finden Sie über die Filter.
office-export-xlsx = Excel-Export
office-export-csv = CSV-Export
office-next = Nächste Seite
office-first = Erste Seite
office-state = Status
office-any-state = Alle Status
office-state-completed = Bezahlt
office-state-pendingPayment = Zahlung ausstehend
office-state-refundDue = Erstattung ausstehend
office-state-refunded = Erstattet
office-state-canceled = Storniert
office-state-expired = Abgelaufen
office-state-oldCodes = Tickets bei früherer Adresse
office-old-codes = Diese Bestellungen haben eine neue E-Mail-Adresse erhalten, aber der Link oder die QR-Codes, die an die frühere Adresse gingen, gelten noch. Falls jemand anderes dieses Postfach liest, öffnen Sie die Bestellung und wählen Sie „Link zurücksetzen“.
office-buyer = Kunde
office-seats = Tickets
office-method = Zahlung
office-total = Summe
office-tick = Auswahl
office-tick-one = Bestellung von { $email } auswählen
office-tick-all = Alle auf dieser Seite auswählen
office-tick-none = Auswahl aufheben
office-ticked-before = { $count ->
    [one] { $count } Bestellung ist auf anderen Seiten ausgewählt.
   *[other] { $count } Bestellungen sind auf anderen Seiten ausgewählt.
}
office-ticked-full = Mehr lässt sich nicht auf einmal erstatten. Erstatten Sie zuerst diese Bestellungen, danach die übrigen.
office-more-rows = { $count ->
    [one] und { $count } weitere Reihe
   *[other] und { $count } weitere Reihen
}
office-none = Keine Bestellungen gefunden
office-none-why = Suchen Sie nach einem Teil des Namens oder der E-Mail-Adresse, einer Bestellnummer, einem Platz wie H7, einem Verwendungszweck oder dem Code eines Ticketlinks.
office-several = Ausgewählte Bestellungen erstatten
office-several-lost = Die Tickets werden sofort storniert, und die Plätze gehen wieder in den Verkauf.
office-several-button = Erstattungen prüfen
office-outcomes = Ergebnis der Erstattungen
office-outcome-done = Erstattung veranlasst
office-outcome-over = bereits erstattet
office-outcome-unknown = Ergebnis unbekannt: Bitte prüfen Sie die Bestellung, bevor Sie es erneut versuchen
office-outcome-other = nicht erstattet

## Eine Bestellung

office-paid = Bezahlt
office-to_pay = Zahlung ausstehend
office-part_back = Teilweise erstattet
office-refunding = Erstattung ausstehend
office-refunded = Erstattet
office-refunded-before = Seit Sie diese Bestellung geöffnet haben, wurde eine Erstattung veranlasst.
office-refunded-before-next = Nichts wurde doppelt erstattet. Bitte prüfen Sie den Verlauf, bevor Sie mehr erstatten.
office-canceled = Storniert
office-expired = Abgelaufen
office-all-orders = Bestellungen für diesen Termin
office-number = Bestellung { $number }
office-did-refund = Wir haben die Erstattung veranlasst.
office-did-address = Wir haben die Bestellung aktualisiert.
office-did-reissue = Wir haben den Ticketlink und die QR-Codes unbenutzter Tickets ersetzt. Ein weitergegebenes und angenommenes Ticket bleibt bei seinem Empfänger.
office-reissue-hand-over = Drucken Sie die neuen Tickets, oder geben Sie dem Kunden den neuen Link.
office-left = { $amount } erstattet
office-back = Optionen für die Erstattung
office-how-many = { $area }: zu erstattende Tickets (bis zu { $quantity })
office-keep = Tickets bleiben nach der Erstattung gültig
office-reason = Grund der Erstattung
office-reason-hint = Erscheint im Verlauf der Bestellung.
office-back-ticked = Ausgewählte Tickets erstatten
office-back-all = Vollständig erstatten ({ $amount })
office-amount = Betrag erstatten
office-amount-hint = Sie können bis zu { $amount } erstatten. Die Tickets bleiben gültig.
office-amount-button = Erstattung prüfen
form-error-refundable = So viel lässt sich bei dieser Bestellung nicht erstatten.
office-has = Tickets
office-has-nothing = Diese Bestellung enthält keine gültigen Tickets.
office-happened = Verlauf
office-fact-came_in = Aus der Warteschlange zugelassen, Position { $place }
office-fact-ordered = Bestellung aufgegeben
office-fact-ordered_via = Bestellung mit dem Zugangscode für { $channel } aufgegeben
office-counter-sale = An der Kasse verkauft
office-counter-void = Verkauf storniert
office-counter-payment-void = Zahlung storniert
office-counter-exchange = Plätze umgetauscht
office-exchanged-places = Beim Umtausch zurückgegeben: { $places }
office-promo-code = Aktionscode: { $code }
office-walk-in = Kunde an der Kasse
office-fact-paid = Zahlung über { $amount } eingegangen
office-fact-declined = Zahlung über { $amount } fehlgeschlagen
office-fact-went_back = Erstattung über { $amount } abgeschlossen
office-fact-came_back = Erstattung über { $amount } fehlgeschlagen
office-fact-due = Erstattung über { $amount } ausstehend
office-fact-returned = Stornierte Tickets: { $places }
office-note-refunded = Erstattung über { $amount } veranlasst
office-note-reason = Grund: { $reason }
office-note-readdressed = E-Mail-Adresse geändert, vorher { $before }
office-note-renamed = Name geändert, vorher { $before }
office-note-named = Name ergänzt
office-fact-canceled = Bestellung storniert
office-fact-expired = Bestellung unbezahlt abgelaufen
office-link = Ticketlink
office-link-show = Ticketlink anzeigen
office-link-show-hint = Der Link öffnet die Tickets. Das Protokoll hält deshalb fest, wer ihn ansieht.
office-link-code = Wer diesen Link hat, kann die Tickets nutzen, weitergeben und zurückgeben. Prüfen Sie am Telefon die Identität, bevor Sie diesen Code für „Meine Tickets“ vorlesen:
office-link-lost = Link zurücksetzen
office-link-renew-why = Der bisherige Link und die QR-Codes unbenutzter Tickets werden ungültig, und der Kunde erhält neue per E-Mail. Ist die E-Mail-Adresse falsch, korrigieren Sie stattdessen diese.
office-link-renew = Neuen Link erstellen
office-link-renewed = Wir haben den Link zurückgesetzt. Senden Sie den neuen an den Kunden.
office-copy = Link kopieren
office-copied = Link kopiert
office-address = Name oder E-Mail bearbeiten
office-address-hint = An eine neue Adresse gehen neue Tickets. Der Link und die QR-Codes in früheren E-Mails werden ungültig.
office-email = E-Mail
office-address-change = Änderungen speichern

## Bestätigung einer Erstattung

refund-title = Erstattung bestätigen
refund-nothing = Nichts zu erstatten
refund-final = Eine Erstattung lässt sich nicht rückgängig machen.
refund-kept = Die Tickets bleiben gültig.
refund-yes = Erstattung veranlassen
refund-no = Zurück

## Tickets, die von einem anderen Gerät kommen

place-tickets = Ihre Tickets
place-tickets-text = Öffnen Sie Ihre Tickets auf diesem Gerät. Auf Ihren anderen Geräten bleiben sie verfügbar.
place-tickets-button = Meine Tickets öffnen
place-tickets-secret = Wer diesen Link hat, kann Ihre Tickets nutzen. Geben Sie ihn deshalb nicht weiter.
office-counter-payment = An der Kasse bezahlt
form-consentText = Einwilligung in Werbung (optional)
form-consentText-hint = Die Kasse zeigt diesen Text neben einem leeren Kästchen, etwa „Ich möchte E-Mails zu künftigen Veranstaltungen erhalten und kann mich jederzeit abmelden.“
form-consentTextDe = Einwilligung in Werbung auf Deutsch (optional)
office-consent = Einwilligung in Werbung
blocked-revoke = Codes widerrufen
blocked-revoke-hint = Alle Codes und Links dieser Sperrung werden ungültig. Damit gekaufte Tickets bleiben gültig.
blocked-revoked = Die Codes sind widerrufen. Sie können einen neuen erstellen.
