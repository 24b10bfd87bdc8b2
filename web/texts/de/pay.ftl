## Die Kasse

seats-kept-for = Noch reserviert:
pay-head = Kasse
pay-who = Ihre Angaben
pay-name = Name
pay-email = E-Mail-Adresse
pay-email-hint = Wir nutzen sie nur für Rückfragen zu dieser Bestellung. Ihre Tickets erhalten Sie nach der Zahlung hier, nicht per E-Mail.
pay-how = Zahlungsart
pay-sandbox = Testmodus: Es wird nichts abgebucht.
card-pays = Testkarte (wird akzeptiert)
card-declines = Testkarte (wird abgelehnt)
card-missing = Bitte wählen Sie eine Zahlungsart
card-wrong = Diese Kreditkarte kennen wir nicht. Bitte wählen Sie eine andere.
name-missing = Bitte geben Sie Ihren Namen ein. Er steht auf Ihren Tickets.
name-missing-short = Ihr Name fehlt
name-wrong = Dieser Name enthält ein ungültiges Zeichen. Bitte geben Sie ihn noch einmal ein.
name-wrong-short = Bitte prüfen Sie Ihren Namen
name-too_long = Dieser Name ist zu lang.
name-too_long-short = Der Name ist zu lang
buyer-email-missing = Bitte geben Sie Ihre E-Mail-Adresse ein.
buyer-email-missing-short = Ihre E-Mail-Adresse fehlt
buyer-email-no_at = In dieser E-Mail-Adresse fehlt das @.
buyer-email-no_at-short = In der E-Mail-Adresse fehlt das @
buyer-email-wrong = Bitte geben Sie eine E-Mail-Adresse wie name@example.com ein.
buyer-email-wrong-short = Bitte prüfen Sie Ihre E-Mail-Adresse
buyer-email-too_long = Diese E-Mail-Adresse ist zu lang.
buyer-email-too_long-short = Die E-Mail-Adresse ist zu lang
buyer-email-meant = Meinten Sie { $email }?
buyer-email-insist = Wenn Ihre E-Mail-Adresse stimmt, fahren Sie einfach fort.
buyer-email-use = { $email } übernehmen
pay-wrong = Bitte prüfen Sie Ihre Angaben
pay-wrong-title = Bitte prüfen Sie Ihre Angaben
pay-amount = { $amount } bezahlen
pay-later = Zahlungspflichtig bestellen
pay-free = Kostenlos bestellen
pay-busy = Einen Moment …
pay-unanswered = Das dauert länger als üblich. Bitte bezahlen Sie nicht noch einmal.
pay-trying = Lassen Sie diese Seite geöffnet: Wir versuchen es weiter, und es wird nichts doppelt abgebucht.
pay-given-up = Wir bekommen noch immer keine Verbindung. Versuchen Sie es erneut, sobald Sie wieder online sind, oder sehen Sie unter „Meine Tickets“ nach. Es wird nichts doppelt abgebucht.
returns-none = Tickets werden nur erstattet, wenn die Veranstaltung ausfällt oder der Veranstalter eine Rückgabe anbietet.
back-to-seats = Plätze ändern
pay-what = Bestellübersicht
all-fees = Inklusive aller Gebühren

## Plätze, die nicht mehr reserviert sind, und gekaufte Tickets

seats-not-kept = Ihre Reservierung ist abgelaufen
loss-time = Die Zeit ist abgelaufen, deshalb wurden Ihre Plätze freigegeben.
loss-removed = Diese Plätze sind nicht mehr in Ihrem Warenkorb. Vielleicht haben Sie sie in einem anderen Tab entfernt.
loss-cookies = Wir finden Ihren Warenkorb nicht.
loss-next = Es wurde nichts abgebucht. Sie können neue Plätze wählen.
loss-cookies-next = Ihre Cookies wurden gelöscht oder sind blockiert. Erlauben Sie Cookies für diese Seite und wählen Sie Ihre Plätze erneut.
retake-free = Die Plätze sind noch frei, Sie können sie erneut reservieren. Es wurde nichts abgebucht.
retake-taken = Inzwischen sind nicht mehr alle frei. Es wurde nichts abgebucht, und Ihre Angaben bleiben erhalten.
retake-outside = Auch die Platzwahl ist beendet. Es wurde nichts abgebucht, und Ihre Angaben bleiben erhalten.
retake-short = Erneut reservieren
retake-free-button = Plätze erneut reservieren
retake-taken-button = Andere Plätze wählen
retake-outside-button = Zurück zur Veranstaltung
bought = { $count ->
    [one] Sie haben { $count } Ticket für diesen Termin.
   *[other] Sie haben { $count } Tickets für diesen Termin.
}
bought-see = { $count ->
    [one] Ticket ansehen
   *[other] Tickets ansehen
}

## An order that is not paid yet

order-to_pay-title = Zahlung abschließen
order-to_pay-head = Zahlung abschließen
order-cancel = Diese Bestellung stornieren
order-cancel-lost = Ihre Plätze gehen zurück in den Verkauf.
order-cancel-button = Bestellung stornieren
order-email-change = E-Mail-Adresse ändern
order-email-hint = Links in früheren E-Mails zu dieser Bestellung werden ungültig.
order-email-save = E-Mail-Adresse speichern
order-email-saved = Wir haben die E-Mail-Adresse dieser Bestellung geändert.
order-email-refused = Um die E-Mail-Adresse dieser Bestellung zu ändern, wenden Sie sich bitte an den Veranstalter.
order-email-limit = Mit dieser Bestellung würde diese E-Mail-Adresse das Ticketlimit überschreiten.
unpaid-order = Ihre Bestellung über { $amount } ist noch nicht bezahlt.
unpaid-for = Noch { $time } reserviert.
unpaid-until = Zahlbar bis { $when }.
unpaid-view = Zur Bestellung

## Form results

notice-extended = Wir haben Ihre Reservierung verlängert.
notice-hold_gone = Ihre Reservierung ist abgelaufen.
notice-hold_gone-next = Die Zeit ist um, oder Sie haben die Plätze in einem anderen Tab entfernt. Es wurde nichts abgebucht, und Sie können neu wählen.
notice-no_more_time = Länger können wir Ihre Plätze nicht reservieren.
notice-no_more_time-next = Bitte bezahlen Sie, bevor die Zeit abläuft.
notice-address_limit = { $max ->
    [one] Pro E-Mail-Adresse gibt es nur { $max } Ticket. Mit dieser Adresse bereits bestellt: { $taken }.
   *[other] Pro E-Mail-Adresse gibt es höchstens { $max } Tickets. Mit dieser Adresse bereits bestellt: { $taken }.
}
notice-address_limit-next = Das Limit gilt für alle Bestellungen mit dieser E-Mail-Adresse. Es wurde nichts abgebucht, und Ihre Plätze sind noch reserviert.
notice-hold_changed = Ihre Plätze haben sich in einem anderen Tab geändert.
notice-hold_changed-next = Es wurde nichts abgebucht. Bitte prüfen Sie die Plätze, bevor Sie bezahlen.
notice-card_declined = Ihre Bank hat die Zahlung abgelehnt.
notice-card_declined-next = Es wurde nichts abgebucht, und Ihre Plätze bleiben reserviert. Versuchen Sie es mit einer anderen Kreditkarte.
notice-payment_in_progress = Für diese Bestellung läuft bereits eine Zahlung.
notice-payment_in_progress-next = Es wird nichts doppelt abgebucht. Das Ergebnis sehen Sie gleich hier.

## Ticketarten und Aktionscodes

reduced-available = Ermäßigungen erhältlich
reduced-at-checkout = Ermäßigungen folgen im nächsten Schritt.
choices-head = Ihre Tickets
choices-place = { $area }, Ticket { $number }
choices-full-price = Normalpreis
choices-update = Summe aktualisieren
promo-ask = Sie haben einen Aktionscode?
promo-label = Aktionscode
promo-apply = Einlösen
promo-applied = Ihr Code wurde eingelöst.
promo-unused = Ihr Code ist gültig. Freigeschaltete Ticketarten finden Sie oben.
promo-remove = Ändern oder entfernen Sie ihn, um fortzufahren.
discount = Rabatt
discount-code = Rabatt ({ $code })

## Refusals of ticket types and promo codes, by problem code. `$max` is the problem's `max`.

pricing-promo_code_unknown = Diesen Aktionscode kennen wir nicht.
pricing-promo_code_expired = Dieser Aktionscode ist abgelaufen.
pricing-promo_code_used_up = Dieser Aktionscode ist aufgebraucht.
pricing-too_many_tries = Sie oder andere in Ihrem Netzwerk haben zu viele Codes ausprobiert. Bitte warten Sie einige Minuten, oder melden Sie sich an.
pricing-ticket_type_not_available = Eine gewählte Ticketart ist für diesen Platz nicht erhältlich.
pricing-ticket_type_limit = { $max ->
    [one] Sie können nur ein Ticket dieser Art bestellen.
   *[other] Sie können höchstens { $max } Tickets dieser Art bestellen.
}
pricing-wheelchair_space_required = Zu jedem Begleitticket gehört ein Rollstuhlplatz in derselben Bestellung.
pricing-amount_changed = Der Gesamtbetrag hat sich geändert. Bitte prüfen Sie ihn, bevor Sie fortfahren.
pay-email-consent = Wir benötigen sie für Ihre Bestellung und Ihre Tickets.
promo-new-total = Code eingelöst. Ihr neuer Gesamtbetrag ist { $amount }.
email-discount = Enthaltener Rabatt ({ $code })
