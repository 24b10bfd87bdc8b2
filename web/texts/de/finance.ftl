## Journal

finance = Finanzen
finance-back = Finanzen
finance-ledger = Journal
finance-zone = Zeitzone: { $zone }
form-from = Von
finance-to = Bis
form-error-day = Bitte geben Sie ein Datum ein, das nicht in der Zukunft liegt.
form-error-span = Bitte wählen Sie einen Beginn vor dem Ende und einen Zeitraum mit höchstens 200.000 Transaktionen.
finance-way = Zahlungsart
finance-all-ways = Alle Zahlungsarten
finance-method-transfer = Überweisung
finance-method-cash = Bar
finance-method-card = Kreditkarte
finance-method-sandbox = Testzahlung
finance-method-offset = Verrechnung
finance-method-terminal = Kartenterminal
finance-method-invoice = Rechnung
finance-method-complimentary = Freikarten
finance-method-free = Kostenlos
finance-method-none = Ohne Zahlung
finance-look = Filter anwenden
finance-paid = Eingegangen
finance-refunded = Erstattet
finance-recorded-late = Erfasst am { $day }, daher nicht im Kassenabschluss
finance-recorded-on = Erfasst am { $day }
finance-withdrawn = Rückbuchungen
finance-net = Saldo
finance-sums-hint = Rückbuchungen umfassen auch Erstattungen im Dashboard Ihres Zahlungsanbieters. Gebühren des Anbieters sind nicht abgezogen.
finance-export-headings = In den Exporten heißen diese Summen Bezahlt, Erstattet, Zurückgeholt und Saldo.
finance-written-off = { $amount } wurden abgeschrieben. Eine Abschreibung bewegt kein Geld und steht deshalb in keiner dieser Summen.
finance-xlsx = Excel-Export
finance-csv = CSV-Export
finance-what = Transaktion
finance-transactions = Transaktionen
finance-amount = Betrag
finance-state = Status
finance-kind-payment = Zahlung
finance-kind-reversal = Stornobuchung
finance-kind-refund = Erstattung
finance-kind-bounce = Erstattung zurückgebucht
finance-kind-outsideRefund = Externe Erstattung
finance-kind-dispute = Rückbuchung
finance-kind-disputeWon = Rückbuchung aufgehoben
finance-kind-writeOff = Abschreibung
finance-kind-shortfall = Fehlbetrag ausgebucht
finance-method-write-off = Abschreibung
finance-kind-offset = Mit Erstattung verrechnet
finance-state-open = Gestartet
finance-state-pending = Ausstehend
finance-state-done = Abgeschlossen
finance-state-failed = Fehlgeschlagen
finance-state-ended = Abgebrochen
finance-state-reversed = Storniert
finance-newest = Angezeigt werden die neuesten { $shown } von { $count } Transaktionen. Der Export enthält alle.
finance-nothing = Keine Transaktionen in diesem Zeitraum.
finance-more = { $count ->
    [one] { $count } weitere Zeile wird nicht angezeigt.
   *[other] { $count } weitere Zeilen werden nicht angezeigt.
}
finance-refunds-paused = Erstattungen sind pausiert, weil das System aus einer Sicherung wiederhergestellt wurde. Wir führen sie aus, sobald Ihr Systemadministrator sie freigibt. Bitte zahlen Sie sie nicht manuell aus.
finance-unmatched = Nicht zugeordnete Zahlungen
finance-unmatched-text = Ihr Zahlungsanbieter hat diese Zahlungen eingezogen, aber ihre Daten gingen bei der Wiederherstellung aus einer Sicherung verloren. Es gibt dafür keine gültigen Tickets. Erstatten Sie jede Zahlung im Dashboard Ihres Anbieters und informieren Sie die Kunden.
finance-unmatched-resolve = Als erledigt markieren
finance-owing = Offene Erstattungen und Teilzahlungen
finance-total-refund_due = Fällige Erstattungen gesamt
finance-total-unallocated = Nicht zugeordnete Zahlungen gesamt
finance-owes-by_hand = Manuelle Erstattung fällig
finance-owes-failed = Erstattung fehlgeschlagen
finance-owes-pending = Erstattung ausstehend
finance-owes-asked = Erstattung in Bearbeitung
finance-owes-disputed = Angefochten: nicht erstatten
finance-owes-unanswered = Erstattung verzögert
finance-owes-part = Teilzahlung
finance-tools = Importe und Konten
finance-bank = Bankverbindung
finance-bank-hint = Kunden sehen sie, wenn sie per Überweisung zahlen. Überweisungen aktivieren Sie in den Einstellungen des jeweiligen Termins.
form-bic = BIC (optional)
form-error-iban = Bitte geben Sie eine gültige IBAN ein.
form-error-bic = Bitte geben Sie einen BIC mit 8 oder 11 Zeichen ein.
finance-bank-button = Bankverbindung speichern
form-done-bank = Wir haben Ihre Bankverbindung gespeichert.
finance-accounting = Zeitzone und Währung
finance-accounting-hint = Bestellungen, Journal und Audit-Log verwenden diese Zeitzone. Jeder Termin hat seine eigene Zeitzone und Währung.
form-currency = Währung
form-error-choice = Bitte wählen Sie einen Eintrag aus der Liste.
finance-default-timeZone = Wie Ihr erster Veranstaltungsort
finance-default-currency = Wie Ihre erste Veranstaltung
finance-accounting-button = Einstellungen speichern
form-done-accounting = Wir haben Ihre Einstellungen gespeichert.
finance-provider = Online-Zahlungen
finance-provider-is = Mit dem Konto „{ $name }“ verbunden.
finance-provider-test = Testmodus: Es wird kein echtes Geld abgebucht.
finance-provider-none = Es ist kein Zahlungsanbieter verbunden.
finance-provider-how = Um Ihr eigenes Stripe- oder Mollie-Konto zu verbinden, nennen Sie Ihrem Systemadministrator diese Organisations-ID: { $id }
finance-file-format = Die Datei ist leer oder hat ein nicht unterstütztes Format. Es wurde nichts importiert.
finance-file-date = Die Datei hat keine Datumsspalte. Es wurde nichts importiert.
finance-file-amount = Die Datei hat keine Betragsspalte. Es wurde nichts importiert.
finance-file-text = Die Datei hat keine Spalte für den Verwendungszweck. Es wurde nichts importiert.
finance-file-currency = Die Datei hat keine Währungsspalte. Es wurde nichts importiert.
finance-file-id = Die Datei hat keine Spalte mit den IDs der Transaktionen. Es wurde nichts importiert.
finance-file-line = Wir konnten Zeile { $line } der Datei nicht lesen. Es wurde nichts importiert.
finance-file-quote = Ein Anführungszeichen in Zeile { $line } wird dort nicht geschlossen und verschluckt die folgenden Zeilen. Entfernen Sie es oder ergänzen Sie das schließende. Es wurde nichts importiert.
finance-file-truncated = Die Datei ist unvollständig: Sie endet in Zeile { $line } mitten in einem Auszug. Bitte laden Sie sie erneut herunter. Es wurde nichts importiert.
finance-file-xml = Zeile { $line } der Datei ist kein gültiges XML. Bitte laden Sie sie erneut herunter. Es wurde nichts importiert.
finance-file-entry-amount = Der Umsatz in Zeile { $line } hat keinen gültigen Betrag. Es wurde nichts importiert.
finance-file-entry-currency = Der Umsatz in Zeile { $line } hat keine gültige Währung. Es wurde nichts importiert.
finance-file-entry-date = Der Umsatz in Zeile { $line } hat kein gültiges Datum. Es wurde nichts importiert.
finance-file-entry-sign = Der Umsatz in Zeile { $line } hat kein gültiges Soll/Haben-Kennzeichen. Es wurde nichts importiert.
finance-file-entry-status = Der Umsatz in Zeile { $line } hat keinen gültigen Status. Es wurde nichts importiert.
finance-file-archive = Die ZIP-Datei ist beschädigt oder verschlüsselt. Laden Sie sie erneut herunter oder entpacken Sie sie und laden Sie die Dateien einzeln hoch. Es wurde nichts importiert.
finance-file-no-statement = Die ZIP-Datei enthält keine CAMT- oder MT940-Datei. Entpacken Sie sie und laden Sie jede CSV-Datei einzeln hoch. Es wurde nichts importiert.
finance-file-payment-export = Die Datei ist ein Export von Zahlungen. Bitte laden Sie stattdessen den Auszahlungsbericht hoch. Es wurde nichts importiert.
finance-file-net = Der Nettobetrag in Zeile { $line } ist nicht der Bruttobetrag abzüglich der Gebühr. Bitte exportieren Sie den Bericht erneut mit allen Spalten. Es wurde nichts importiert.
finance-file-long = Die Datei hat mehr als { $line } Zeilen. Bitte exportieren Sie einen kürzeren Zeitraum.

## Ein Kontoauszug

statement = Kontoauszug
statement-load = Kontoauszug importieren
statement-balance-mismatch = Die Umsätze in dieser Datei ergeben nicht ihren Schlusssaldo. Die Datei ist vielleicht unvollständig oder wurde bearbeitet. Bitte mit dem Bankkonto vergleichen.
statement-hint = CSV, CAMT.053 oder MT940, auch als ZIP. Bereits importierte Überweisungen werden übersprungen.
statement-button = Vorschau anzeigen
statement-payer = Auftraggeber
statement-unknown = Nicht zugeordnet
statement-doubtful = Zu prüfen
statement-check = Zu bestätigen
statement-part = Teilzahlung
statement-toReturn = Manuelle Erstattung fällig
statement-overpaid = Überzahlt
statement-paid = Bezahlt
statement-bookedBefore = Bereits erfasst
statement-assign = Nicht zugeordnete und zu prüfende Überweisungen wurden nicht erfasst. Geben Sie zum Zuordnen eine Bestellnummer ein, zum Aufteilen mehrere.
statement-sure = Es wurde noch nichts erfasst. Prüfen Sie die Bestellungen und Beträge und bestätigen Sie dann.
statement-next = Bestellungen suchen
statement-number = Bestellnr.
statement-refused = Wir konnten die Überweisung nicht zuordnen. Prüfen Sie Bestellnummer, Betrag und Währung. Vielleicht hat sie auch schon jemand zugeordnet, zurücküberwiesen oder verworfen.
statement-assign-button = Zuordnung bestätigen
statement-preview = Dies ist eine Vorschau. Zahlungen werden erst erfasst, wenn Sie bestätigen.
statement-book = { $count ->
    [0] Manuell zuordnen
    [one] { $count } Überweisung importieren
   *[other] { $count } Überweisungen importieren
}
statement-booked = { $count ->
    [one] Wir haben { $count } Überweisung erfasst.
   *[other] Wir haben { $count } Überweisungen erfasst.
}
statement-mapping = Spalten und Formate
statement-sample = Erste Zeilen der Datei
statement-cell = Zeile { $line }, Spalte { $column }:
statement-ask-columns = Wir erkennen nicht, in welchen Spalten Datum, Betrag und Verwendungszweck stehen. Bitte wählen Sie sie unten aus.
statement-ask-line = Zeile { $line } hat zu viele oder zu wenige Zellen oder zugleich Eingang und Ausgang. Bitte prüfen Sie die Datei und unten die Spalten.
statement-ask-date = Wir erwarten ein Datum wie 31.12.2026. Bitte wählen Sie unten Spalte und Format des Datums. Tageszahlen aus einer Tabellenkalkulation müssen als Datum gespeichert werden.
statement-ask-amount = Wir erwarten einen Betrag wie 1.234,50 in der Währung der Zeile. Bitte wählen Sie unten Spalte und Format des Betrags.
statement-ask-sign = Wir erkennen nicht, ob das ein Eingang oder ein Ausgang ist. Bitte wählen Sie unten die Soll/Haben-Spalte und tragen Sie ihre Werte für Eingänge ein. Hat die Datei keine solche Spalte, wählen Sie „Keine“.
statement-ask-currency = Wir erkennen die Währung des Betrags nicht. Bitte wählen Sie unten die Währungsspalte. Enthält sie keine Codes wie EUR, wählen Sie „Keine“ und tragen Sie die Währung ein.
statement-dateColumn = Datum
statement-amountColumn = Betrag oder Eingang
statement-debitColumn = Ausgang
statement-textColumn = Verwendungszweck
statement-payerColumn = Auftraggeber
statement-ibanColumn = IBAN des Auftraggebers
statement-currencyColumn = Währung
statement-signColumn = Soll/Haben-Spalte
statement-creditValues = Werte für Eingänge (kommagetrennt)
statement-dateFormat = Datumsformat
statement-decimalSeparator = Betragsformat
statement-currency = Standardwährung
statement-detect = Automatisch
statement-no-column = Keine
statement-no-sign = Keine (Ausgänge sind negativ)
statement-update = Vorschau aktualisieren
statement-remembered = Wir merken uns diese Einstellungen für Dateien mit denselben Spalten.
statement-why-currency = Die Datei nennt keine Währung, und die Bestellung lautet nicht auf Ihre Standardwährung. Legen Sie die Währung in der Vorschau unter „Spalten und Formate“ fest.
statement-why-date = Das Datum ist mehrdeutig, liegt vor der Bestellung oder in der Zukunft. Prüfen Sie das Datumsformat oder korrigieren Sie das Datum, wenn Sie die Zuordnung bestätigen.
statement-why-split = Der Betrag entspricht nicht der offenen Summe dieser Bestellungen.
statement-why-batch = Dies ist eine Sammelbuchung, und die Datei nennt die einzelnen Zahlungen nicht.
statement-why-duplicate = Mögliches Duplikat. Ordnen Sie die Überweisung nur zu, wenn sie eine zusätzliche Zahlung ist.
statement-why-reversed = Eine spätere Belastung scheint diese Überweisung zu stornieren. Prüfen Sie Ihr Konto, bevor Sie sie zuordnen oder zurückzahlen.
statement-why-undone = Diese Überweisung wurde bereits erfasst und dann storniert.
statement-debits = Belastungen und Rückbuchungen zu Bestellungen
statement-debit-reversible = Mögliche Rückbuchung
statement-debit-refund = Manuelle Erstattung
statement-debit-unmatched = Nichts zu stornieren
statement-reverse = Stornieren
statement-reverse-text = Beim Stornieren einer Überweisung entsteht eine Gegenbuchung. Ist die Bestellung danach unbezahlt, gelten ihre Tickets nicht mehr.
statement-reverse-button = Ausgewählte Überweisungen stornieren
statement-undo = Import rückgängig machen
statement-undo-button = { $count ->
    [one] { $count } Überweisung stornieren
   *[other] { $count } Überweisungen stornieren
}
statement-reversed = { $count ->
    [one] Wir haben { $count } Überweisung storniert.
   *[other] Wir haben { $count } Überweisungen storniert.
}
statement-not-reversed = Die Überweisungen dieser Bestellungen ließen sich nicht stornieren, etwa weil das Geld schon erstattet wurde:
statement-paid-from = Bezahlt vom Konto:
statement-empty = Dieser Kontoauszug enthält keine Zahlungseingänge.
statement-excess = Das sind { $amount } mehr, als für die Bestellung offen ist. Wir kündigen dem Kunden die Erstattung an. Soll der Rest offen bleiben, verringern Sie den Betrag.
statement-rest = Von dieser Überweisung über { $whole } sind { $amount } noch nicht zugeordnet.
statement-why-manual = Für diese Bestellung wurde bereits eine Überweisung über diesen Betrag von Hand erfasst. Bestätigen Sie nur, wenn dies eine zusätzliche Zahlung ist. Andernfalls verwerfen Sie sie unter „Nicht zugeordnete Zahlungseingänge“.
statement-why-currency-listed = Die Datei nannte keine Währung, und die Bestellung lautet nicht auf Ihre Standardwährung. Verwerfen Sie diesen Zahlungseingang und importieren Sie die Datei erneut mit der richtigen Währung.
statement-rest-left = { $amount } sind noch nicht zugeordnet.
statement-returned = Zurücküberwiesen
statement-dismissed = Verworfen
statement-recalled = Von der Bank zurückgerufen
statement-kept = Beträge, die Sie nicht zuordnen, bleiben unter „Finanzen“ aufgeführt.
statement-undo-lines = Die nicht zugeordneten Zahlungseingänge aus diesem Import werden entfernt, sofern Sie sie seitdem nicht bearbeitet haben.
statement-undone = Wir haben die nicht zugeordneten Zahlungseingänge dieses Imports entfernt. Um sie wieder aufzuführen, importieren Sie die Datei erneut.

## Unmatched credits

credits = Nicht zugeordnete Zahlungseingänge
credits-closed = Zurücküberwiesene und verworfene Zahlungseingänge
credits-show = Nicht zugeordnete Zahlungseingänge anzeigen
credits-all = Alle { $count } Zahlungseingänge anzeigen
credits-next = Nächste Seite
credits-text = { $count ->
    [one] { $count } Zahlungseingang aus Ihren Kontoauszügen ist nicht vollständig zugeordnet.
   *[other] { $count } Zahlungseingänge aus Ihren Kontoauszügen sind nicht vollständig zugeordnet.
} Geben Sie zum Zuordnen eine Bestellnummer ein, zum Aufteilen mehrere.
credits-empty = Diese Liste enthält keine Zahlungseingänge.
credits-erased = Absender gelöscht
credits-no-payer = Absender unbekannt
credits-actions-open = Wählen Sie Zahlungseingänge aus, die Sie zurücküberwiesen haben oder verwerfen möchten. Beides löscht Absender und Verwendungszweck. Löschen Sie nur diese Angaben, bleibt der Betrag in der Liste.
credits-actions-closed = Öffnen Sie einen Zahlungseingang wieder, um ihn doch noch zuzuordnen. Ein gelöschter erscheint wieder, wenn Sie seinen Kontoauszug erneut importieren.
credits-return = Als zurücküberwiesen markieren
credits-dismiss = Verwerfen
credits-erase = Absender und Text löschen
credits-reopen = Wieder öffnen
credits-delete = Löschen
credits-done-return = Wir haben die ausgewählten Zahlungseingänge als zurücküberwiesen markiert.
credits-done-dismiss = Wir haben die ausgewählten Zahlungseingänge verworfen.
credits-done-erase = Wir haben Absender und Verwendungszweck der ausgewählten Zahlungseingänge gelöscht.
credits-done-reopen = Wir haben die ausgewählten Zahlungseingänge wieder geöffnet.
credits-done-delete = Wir haben die ausgewählten Zahlungseingänge gelöscht.
credits-problem-none = Bitte wählen Sie mindestens einen Zahlungseingang aus.
credits-problem-no-order = Bitte geben Sie neben dem Zahlungseingang, den Sie zuordnen möchten, eine Bestellnummer ein.
credits-problem-changed = Es wurde nichts gespeichert, weil jemand einen der ausgewählten Zahlungseingänge geändert hat. Bitte prüfen Sie die Liste und versuchen Sie es erneut.

## Die Zeilen eines Kontoauszugs oder einer Auszahlungsliste

file-total-lines = { $count ->
    [one] Die Datei hat { $count } Zeile.
   *[other] Die Datei hat { $count } Zeilen.
}
file-total-entries = { $count ->
    [one] Die Datei hat { $count } Eintrag.
   *[other] Die Datei hat { $count } Einträge.
}
file-skipped-files = { $count ->
    [one] Wir haben { $count } Datei aus dem ZIP-Archiv nicht gelesen.
   *[other] Wir haben { $count } Dateien aus dem ZIP-Archiv nicht gelesen.
}
file-skipped-csv = Laden Sie diese CSV-Datei einzeln hoch.
file-skipped-unsupported = Das ist keine CAMT- oder MT940-Datei.
file-skipped-lines = { $count ->
    [one] Wir haben { $count } Zeile übersprungen, die eine Bestellung nennt oder eine Zahlung sein kann.
   *[other] Wir haben { $count } Zeilen übersprungen, die eine Bestellung nennen oder Zahlungen sein können.
}
file-skipped-text = Übersprungene Zeilen werden nicht erfasst. Fehlt Geld, korrigieren Sie die Datei, oder exportieren Sie sie erneut, sobald die Bank die Zahlung gebucht hat.
file-line = Zeile
file-line-number = Zeile { $line }
file-reason = Grund
file-line-incoming = Zahlungseingang
file-line-outgoing = Zahlungsausgang
file-line-reversal = Rückbuchung
file-line-transaction = Transaktion
file-line-pending = Vorgemerkt
file-line-notBooked = Fehlgeschlagen, storniert oder nicht gebucht
file-line-unclearStatus = Unklarer Status
file-line-noAmount = Ohne Betrag
file-line-noDate = Ohne Datum
file-line-textOnly = Text ohne Datum und Betrag
file-line-batchRest = Ungeklärter Rest einer Sammelbuchung
file-line-repeated = Schon aus einer anderen Datei gelesen
file-line-summary = Saldo oder Summe
file-line-header = Kopfzeile oder darüber
file-line-continuation = Fortsetzung der Zeile darüber
file-line-blank = Leer

## Eine Auszahlungsliste

payout = Auszahlungsabgleich
payout-load = Auszahlungen abgleichen
payout-hint = Vergleichen Sie einen Auszahlungsbericht von Stripe oder Mollie (CSV) mit Ihrem Journal.
payout-button = Bericht vergleichen
payout-differences = { $count ->
    [0] Der Bericht stimmt mit dem Journal überein.
    [one] { $count } Transaktion weicht ab.
   *[other] { $count } Transaktionen weichen ab.
}
payout-unchanged = Der Vergleich ändert nichts im Journal.
payout-no-fees = Der Bericht hat keine Spalte für Gebühren oder Nettobeträge. Die Gebühren seiner Zahlungen sind unten deshalb nicht abgezogen. Exportieren Sie ihn erneut mit allen Spalten.
payout-gross = Brutto
payout-fees = Gebühren
payout-net = Netto
payout-theirs = Anbieter
payout-line = Zeile { $line }
payout-same = Übereinstimmend
payout-differs = Betrag weicht ab
payout-unknown = Nicht im Journal
payout-missing = Nicht im Bericht
payout-account = Gebühr oder Auszahlung

## Zahlungen und Erstattungen einer Bestellung

ledger-rows = Zahlungen und Erstattungen
ledger-transfer = Überweisung erfassen
ledger-transfer-text = { $amount } fällig bis { $when }
ledger-transfer-late = Für diese Bestellung wird keine Überweisung mehr erwartet (Verwendungszweck { $reference }). Wenn Sie jetzt eine Zahlung erfassen, erhält der Kunde die Plätze nur, falls sie noch verfügbar sind. Andernfalls müssen Sie die Zahlung erstatten.
ledger-deadline = Frist verlängern
ledger-deadline-text = Die Plätze bleiben bis zum Ende dieses Tages reserviert, längstens bis zum Beginn des Termins. Wir senden dem Kunden die neue Frist per E-Mail.
ledger-deadline-button = Frist speichern
form-payBy = Neue Zahlungsfrist
form-error-deadline = Bitte wählen Sie ein Datum zwischen der bisherigen Frist und dem Termin.
ledger-done-deadline = Wir haben die Zahlungsfrist verlängert.
ledger-amount = Betrag ({ $currency })
ledger-day = Datum (falls nicht heute)
form-note = Notiz (optional)
form-receipt = Referenz (optional)
form-error-amount = Bitte geben Sie einen Betrag über 0 ein, etwa 45 oder 45,50.
form-error-more = Das ist mehr als die fällige Erstattung.
ledger-transfer-button = Zahlung erfassen
ledger-owes-by_hand = Diese Erstattung lässt sich nicht automatisch senden. Zahlen Sie sie bar oder auf das Konto, von dem die Zahlung kam, und erfassen Sie sie dann hier.
ledger-owes-counter = Die Zahlung erfolgte an der Kasse. Zahlen Sie die Erstattung dort aus und erfassen Sie sie dann hier. Sie erscheint im Kassenabschluss.
ledger-owes-failed = Wir versuchen es etwa einen Tag lang erneut. Danach müssen Sie manuell erstatten. Wenn Sie das früher tun, erfassen Sie es sofort hier, damit nicht doppelt erstattet wird.
ledger-owes-pending = Ihr Zahlungsanbieter hat die Erstattung angenommen. Sie kann einige Tage dauern, etwa wenn Ihr Guthaben dort nicht reicht.
ledger-owes-asked = Wir übermitteln die Erstattung an Ihren Zahlungsanbieter.
ledger-owes-disputed = Zu dieser Zahlung gibt es eine Rückbuchung oder eine ausstehende externe Erstattung. Behält der Kunde das Geld, gilt das als Erstattung. Andernfalls wird sie wieder fällig.
ledger-owes-unanswered = Ihr Zahlungsanbieter nimmt unsere Anfragen nicht an. Wir versuchen es weiter. Bitte informieren Sie Ihren Systemadministrator. Nach einem Tag können Sie manuell erstatten, wenn Sie im Dashboard des Anbieters geprüft haben, dass nichts gesendet wurde.
ledger-owes-part = Diese Zahlung wird auf die Bestellung angerechnet. Geht der Rest nicht rechtzeitig ein, müssen Sie sie erstatten.
ledger-own = Manuelle Erstattung erfassen
ledger-payout-cash = Um { $owed } bar zu erstatten, zahlen Sie { $amount } aus.
ledger-own-button = Erstattung erfassen
ledger-cancel = Bestellung stornieren
ledger-cancel-button = Stornierung bestätigen
ledger-cancel-text = Die Plätze gehen wieder in den Verkauf. Zahlungen für diese Bestellung müssen erstattet werden.
ledger-done-transfer = Wir haben die Zahlung erfasst.
ledger-done-own = Wir haben die Erstattung erfasst.
ledger-owes-undelivered = Die Erstattung über Ihren Zahlungsanbieter ist fehlgeschlagen oder wurde abgebrochen. Wir senden sie nicht erneut. Fragen Sie den Kunden nach seiner Bankverbindung, erstatten Sie manuell und erfassen Sie das hier.
ledger-failure-reason = Begründung des Anbieters:
ledger-also-owed = Außerdem zu erstatten: { $amount }
ledger-refund-currency = Währung
ledger-paying = Eine Zahlung über { $amount } läuft
ledger-paying-text = Der Kunde hat möglicherweise schon bezahlt. Prüfen Sie das beim Zahlungsanbieter, bevor Sie eine weitere Zahlung annehmen.
ledger-paying-other = Weitere Zahlung annehmen
ledger-owes-mixed = Der Kunde hat auf mehrere Arten bezahlt. Zahlen Sie die Erstattung aus und erfassen Sie, wie Sie gezahlt haben. Wenn Sie sie aufteilen, erfassen Sie jeden Teil einzeln.
ledger-owes-transfer = Wir kündigen dem Kunden eine Überweisung an.
ledger-sync-text = Fehlt eine Zahlung, Erstattung oder Rückbuchung?
ledger-sync-button = Mit dem Anbieter abgleichen
ledger-reverse = Transaktion stornieren
ledger-reverse-text = Wir ergänzen das Journal um eine Gegenbuchung. Ist die Bestellung danach unbezahlt, behält sie ihre Plätze, aber die Tickets gelten erst nach der Zahlung wieder. Wir informieren den Kunden per E-Mail. Eine stornierte Erstattung wird wieder fällig.
ledger-reverse-entry = Transaktion
ledger-reverse-reason = Grund
ledger-reverse-button = Transaktion stornieren
ledger-done-sync = Die Bestellung stimmt jetzt mit den Daten des Zahlungsanbieters überein.
ledger-done-reverse = Wir haben die Transaktion storniert.
ledger-done-paid_back = Es wurde nichts storniert, weil ein Teil dieser Zahlung bereits erstattet ist. Stornieren Sie zuerst diese Erstattung, oder bestätigen Sie den Rückruf der Bank.
ledger-done-cancel = Wir haben die Bestellung storniert.
ledger-done-outdated = Ihre Eingabe wurde nicht gespeichert, weil seit dem Öffnen dieser Bestellung eine andere Transaktion erfasst wurde. Bitte prüfen Sie die Zahlungen unten.
ledger-done-busy = Es wurde nichts erfasst, weil Ihr Zahlungsanbieter diese Erstattung vielleicht gerade sendet. Bitte warten Sie das Ergebnis ab, bevor Sie selbst zahlen.

## Auf den Seiten eines Verkaufs

terms-transfers-on = Kunden können per Überweisung zahlen. Ihre Plätze bleiben reserviert, bis Sie die Zahlung erfassen oder die Frist abläuft.
terms-transfers-off = Überweisungen sind deaktiviert. Unbezahlte Plätze bleiben dabei tagelang reserviert, daher eignen sie sich nicht für schnell ausverkaufte Veranstaltungen.
terms-transfers-account = Hinterlegen Sie zuerst Ihre Bankverbindung.
form-days = Zahlungsfrist in Tagen
form-days-hint = 1 bis 90 Tage. Die Frist endet immer an einem Werktag.
form-until = Letzter Zahlungstermin
form-until-hint = Alle Überweisungen sind spätestens am Ende des Werktags davor fällig. Einen Tag vorher bieten wir keine Überweisung mehr an.
form-error-until = Bitte wählen Sie einen Zeitpunkt in mehr als einem Tag und vor Beginn des Termins.
terms-transfers-offer = Überweisungen aktivieren
terms-transfers-save = Fristen speichern
terms-transfers-stop = Überweisungen deaktivieren
form-done-transfers = Wir haben Ihre Änderungen gespeichert. Die Fristen offener Bestellungen bleiben unverändert.
org-messages-late = Die Nachrichten „Sie sind an der Reihe“ kommen nicht nach.
org-messages-late-next = Was zu spät ankäme, wird nicht gesendet. Wer die Seite geschlossen hat, kann den Aufruf deshalb verpassen. Senken Sie die Zulassungsrate oder bitten Sie Ihren Betreiber, das Sendelimit zu erhöhen.
bulk-refund-money = Sie finden sie unter
form-counterLimit = Kassenlimit pro Bestellung
form-counterLimit-hint = So viel darf das Kassenpersonal auszahlen, erlassen oder verschenken, als ganzer Betrag. Ohne Angabe gilt das Vierfache des höchsten Ticketpreises.
form-reductionLimit = Limit für Ermäßigungen pro Bestellung
form-reductionLimit-hint = So viel darf das Kassenpersonal mit Ticketarten und Aktionscodes nachlassen, als ganzer Betrag. Preisstufen zählen nicht. Ohne Angabe gibt es kein Limit.
refund-sending = An { $email } gesendet, noch nicht angenommen:
refund-used = { $count } eingelassen
refund-transferred = { $count } weitergegeben
refund-occupied = Diese Tickets werden ungültig. Plätze anwesender Gäste werden gesperrt, die übrigen gehen wieder in den Verkauf.
cancel-payouts = Diese Erstattungen müssen Sie selbst auszahlen
cancel-unreachable = { $count ->
    [one] Diese Bestellung hat keine E-Mail-Adresse, daher können wir den Kunden nicht informieren
   *[other] { $count } Bestellungen haben keine E-Mail-Adresse, daher können wir diese Kunden nicht informieren
}
ledger-written-off = { $amount } wurden abgeschrieben.
ledger-outstanding = Offener Betrag: { $amount }
ledger-shortfall = Darin ist ein Fehlbetrag von { $amount } enthalten, der erstattet wurde, bevor die Bank die Überweisung zurückrief.
ledger-paid-cash = { $amount } bar annehmen
ledger-paid-terminal = { $amount } am Kartenterminal annehmen
ledger-write-off = Fehlbetrag abschreiben
ledger-write-off-button = { $amount } abschreiben
ledger-recalled = Die Bank hat diese Überweisung zurückgerufen
ledger-recalled-hint = Ein Rückruf zählt heute, und was Sie bereits erstattet haben, schuldet Ihnen der Kunde. Sonst wird eine Überweisung an ihrem eigenen Tag korrigiert.
ledger-done-paid = Zahlung gebucht
ledger-done-write-off = Fehlbetrag abgeschrieben
ledger-done-needs-manager = Es wurde nichts gebucht. Bitten Sie die Leitung, diese Erstattung auszuzahlen.
finance-shortfalls = Forderungen aus zurückgerufenen Überweisungen
cash-up-rounded = Bargeld nach Rundung
cash-up-kind-payment = Zahlung einer Bestellung
