## Zahlungsarten

payment-method-page = Jetzt online bezahlen
payment-method-page-hint = Auf der Seite unseres Zahlungsdienstes.
payment-method-transfer = Überweisung
payment-method-transfer-hint = Wir reservieren Ihre Plätze bis { $when }. Ihre Karten erhalten Sie, sobald das Geld da ist.
payment-method-test = Online-Zahlung und Testkarten sind nur ein Test: Es wird nichts abgebucht.
payment-method-none = Hier kann gerade nicht bezahlt werden. Bitte wenden Sie sich an die Kasse.

## Eine Zahlung, die dauert

order-leaving-title = Weiter zur Zahlung
order-leaving-head = Weiter zur Zahlung
order-leaving-lead = Sie bezahlen { $amount } auf der Seite unseres Zahlungsdienstes. Danach erhalten Sie hier Ihre Karten.
order-leaving-go = Zur Zahlungsseite
order-leaving-back = Zurück zur Bestellung
order-checking-title = Wir prüfen Ihre Zahlung
order-checking-head = Wir prüfen Ihre Zahlung
order-checking-lead = Unser Zahlungsdienst hat uns noch nicht gesagt, ob Sie { $amount } bezahlt haben. Falls ja, zahlen Sie bitte nicht noch einmal.
order-checking-go = Ich habe noch nicht bezahlt
order-unpaid-head = Diese Bestellung ist noch nicht bezahlt
order-unpaid-lead = Ihre Karten erscheinen hier, sobald die Zahlung eingeht. Falls Sie noch nicht bezahlt haben, tun Sie das auf dem Gerät, auf dem Sie bestellt haben.
order-pending-title = Wir warten auf Ihre Bank
order-pending-head = Wir warten auf Ihre Bank
order-pending-lead = Ihre Zahlung über { $amount } ist unterwegs. Bitte zahlen Sie nicht noch einmal. Sobald sie bestätigt ist, finden Sie Ihre Karten hier und unter „Meine Karten“.
order-awaited-until = Ihre Plätze sind noch { $time } reserviert. Kommt das Geld später an, erhalten Sie die Plätze, wenn sie noch frei sind, und sonst Ihr Geld zurück.
order-awaited-again = Diese Seite wird in { $time } aktualisiert.
order-awaited-look = Noch einmal nachsehen
order-cancel-money = Kommt Ihr Geld noch an, erhalten Sie es zurück.
order-may-arrive = Falls Sie bezahlt haben, zahlen Sie bitte nicht noch einmal.
order-may-arrive-next = Ihr Geld kann noch unterwegs sein. Wenn es ankommt, erhalten Sie diese Plätze, sofern sie noch frei sind, und sonst Ihr Geld zurück.
order-mismatch = Eine Zahlung kam mit einem anderen Betrag oder in einer anderen Währung an. Sie erhalten sie zurück. Die Bestellung ist noch offen.
order-unbought-late = Zur Bestellung { $number } gibt es keine Karten: Der volle Betrag kam nicht an, solange die Plätze verfügbar waren.
order-unbought-canceled = Zur Bestellung { $number } gibt es keine Karten: Sie wurde storniert.
order-back-pending = Unser Zahlungsdienst hat die Erstattung angenommen. Sie ist noch unterwegs.
order-back-failed = Der letzte Versuch ist fehlgeschlagen, wir versuchen es wieder. Falls sich Ihre Kreditkarte oder Ihr Konto geändert hat, sagen Sie bitte der Kasse Bescheid.
order-back-by_hand = Die Kasse überweist diesen Betrag von Hand auf das Konto, von dem Sie gezahlt haben. Das kann ein paar Tage länger dauern.
notice-payment_unfinished = Sie haben die Zahlung nicht abgeschlossen.
notice-payment_unfinished-next = Es wurde nichts abgebucht, und Ihre Plätze sind noch reserviert. Sie können fortfahren oder anders bezahlen.
notice-provider_down = Wir erreichen unseren Zahlungsdienst nicht.
notice-provider_down-next = Es wurde nichts abgebucht, und Ihre Plätze sind noch reserviert. Bitte versuchen Sie es gleich noch einmal.
notice-provider_refuses = Unser Zahlungsdienst nimmt diese Zahlung nicht an.
notice-provider_refuses-next = Es wurde nichts abgebucht. Bitte bezahlen Sie anders, oder wenden Sie sich an die Kasse.

## Zurück in einem anderen Browser

elsewhere-paid = Ihre Zahlung ist angekommen
elsewhere-paid-lead = Ihre Bestellung sehen Sie in dem Browser, in dem Sie bestellt haben, unter „Meine Karten“.
elsewhere-pending = Ihre Zahlung ist noch nicht bestätigt
elsewhere-pending-lead = Bitte zahlen Sie nicht noch einmal. Den Stand sehen Sie in dem Browser, in dem Sie bestellt haben, unter „Meine Karten“.
elsewhere-unpaid = Diese Zahlung kam nicht zustande
elsewhere-unpaid-lead = Dafür wurde nichts abgebucht. Noch einmal versuchen können Sie es in dem Browser, in dem Sie bestellt haben, unter „Meine Karten“.
elsewhere-why = Dieser Browser kennt Ihre Bestellung nicht. Banking-Apps öffnen oft einen anderen. Die Kasse findet Ihre Bestellung unter der Nummer { $number }.

## Eine Überweisung

order-transfer-title = Per Überweisung bezahlen
order-transfer-head = Bitte überweisen Sie { $amount }
order-transfer-lead = Wir reservieren Ihre Plätze bis <b>{ $when }</b>. Bis dahin muss das Geld bei uns sein. Bitte überweisen Sie am besten heute.
order-transfer-part = Von { $total } sind { $arrived } angekommen.
order-transfer-part-next = Bitte überweisen Sie den Rest mit demselben Verwendungszweck. Kommt er nicht rechtzeitig an, erhalten Sie Ihr Geld zurück.
order-transfer-then = Sobald wir das Geld gebucht haben, finden Sie Ihre Karten auf dieser Seite und unter „Meine Karten“ in diesem Browser. Wir senden keine E-Mail. Die Kasse findet Ihre Bestellung unter der Nummer { $number }.
transfer-accountHolder = Kontoinhaber
transfer-iban = IBAN
transfer-bic = BIC
transfer-reference = Verwendungszweck
transfer-reference-why = Bitte geben Sie genau diesen Verwendungszweck an. Daran erkennen wir Ihre Zahlung.
transfer-copy = Kopieren
transfer-copied = Kopiert
transfer-code = QR-Code dieser Überweisung
transfer-code-how = Oder scannen Sie den Code mit Ihrer Banking-App.
transfer-no-account = Wir können die Bankverbindung gerade nicht anzeigen. Bitte wenden Sie sich an die Kasse.
transfer-other = Anders bezahlen
transfer-other-text = Sie zahlen den ganzen Preis und erhalten Ihre Karten sofort. Was Sie überwiesen haben, erhalten Sie zurück.
invoice = Proforma-Rechnung
invoice-from = Von
invoice-to = An
invoice-date = Datum

## Die Sandbox

sandbox = Testzahlung
sandbox-open = { $amount } bezahlen
sandbox-open-lead = Diese Seite vertritt einen Zahlungsdienst und bewegt kein Geld. Wählen Sie, was mit der Bestellung { $number } geschieht.
sandbox-pay = Bezahlen
sandbox-do-bank = Erst meine Bank fragen (3-D Secure)
sandbox-do-later = Bezahlen, bestätigt in 20 Sekunden
sandbox-do-decline = Kreditkarte ablehnen
sandbox-back = Ohne Zahlung zurück
sandbox-bank = Ihre Bank fragt nach
sandbox-bank-lead = Geben Sie die Zahlung von { $amount } für die Bestellung { $number } frei?
sandbox-approve = Freigeben
sandbox-refuse = Ablehnen
sandbox-over = Diese Zahlung ist abgeschlossen
sandbox-over-lead = Für die Bestellung { $number } lässt sich hier nichts mehr wählen.
sandbox-return = Zurück zur Bestellung
sandbox-faults = Etwas schiefgehen lassen
sandbox-stay = Danach nicht zur Bestellung zurückkehren
sandbox-notices = Der Shop erfährt es
sandbox-notices-atOnce = sofort
sandbox-notices-late = 8 Sekunden später
sandbox-notices-twice = zweimal
sandbox-notices-outOfOrder = in falscher Reihenfolge
sandbox-notices-never = nie
sandbox-refunds = Die erste Erstattung
sandbox-refunds-arrive = kommt an
sandbox-refunds-hang = hängt 2 Minuten
sandbox-refunds-fail = schlägt fehl
sandbox-refunds-bounce = kommt zurück
