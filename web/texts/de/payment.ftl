## Zahlungsarten

payment-method-page = Kreditkarte oder andere Online-Zahlung
payment-method-page-hint = Sie werden zur sicheren Zahlung weitergeleitet.
payment-method-transfer = Überweisung
payment-method-transfer-hint = Wir reservieren Ihre Plätze bis { $when }. Ihre Tickets erhalten Sie nach Zahlungseingang.
payment-method-test = Testmodus: Bei Online-Zahlung und Testkarten wird nichts abgebucht.
payment-method-none = Zurzeit ist keine Zahlungsart verfügbar. Bitte wenden Sie sich an den Veranstalter.

## Eine Zahlung, die dauert

order-leaving-title = Weiterleitung zur Zahlung
order-leaving-head = Weiterleitung zur Zahlung
order-leaving-lead = Sie bezahlen { $amount } auf der sicheren Seite unseres Zahlungsanbieters. Danach erhalten Sie hier Ihre Tickets.
order-leaving-go = Weiter zur Zahlung
order-leaving-back = Zurück zur Bestellung
order-checking-title = Wir prüfen Ihre Zahlung
order-checking-head = Wir prüfen Ihre Zahlung
order-checking-lead = Ihre Zahlung über { $amount } ist noch nicht bestätigt. Falls Sie bezahlt haben, zahlen Sie bitte nicht noch einmal.
order-checking-go = Ich habe noch nicht bezahlt
order-unpaid-head = Diese Bestellung ist noch nicht bezahlt
order-unpaid-lead = Ihre Tickets erscheinen hier nach Zahlungseingang. Bezahlen können Sie auf dem Gerät, auf dem Sie bestellt haben.
order-pending-title = Wir warten auf Ihre Bank
order-pending-head = Wir warten auf Ihre Bank
order-pending-lead = Ihre Zahlung über { $amount } wird bearbeitet. Bitte zahlen Sie nicht noch einmal. Sobald sie bestätigt ist, finden Sie Ihre Tickets hier und unter „Meine Tickets“.
order-awaited-until = Ihre Plätze sind noch { $time } reserviert. Geht Ihre Zahlung später ein, erhalten Sie die Plätze, sofern sie noch frei sind. Andernfalls erstatten wir den Betrag.
order-awaited-again = Diese Seite wird in { $time } aktualisiert.
order-awaited-look = Erneut prüfen
order-cancel-money = Geht Ihre Zahlung noch ein, erstatten wir sie.
order-may-arrive = Falls Sie bezahlt haben, zahlen Sie bitte nicht noch einmal.
order-may-arrive-next = Ihre Zahlung kann noch unterwegs sein. Wenn sie eingeht, erhalten Sie diese Plätze, sofern sie noch frei sind. Andernfalls erstatten wir den Betrag.
order-mismatch = Ihre Zahlung entsprach nicht dem Bestellbetrag, deshalb erstatten wir sie. Die Bestellung ist noch offen.
order-unbought-late = Die Bestellung { $number } wurde nicht abgeschlossen: Der volle Betrag ging nicht ein, solange die Plätze verfügbar waren.
order-unbought-barred = Die Bestellung { $number } wurde nicht abgeschlossen, weil der Veranstalter die Karte, die E-Mail-Adresse oder das Konto für diesen Verkauf gesperrt hat. Das kann auch passieren, wenn jemand anderes dieselbe Karte oder Adresse verwendet hat.
order-barred-contact = Wenn Sie das für einen Irrtum halten, wenden Sie sich an:
order-unbought-canceled = Die Bestellung { $number } wurde storniert und deshalb nicht abgeschlossen.
order-back-pending = Ihre Erstattung wird bearbeitet.
order-back-failed = Die Erstattung ist fehlgeschlagen, wir versuchen es erneut. Falls sich Ihre Kreditkarte oder Ihr Konto geändert hat, wenden Sie sich bitte an den Veranstalter.
order-back-by_hand = Der Veranstalter überweist den Betrag auf das Konto, von dem Sie gezahlt haben. Das kann einige Tage länger dauern. Wenn Sie an der Kasse bezahlt haben, erhalten Sie den Betrag dort.
notice-payment_unfinished = Sie haben die Zahlung nicht abgeschlossen.
notice-payment_unfinished-next = Es wurde nichts abgebucht, und Ihre Plätze sind noch reserviert. Versuchen Sie es erneut oder wählen Sie eine andere Zahlungsart.
notice-provider_down = Unser Zahlungsanbieter ist nicht erreichbar.
notice-provider_down-next = Es wurde nichts abgebucht, und Ihre Plätze sind noch reserviert. Bitte versuchen Sie es gleich noch einmal.
notice-provider_refuses = Wir konnten diese Zahlung nicht ausführen.
notice-provider_refuses-next = Es wurde nichts abgebucht. Bitte wählen Sie eine andere Zahlungsart oder wenden Sie sich an den Veranstalter.

## Zurück in einem anderen Browser

elsewhere-paid = Zahlung erhalten
elsewhere-paid-lead = Ihre Bestellung sehen Sie in dem Browser, in dem Sie bestellt haben, unter „Meine Tickets“.
elsewhere-paid-mailed = Ihre Bestätigung und Ihre Tickets erhalten Sie per E-Mail. Sie können diese Seite schließen.
elsewhere-pending = Ihre Zahlung ist noch nicht bestätigt
elsewhere-pending-lead = Bitte zahlen Sie nicht noch einmal. Den Stand sehen Sie in dem Browser, in dem Sie bestellt haben, unter „Meine Tickets“.
elsewhere-pending-mailed = Bitte zahlen Sie nicht noch einmal. Sobald die Zahlung bestätigt ist, senden wir Ihnen Ihre Tickets per E-Mail.
elsewhere-unpaid = Zahlung nicht abgeschlossen
elsewhere-unpaid-lead = Es wurde nichts abgebucht. Um es erneut zu versuchen, öffnen Sie „Meine Tickets“ in dem Browser, in dem Sie bestellt haben.
elsewhere-why = Ihre Bestellnummer lautet { $number }.

## Eine Überweisung

order-transfer-title = Per Überweisung bezahlen
order-transfer-head = Bitte überweisen Sie { $amount }
order-transfer-lead = Wir reservieren Ihre Plätze bis <b>{ $when }</b>. Bis dahin muss Ihre Zahlung eingehen. Bitte überweisen Sie am besten heute.
order-transfer-part = Wir haben { $arrived } von { $total } erhalten.
order-transfer-part-next = Bitte überweisen Sie den Rest mit demselben Verwendungszweck. Geht er nicht rechtzeitig ein, erstatten wir Ihre Zahlung.
order-transfer-then = Nach Zahlungseingang finden Sie Ihre Tickets auf dieser Seite und unter „Meine Tickets“ in diesem Browser. Wir senden keine E-Mail. Ihre Bestellnummer lautet { $number }.
transfer-accountHolder = Kontoinhaber
transfer-iban = IBAN
transfer-bic = BIC
transfer-reference = Verwendungszweck
transfer-reference-why = Bitte geben Sie genau diesen Verwendungszweck an, damit wir Ihre Zahlung zuordnen können.
transfer-copy = Kopieren
transfer-copied = Kopiert
transfer-code = QR-Code für diese Überweisung
transfer-code-how = Mit Banking-App scannen
transfer-no-account = Die Bankverbindung ist gerade nicht verfügbar. Bitte wenden Sie sich an den Veranstalter.
transfer-other = Andere Zahlungsart wählen
transfer-other-text = Zahlen Sie jetzt den vollen Betrag, und Sie erhalten Ihre Tickets sofort. Bereits überwiesene Beträge erstatten wir.
invoice = Proforma-Rechnung
pro-forma-due = Die Zahlung ist bis { $when } fällig. Dies ist keine Rechnung im steuerlichen Sinn. Die Tickets folgen nach der Zahlung.
invoice-from = Von
invoice-to = An
invoice-date = Datum

## Die Sandbox

sandbox = Testzahlung
sandbox-open = { $amount } bezahlen
sandbox-open-lead = Dies ist eine Testzahlung für die Bestellung { $number }. Wählen Sie das Ergebnis; es wird nichts abgebucht.
sandbox-pay = Jetzt bezahlen
sandbox-do-bank = Mit 3-D Secure bezahlen
sandbox-do-later = Mit 20 Sekunden Verzögerung bezahlen
sandbox-do-decline = Zahlung ablehnen
sandbox-back = Abbrechen und zurück
sandbox-bank = Zahlung bestätigen
sandbox-bank-lead = Geben Sie die Zahlung von { $amount } für die Bestellung { $number } frei?
sandbox-approve = Freigeben
sandbox-refuse = Ablehnen
sandbox-over = Diese Zahlung ist beendet
sandbox-over-lead = Die Testzahlung für die Bestellung { $number } lässt sich nicht fortsetzen.
sandbox-return = Zurück zur Bestellung
sandbox-faults = Fehler simulieren
sandbox-stay = Nicht zur Bestellung zurückleiten
sandbox-notices = Webhook-Zustellung
sandbox-notices-atOnce = Sofort
sandbox-notices-late = Nach 8 Sekunden
sandbox-notices-twice = Doppelt
sandbox-notices-outOfOrder = In falscher Reihenfolge
sandbox-notices-never = Nie
sandbox-refunds = Erste Erstattung
sandbox-refunds-arrive = Gelingt
sandbox-refunds-hang = Bleibt 2 Minuten offen
sandbox-refunds-fail = Schlägt fehl
sandbox-refunds-bounce = Wird von der Bank zurückgebucht
