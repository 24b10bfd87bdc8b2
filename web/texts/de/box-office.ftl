## Bestellungen einer Organisation

office-orders = Bestellungen
office-q = Suche
office-q-hint = Name, E-Mail, Bestellnummer oder Platz
office-performance = Termin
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
office-buyer = Kunde
office-seats = Karten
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
office-none-why = Suchen Sie nach einem Teil des Namens oder der E-Mail-Adresse, einer Bestellnummer, einem Platz wie H7, einem Verwendungszweck oder dem Code eines Kartenlinks.
office-several = Ausgewählte Bestellungen erstatten
office-several-lost = Die Karten werden sofort storniert, und die Plätze gehen wieder in den Verkauf.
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
office-left = { $amount } erstattet
office-back = Optionen für die Erstattung
office-how-many = { $area }: zu erstattende Karten (bis zu { $quantity })
office-keep = Karten bleiben nach der Erstattung gültig
office-reason = Grund der Erstattung
office-reason-hint = Erscheint im Verlauf der Bestellung.
office-back-ticked = Ausgewählte Karten erstatten
office-back-all = Vollständig erstatten ({ $amount })
office-amount = Betrag erstatten
office-amount-hint = Sie können bis zu { $amount } erstatten. Die Karten bleiben gültig.
office-amount-button = Erstattung prüfen
form-error-refundable = So viel lässt sich bei dieser Bestellung nicht erstatten.
office-has = Karten
office-has-nothing = Diese Bestellung enthält keine gültigen Karten.
office-happened = Verlauf
office-fact-came_in = Aus der Warteschlange zugelassen, Position { $place }
office-fact-ordered = Bestellung aufgegeben
office-fact-ordered_via = Bestellung mit dem Zugangscode für { $channel } aufgegeben
office-counter-sale = An der Kasse verkauft
office-counter-void = Verkauf storniert
office-counter-exchange = Plätze umgetauscht
office-exchanged-places = Beim Umtausch zurückgegeben: { $places }
office-promo-code = Aktionscode: { $code }
office-walk-in = Kunde an der Kasse
office-fact-paid = Zahlung über { $amount } eingegangen
office-fact-declined = Zahlung über { $amount } fehlgeschlagen
office-fact-went_back = Erstattung über { $amount } abgeschlossen
office-fact-came_back = Erstattung über { $amount } fehlgeschlagen
office-fact-due = Erstattung über { $amount } ausstehend
office-fact-returned = Stornierte Karten: { $places }
office-note-refunded = Erstattung über { $amount } veranlasst
office-note-reason = Grund: { $reason }
office-note-readdressed = E-Mail-Adresse geändert, vorher { $before }
office-note-renamed = Name geändert, vorher { $before }
office-note-named = Name ergänzt
office-fact-canceled = Bestellung storniert
office-fact-expired = Bestellung unbezahlt abgelaufen
office-link = Kartenlink
office-link-make = Link erstellen
office-link-code = Wer diesen Link hat, kann die Karten nutzen, weitergeben und zurückgeben. Prüfen Sie am Telefon die Identität, bevor Sie diesen Code für „Meine Karten“ vorlesen:
office-link-lost = Link zurücksetzen
office-link-renew-why = Der bisherige Link wird ungültig. Die QR-Codes der Karten bleiben gleich.
office-link-renew = Neuen Link erstellen
office-link-renewed = Wir haben den Link zurückgesetzt. Senden Sie den neuen an den Kunden.
office-link-secret = Senden Sie diesen Link nur an den Kunden. Er öffnet bis { $when } alle seine Bestellungen für diesen Termin.
office-copy = Link kopieren
office-copied = Link kopiert
office-address = Name oder E-Mail bearbeiten
office-email = E-Mail
office-address-change = Änderungen speichern

## Bestätigung einer Erstattung

refund-title = Erstattung bestätigen
refund-nothing = Nichts zu erstatten
refund-final = Eine Erstattung lässt sich nicht rückgängig machen.
refund-kept = Die Karten bleiben gültig.
refund-yes = Erstattung veranlassen
refund-no = Zurück

## Karten, die von einem anderen Gerät kommen

place-tickets = Ihre Karten
place-tickets-text = Öffnen Sie Ihre Karten auf diesem Gerät. Auf Ihren anderen Geräten bleiben sie verfügbar.
place-tickets-button = Meine Karten öffnen
place-tickets-secret = Wer diesen Link hat, kann Ihre Karten nutzen. Geben Sie ihn deshalb nicht weiter.
office-counter-payment = An der Kasse bezahlt
