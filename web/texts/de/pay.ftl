## Die Kasse

seats-kept-for = Plätze reserviert für
pay-who = Wer kauft?
pay-name = Ihr Name
pay-email = Ihre E-Mail-Adresse
pay-email-hint = Sie wird bei Ihrer Bestellung vermerkt. Wir schicken keine E-Mail: Ihre Karten stehen hier und unter „Meine Karten“ auf diesem Gerät.
pay-how = Wie möchten Sie bezahlen?
pay-sandbox = Das ist nur ein Test: Es wird nichts abgebucht.
card-pays = Testkarte, die bezahlt
card-declines = Testkarte, die die Bank ablehnt
card-missing = Bitte wählen Sie eine Kreditkarte
card-wrong = Diese Kreditkarte kennen wir nicht. Bitte wählen Sie eine andere.
name-missing = Bitte schreiben Sie Ihren Namen. Er steht auf Ihren Karten.
name-missing-short = Ihr Name fehlt
name-wrong = In diesem Namen ist ein Zeichen, das man nicht lesen kann. Bitte schreiben Sie ihn noch einmal.
name-wrong-short = Der Name stimmt nicht
name-too_long = Dieser Name ist zu lang.
name-too_long-short = Der Name ist zu lang
email-missing = Bitte schreiben Sie Ihre E-Mail-Adresse. Sie wird bei Ihrer Bestellung vermerkt.
email-missing-short = Ihre E-Mail-Adresse fehlt
email-no_at = In dieser Adresse fehlt das @.
email-no_at-short = In der E-Mail-Adresse fehlt das @
email-wrong = Diese Adresse kann nicht stimmen. Bitte sehen Sie noch einmal hin.
email-wrong-short = Die E-Mail-Adresse stimmt nicht
email-too_long = Diese Adresse ist zu lang.
email-too_long-short = Die E-Mail-Adresse ist zu lang
pay-wrong = { $count ->
    [one] Bitte sehen Sie eine Stelle noch einmal an. Es wurde nichts abgebucht, und Ihre Plätze bleiben reserviert.
   *[other] Bitte sehen Sie { $count } Stellen noch einmal an. Es wurde nichts abgebucht, und Ihre Plätze bleiben reserviert.
}
pay-wrong-title = Bitte noch einmal ansehen
pay-amount = { $amount } bezahlen
pay-free = Karten holen
back-to-seats = Zurück zu den Plätzen
pay-what = Was Sie bezahlen
all-fees = Alle Gebühren sind enthalten.

## An order that is not paid yet

order-to_pay-title = Bestellung bezahlen
order-to_pay-head = Noch { $amount } zu bezahlen
order-to_pay-left = Ihre Plätze bleiben reserviert für { $time }
order-cancel = Bestellung stornieren
order-cancel-lost = Ihre Plätze gehen zurück in den Verkauf. Sie bekommen sie nicht wieder.
order-cancel-button = Stornieren
tickets-to = Bestellt von { $email }

## How a form went

notice-extended = Ihre Plätze bleiben länger reserviert.
notice-hold_gone = Ihre Plätze sind wieder frei.
notice-hold_gone-next = Ihre Zeit war um, und es wurde nichts abgebucht. Sie können neu wählen.
notice-no_more_time = Länger können wir Ihre Plätze nicht reservieren.
notice-no_more_time-next = Bitte bezahlen Sie, bevor die Zeit um ist.
notice-address_limit = { $max ->
    [one] Eine E-Mail-Adresse kann { $max } Platz haben, und diese hat { $taken }.
   *[other] Eine E-Mail-Adresse kann bis zu { $max } Plätze haben, und diese hat { $taken }.
}
notice-address_limit-next = Alle Bestellungen mit dieser Adresse zählen zusammen. Es wurde nichts abgebucht, und Ihre Plätze sind noch reserviert.
notice-hold_changed = Ihre Plätze haben sich in einem anderen Tab geändert.
notice-hold_changed-next = Es wurde nichts bezahlt. Bitte sehen Sie sie an und zahlen Sie dann.
notice-card_declined = Ihre Bank hat die Zahlung nicht angenommen.
notice-card_declined-next = Es wurde nichts abgebucht, und Ihre Plätze bleiben reserviert. Versuchen Sie es mit einer anderen Kreditkarte.
notice-payment_in_progress = Diese Bestellung wird gerade schon bezahlt.
notice-payment_in_progress-next = Diese Zahlung haben wir nicht ausgeführt, damit nichts doppelt abgebucht wird. Gleich sehen Sie hier, wie es um die andere steht.
