## Die Kasse

seats-kept-for = Reserviert für
pay-head = { $count ->
    [one] { $count } Karte bezahlen
   *[other] { $count } Karten bezahlen
}
pay-who = Ihre Angaben
pay-name = Name
pay-email = E-Mail-Adresse
pay-email-hint = Wir nutzen sie nur für Rückfragen zu dieser Bestellung. Ihre Karten erhalten Sie nach der Zahlung hier, nicht per E-Mail.
pay-how = Wie möchten Sie bezahlen?
pay-sandbox = Das ist nur ein Test: Es wird nichts abgebucht.
card-pays = Testkarte (wird akzeptiert)
card-declines = Testkarte (wird abgelehnt)
card-missing = Bitte wählen Sie eine Zahlungsart
card-wrong = Diese Kreditkarte kennen wir nicht. Bitte wählen Sie eine andere.
name-missing = Bitte geben Sie Ihren Namen ein. Er steht auf Ihren Karten.
name-missing-short = Ihr Name fehlt
name-wrong = Dieser Name enthält ein ungültiges Zeichen. Bitte geben Sie ihn noch einmal ein.
name-wrong-short = Bitte prüfen Sie Ihren Namen
name-too_long = Dieser Name ist zu lang.
name-too_long-short = Der Name ist zu lang
buyer-email-missing = Bitte geben Sie Ihre E-Mail-Adresse ein, damit wir Sie bei Rückfragen erreichen.
buyer-email-missing-short = Ihre E-Mail-Adresse fehlt
buyer-email-no_at = In dieser Adresse fehlt das @.
buyer-email-no_at-short = In der E-Mail-Adresse fehlt das @
buyer-email-wrong = Bitte geben Sie eine Adresse wie name@example.com ein.
buyer-email-wrong-short = Bitte prüfen Sie Ihre E-Mail-Adresse
buyer-email-too_long = Diese Adresse ist zu lang.
buyer-email-too_long-short = Die E-Mail-Adresse ist zu lang
buyer-email-meant = Meinten Sie { $email }?
buyer-email-insist = Wenn Ihre Adresse so stimmt, fahren Sie einfach fort.
buyer-email-use = { $email } übernehmen
pay-wrong = { $count ->
    [one] Bitte prüfen Sie 1 Feld
   *[other] Bitte prüfen Sie { $count } Felder
}
pay-wrong-title = Bitte prüfen Sie Ihre Angaben
pay-amount = { $amount } bezahlen
pay-free = Kostenlos bestellen
pay-busy = Einen Moment …
pay-unanswered = Noch keine Antwort. Bitte bezahlen Sie nicht noch einmal.
pay-trying = Lassen Sie diese Seite geöffnet: Wir versuchen es weiter, und es wird nichts doppelt abgebucht.
pay-given-up = Wir bekommen noch immer keine Verbindung. Versuchen Sie es erneut, sobald Sie wieder online sind, oder sehen Sie unter „Meine Karten“ nach. Es wird nichts doppelt abgebucht.
returns-none = Karten für einen festen Termin können nur zurückgegeben werden, wenn der Veranstalter es anbietet. Fällt die Vorstellung aus, erhalten Sie Ihr Geld zurück.
back-to-seats = Zurück zu den Plätzen
pay-what = Ihre Bestellung
all-fees = Alle Gebühren sind enthalten.

## Plätze, die nicht mehr reserviert sind, und gekaufte Karten

seats-not-kept = Nicht mehr reserviert
loss-time = Die Zeit ist abgelaufen, deshalb wurden Ihre Plätze freigegeben.
loss-removed = Diese Plätze sind nicht mehr in Ihrem Warenkorb. Vielleicht haben Sie sie in einem anderen Tab entfernt.
loss-cookies = Wir erkennen diesen Browser nicht wieder.
loss-next = Dafür wurde nichts abgebucht, und Sie können neu wählen.
loss-cookies-next = Die Cookies wurden gelöscht oder sind blockiert, deshalb können wir Ihnen Ihre Plätze nicht zuordnen. Erlauben Sie Cookies für diese Seite und wählen Sie dann neu.
retake-free = Die Plätze sind noch frei, Sie können sie erneut reservieren. Es wurde nichts abgebucht, und Ihre Angaben bleiben erhalten.
retake-taken = Inzwischen sind nicht mehr alle frei. Es wurde nichts abgebucht, und Ihre Angaben bleiben erhalten.
retake-outside = Auch die Platzwahl ist beendet. Es wurde nichts abgebucht, und Ihre Angaben bleiben erhalten.
retake-short = Neu reservieren
retake-free-button = Plätze erneut reservieren
retake-taken-button = Andere Plätze wählen
retake-outside-button = Zurück zur Vorstellung
bought = { $count ->
    [one] Sie haben { $count } Karte für diese Vorstellung.
   *[other] Sie haben { $count } Karten für diese Vorstellung.
}
bought-see = { $count ->
    [one] Karte ansehen
   *[other] Karten ansehen
}

## An order that is not paid yet

order-to_pay-title = Bestellung bezahlen
order-to_pay-head = Noch { $amount } zu bezahlen
order-cancel = Bestellung stornieren
order-cancel-lost = Ihre Plätze gehen zurück in den Verkauf.
order-cancel-button = Stornieren
tickets-to = Bestellt von { $email }

## Form results

notice-extended = Ihre Plätze bleiben länger reserviert.
notice-hold_gone = Ihre Plätze sind nicht mehr reserviert.
notice-hold_gone-next = Entweder ist die Zeit abgelaufen, oder Sie haben sie in einem anderen Tab entfernt. Es wurde nichts abgebucht, und Sie können neu wählen.
notice-no_more_time = Länger können wir Ihre Plätze nicht reservieren.
notice-no_more_time-next = Bitte bezahlen Sie, bevor die Zeit abläuft.
notice-address_limit = { $max ->
    [one] Pro E-Mail-Adresse gibt es nur { $max } Karte. Mit dieser Adresse bereits bestellt: { $taken }.
   *[other] Pro E-Mail-Adresse gibt es höchstens { $max } Karten. Mit dieser Adresse bereits bestellt: { $taken }.
}
notice-address_limit-next = Alle Bestellungen mit dieser Adresse zählen zusammen. Es wurde nichts abgebucht, und Ihre Plätze sind noch reserviert.
notice-hold_changed = Ihre Plätze haben sich in einem anderen Tab geändert.
notice-hold_changed-next = Es wurde nichts abgebucht. Bitte prüfen Sie die Plätze, bevor Sie bezahlen.
notice-card_declined = Ihre Bank hat die Zahlung abgelehnt.
notice-card_declined-next = Es wurde nichts abgebucht, und Ihre Plätze bleiben reserviert. Versuchen Sie es mit einer anderen Kreditkarte.
notice-payment_in_progress = Für diese Bestellung läuft bereits eine Zahlung.
notice-payment_in_progress-next = Die zweite haben wir nicht ausgeführt, damit nichts doppelt abgebucht wird. Das Ergebnis der ersten sehen Sie gleich hier.
