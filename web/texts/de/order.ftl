## Eine Bestellung

order = Bestellung
order-paid-title = Ihre Tickets
order-confirmed = Bestellung bestätigt
order-pending-transfers-head = { $count ->
    [one] Ihr Ticket wurde noch nicht angenommen
   *[other] Ihre Tickets wurden noch nicht angenommen
}
order-no-codes-head = Keine Tickets mehr in dieser Bestellung
order-paid-head = Wir sehen uns am { $day }!
order-can = Bestelldetails
order-show = Zeigen Sie Ihre Tickets am Einlass auf dem Handy oder ausgedruckt. Wir senden keine E-Mail, bitte speichern Sie deshalb den Link zu Ihren Tickets.
order-what = Bestellübersicht
print = Drucken
pass-name = Name
pass-type = Ticketart
pass-condition = Voraussetzung
pass-exchanged = Umgetauscht
pass-when = Termin
pass-place = Freie Platzwahl
pass-code = Einlasscode für { $seat }
pass-number = Ticketnummer
pass-used = Eingelöst
pass-void = Nicht mehr gültig
passes-soon = Wir haben Ihre Zahlung erhalten. Ihre Tickets erscheinen gleich hier.
order-canceled-title = Bestellung storniert
order-canceled-head = Bestellung storniert
order-canceled-lead = Ihre Plätze wurden freigegeben. Falls etwas abgebucht wurde, erstatten wir es.
order-expired-title = Bestellung abgelaufen
order-expired-head = Ihre Bestellung ist abgelaufen
order-expired-lead = Ihre Zahlung ging nicht rechtzeitig ein, deshalb wurden die Plätze freigegeben. Es wurde nichts abgebucht.
order-expired-late = Ihre Zahlung ging nicht rechtzeitig ein, deshalb wurden die Plätze freigegeben.
order-again = Neue Tickets wählen
order-refunded-title = Erstattet
order-refunded-head = Wir haben { $amount } erstattet
order-refunded-lead = Es kann einige Tage dauern, bis das Geld auf Ihrem Konto ist.
order-refunding-head = Wir erstatten Ihnen { $amount }
order-refunding-lead = Sie müssen nichts tun.
order-back-done = Wir haben { $amount } erstattet. Es kann einige Tage dauern, bis das Geld auf Ihrem Konto ist.
order-back-soon = Wir erstatten Ihnen { $amount }. Sie müssen nichts tun.

## Alle Bestellungen

tickets-places = Noch offen
tickets-bought = Ihre Bestellungen
tickets-none = Noch keine Tickets
tickets-none-why = Hier erscheinen Tickets, die Sie auf diesem Gerät kaufen oder öffnen.
tickets-missing = Fehlen Tickets?
tickets-missing-why = Auf einem anderen Gerät gekauft? Wir senden Ihnen den Link gern per E-Mail.
tickets-find-guest = Ohne Konto gekauft?
tickets-sign-in = Sie haben ein Konto? Anmelden
order-waits = Zahlung ausstehend
tickets-count = { $count ->
    [one] { $count } Ticket
   *[other] { $count } Tickets
}
tickets-returned = Erstattung: { $amount }
tickets-code = Sie haben einen Zugriffscode?
tickets-code-hint = Zum Beispiel 0070-0001-7Q2M-X9AB-CDEF
tickets-code-button = Tickets öffnen
tickets-code-wrong = Diesen Code konnten wir nicht finden. Bitte prüfen Sie Ihre Eingabe.
tickets-code-replaced = Dieser Link wurde ersetzt. Den neuen erhalten Sie von der Person, die bestellt hat, oder vom Veranstalter.

## Tickets auf jedem Gerät

order-void = Die Tickets der Bestellung { $number } gelten nicht mehr.
pass-wheelchair = Rollstuhlplatz
pass-companion = Begleitplatz
pass-restricted = Eingeschränkte Sicht
gift-on = Geschenkversion (ohne Name und Preis)
gift-off = Name und Preis anzeigen
gift-head = Geschenkversion
gift-how = Drucken Sie die Tickets aus oder laden Sie das PDF herunter, um sie zu verschenken. Geben Sie den Link zu dieser Seite nicht weiter: Er gehört zu Ihrer ganzen Bestellung.
link-head = Auf einem anderen Gerät öffnen
link-how = Dieser Link öffnet Ihre Tickets in jedem Browser.
link-picture = QR-Code mit dem Link zu Ihren Tickets
link-share = Link teilen
link-copied = Link kopiert
link-code = Oder geben Sie { $code } unter „Meine Tickets“ ein.
link-secret = Wer den Link hat, kann Ihre Tickets benutzen und verwalten.
link-lost = Versehentlich geteilt?
link-lost-what = Der alte Link funktioniert dann auf keinem Gerät mehr, und unbenutzte Tickets erhalten neue QR-Codes. Ausdrucke, PDFs und E-Mails mit den alten Codes werden ungültig.
link-renew = Link zurücksetzen
link-renewed = Das ist Ihr neuer Link. Der alte funktioniert nicht mehr.
offline-kept = Offline verfügbar
offline-use-pdf = Kein Empfang am Einlass? Laden Sie das PDF herunter oder öffnen Sie diese Seite in der Woche vor der Veranstaltung erneut.
offline-withheld = Diese Kopie enthält noch keinen Einlasscode. Sobald er freigegeben ist und Sie online sind, erscheint er hier.
offline-head = Sie sehen eine auf Ihrem Gerät gespeicherte Kopie.
offline-text = Wir können gerade nicht prüfen, ob sich etwas geändert hat.
link-keep-codes = QR-Codes behalten. Wer eine Kopie hat, kommt damit weiterhin hinein.
