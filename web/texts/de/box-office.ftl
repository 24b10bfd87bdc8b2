## Bestellungen eines Hauses

office-orders = Bestellungen
office-q = Name, E-Mail, Bestellnummer oder Platz (Parkett 7 12)
office-all-shows = Alle Vorstellungen
office-state = Status
office-any-state = Alle
office-state-completed = Bezahlt
office-state-pendingPayment = Noch nicht bezahlt
office-state-refundDue = Erstattung läuft
office-state-refunded = Erstattet
office-state-canceled = Storniert
office-state-expired = Nicht rechtzeitig bezahlt
office-buyer = Name
office-seats = Plätze
office-placed = Bestellt
office-total = Summe
office-tick = Auswahl
office-tick-one = Bestellung von { $email } auswählen
office-tick-all = Alle auf dieser Seite auswählen
office-tick-none = Auswahl aufheben
office-ticked-before = { $count ->
    [one] { $count } Bestellung ist auf vorherigen Seiten ausgewählt.
   *[other] { $count } Bestellungen sind auf vorherigen Seiten ausgewählt.
}
office-ticked-full = Mehr lässt sich nicht auf einmal erstatten. Erstatten Sie zuerst diese Bestellungen, danach die übrigen.
office-more-rows = { $count ->
    [one] und { $count } weitere Reihe
   *[other] und { $count } weitere Reihen
}
office-none = Keine Bestellung gefunden
office-none-why = Ein Teil des Namens oder der E-Mail-Adresse genügt; Großschreibung und Akzente spielen keine Rolle. Einen Platz suchen Sie so: Parkett 7 12.
office-several = Ausgewählte Bestellungen erstatten
office-several-lost = Die Karten werden sofort ungültig, und die Plätze kommen wieder in den Verkauf.
office-several-button = Vollständig erstatten
office-outcomes = Ergebnis für die ausgewählten Bestellungen
office-outcome-done = wird erstattet
office-outcome-over = war schon erstattet, nichts geändert
office-outcome-unknown = keine Antwort: Bitte prüfen Sie die Bestellung, bevor Sie es erneut versuchen
office-outcome-other = nicht erstattet

## Eine Bestellung

office-paid = Bezahlt
office-to_pay = Noch nicht bezahlt
office-part_back = Teilweise erstattet
office-refunding = Erstattung läuft
office-refunded = Erstattet
office-refunded-before = Seit Sie diese Bestellung geöffnet haben, wurde bereits etwas erstattet.
office-refunded-before-next = Nichts wurde doppelt erstattet. Unten sehen Sie, was erstattet wurde und was übrig ist.
office-canceled = Storniert
office-expired = Nicht rechtzeitig bezahlt
office-all-orders = Alle Bestellungen dieser Vorstellung
office-number = Bestellnummer { $number }
office-did-refund = Die Erstattung ist veranlasst.
office-did-address = Die Bestellung wurde geändert.
office-left = { $left } von { $total } verbleiben
office-back = Erstatten
office-how-many = { $area }: zu erstattende Karten, von { $quantity }
office-keep = Geld erstatten, Karten bleiben gültig
office-reason = Grund
office-reason-hint = Erscheint im Verlauf der Bestellung.
office-back-ticked = Auswahl erstatten
office-back-all = Alles erstatten, { $amount }
office-back-lost = Sofern sie nicht gültig bleiben sollen, werden erstattete Karten sofort ungültig, und die Plätze kommen wieder in den Verkauf.
office-has = Karten
office-has-nothing = Diese Bestellung enthält keine Karten mehr.
office-happened = Verlauf
office-fact-came_in = Nummer { $place } in der Warteschlange
office-fact-ordered = Bestellt
office-fact-ordered_via = Bestellt aus dem Kontingent { $channel }
office-fact-paid = { $amount } bezahlt
office-fact-declined = Eine Zahlung über { $amount } ist fehlgeschlagen
office-fact-went_back = { $amount } erstattet
office-fact-came_back = Eine Erstattung über { $amount } ist fehlgeschlagen
office-fact-due = Erstattung über { $amount } läuft
office-fact-returned = Stornierte Karten: { $places }
office-note-refunded = Erstattung über { $amount } veranlasst
office-note-reason = Grund: { $reason }
office-note-readdressed = E-Mail-Adresse geändert, vorher { $before }
office-note-renamed = Name geändert, vorher { $before }
office-note-named = Name ergänzt
office-fact-canceled = Storniert
office-fact-expired = Nicht rechtzeitig bezahlt
office-link = Die Karten auf einem anderen Gerät
office-link-make = Link zu den Karten erstellen
office-link-copy = Link zu den Karten
office-link-code = Wer ihn hat, kann die Karten benutzen, weitergeben und zurückgeben. Vergewissern Sie sich am Telefon, dass Sie mit dem Käufer sprechen, und lesen Sie dann den Code { $code } vor: Er wird unter „Meine Karten“ eingegeben.
office-link-lost = Hat jemand anderes den Link?
office-link-renew-why = Der alte Link funktioniert dann nicht mehr. Die QR-Codes auf den Karten bleiben gleich.
office-link-renew = Link ersetzen
office-link-renewed = Der Link wurde ersetzt. Schicken Sie den neuen an den Käufer.
office-link-secret = Schicken Sie ihn nur dem Käufer: Er öffnet alles, was dieser für die Vorstellung hat. Er gilt bis { $when }.
office-copy = Link kopieren
office-copied = Der Link ist kopiert
office-address = Name oder E-Mail ändern
office-email = E-Mail
office-address-change = Änderungen speichern

## Bevor Geld zurückgeht

refund-title = Erstattung bestätigen
refund-nothing = nichts zu erstatten
refund-final = Eine Erstattung lässt sich nicht rückgängig machen.
refund-kept = Die Karten bleiben gültig.
refund-yes = Jetzt erstatten
refund-no = Zurück

## Karten, die von einem anderen Gerät kommen

place-tickets = Ihre Karten
place-tickets-text = Öffnen Sie sie auf diesem Gerät. Auf jedem anderen bleiben sie erhalten.
place-tickets-button = Meine Karten hier öffnen
place-tickets-secret = Wer diesen Link hat, hat Ihre Karten. Schicken Sie ihn nur sich selbst.
