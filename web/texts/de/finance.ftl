## Die Bücher

finance = Geld
finance-back = Zurück zu „Geld“
finance-ledger = Journal
finance-zone = Tage in { $zone }
form-from = Erster Tag
finance-to = Letzter Tag
form-error-day = Bitte geben Sie ein Datum ein, das nicht in der Zukunft liegt.
form-error-span = Bitte wählen Sie einen ersten Tag vor dem letzten, mit höchstens 200.000 Zeilen dazwischen.
finance-way = Zahlungsart
finance-all-ways = Alle
finance-method-transfer = Überweisung
finance-method-cash = Bar
finance-method-card = Kreditkarte
finance-method-sandbox = Testzahlungen
finance-method-offset = Verrechnet
finance-look = Anzeigen
finance-paid = Bezahlt
finance-refunded = Erstattet
finance-withdrawn = Zurückgeholt
finance-net = Saldo
finance-sums-hint = „Zurückgeholt“ sind Rückbuchungen und Erstattungen, die direkt beim Zahlungsdienst gemacht wurden. In den Berichten Ihrer Vorstellungen stehen sie nicht. Gebühren stehen in seiner Auszahlungsliste.
finance-xlsx = Journal, Excel
finance-csv = Journal, CSV
finance-what = Vorgang
finance-amount = Betrag
finance-state = Stand
finance-kind-payment = Zahlung
finance-kind-reversal = Stornobuchung
finance-kind-refund = Erstattung
finance-kind-bounce = Erstattung kam zurück
finance-kind-outsideRefund = Erstattung beim Zahlungsdienst
finance-kind-dispute = Rückbuchung
finance-kind-disputeWon = Rückbuchung aufgehoben
finance-kind-offset = Zählt als erstattet
finance-state-open = Begonnen
finance-state-pending = Unterwegs
finance-state-done = Erledigt
finance-state-failed = Fehlgeschlagen
finance-state-ended = Hinfällig
finance-state-reversed = Storniert
finance-newest = Das sind die neuesten { $shown } von { $count } Zeilen. Die Dateien enthalten alle.
finance-nothing = An diesen Tagen ist kein Geld geflossen.
finance-more = { $count ->
    [one] { $count } weitere Zeile wird nicht angezeigt.
   *[other] { $count } weitere Zeilen werden nicht angezeigt.
}
finance-refunds-paused = Erstattungen sind angehalten, weil das System aus einer Sicherung wiederhergestellt wurde. Sie werden ausgeführt, sobald Ihr Betreiber sie freigibt. Bitte zahlen Sie sie nicht selbst aus.
finance-unmatched = Nicht zugeordnete Zahlungen
finance-unmatched-text = Ihr Zahlungsanbieter hat diese Zahlungen eingezogen, aber ihre Daten gingen bei der Wiederherstellung aus einer Sicherung verloren. Es gibt dafür keine gültigen Tickets. Suchen Sie jede Zahlung im Dashboard Ihres Anbieters, erstatten Sie sie dort und informieren Sie die Person, die gezahlt hat.
finance-unmatched-resolve = Als erledigt markieren
finance-owing = Offene Erstattungen und Teilzahlungen
finance-total-refund_due = Noch zu erstatten, insgesamt:
finance-total-unallocated = Nicht zugeordnete Teilzahlungen, insgesamt:
finance-owes-by_hand = Von Ihnen zu erstatten
finance-owes-failed = Erstattung fehlgeschlagen
finance-owes-pending = Erstattung beim Zahlungsdienst unterwegs
finance-owes-asked = Erstattung wird gesendet
finance-owes-disputed = Zurückgebucht: nicht zahlen
finance-owes-unanswered = Erstattung noch nicht angenommen
finance-owes-part = Teilzahlung
finance-tools = Dateien und Konten
finance-bank = Ihre Bankverbindung
finance-bank-hint = Wer per Überweisung zahlt, sieht sie. Überweisungen bieten Sie bei jedem Termin unter „Zeiten und Limits“ an.
form-bic = BIC (freiwillig)
form-error-iban = Das ist keine IBAN. Bitte prüfen Sie sie Zeichen für Zeichen.
form-error-bic = Ein BIC hat 8 oder 11 Buchstaben und Ziffern.
finance-bank-button = Bankverbindung speichern
form-done-bank = Die Bankverbindung ist gespeichert.
finance-accounting = Zeitzone und Währung
finance-accounting-hint = Die Tage im Journal richten sich nach dieser Zeitzone. Jede Vorstellung behält ihre eigene Zeitzone und Währung.
form-currency = Währung
form-error-choice = Wählen Sie einen Eintrag aus der Liste.
finance-default-timeZone = Wie Ihr erster Saal
finance-default-currency = Wie Ihre erste Vorstellung
finance-accounting-button = Einstellungen speichern
form-done-accounting = Die Einstellungen sind gespeichert.
finance-provider = Online-Zahlungen
finance-provider-is = Sie laufen über das Konto „{ $name }“.
finance-provider-test = Es dient zum Testen und bewegt kein echtes Geld.
finance-provider-none = Sie haben hier kein Konto bei einem Zahlungsdienst.
finance-provider-how = Wer diese Website betreibt, kann Ihr eigenes Konto bei Stripe oder Mollie anbinden. Dazu braucht es die Kennung Ihrer Organisation: { $id }
finance-file-format = Die Datei ist leer oder hat ein anderes Format. Es wurde nichts gebucht.
finance-file-date = Der Tabelle fehlt eine Spalte für das Datum. Es wurde nichts gebucht.
finance-file-amount = Der Tabelle fehlt eine Spalte für den Betrag. Es wurde nichts gebucht.
finance-file-text = Der Tabelle fehlt eine Spalte für den Verwendungszweck. Es wurde nichts gebucht.
finance-file-currency = Der Tabelle fehlt eine Spalte für die Währung. Es wurde nichts gebucht.
finance-file-line = Zeile { $line } der Datei ist nicht lesbar. Es wurde nichts gebucht.
finance-file-long = Die Datei hat mehr als { $line } Zeilen. Bitte exportieren Sie weniger Tage.

## Ein Kontoauszug

statement = Kontoauszug
statement-load = Kontoauszug einlesen
statement-hint = CAMT.053, MT940, ein ZIP davon oder CSV. Sie sehen zuerst eine Vorschau. Jede Überweisung wird nur einmal gebucht. Sie können dieselben Tage also erneut einlesen.
statement-button = Vorschau anzeigen
statement-payer = Von
statement-unknown = Keine Bestellung gefunden
statement-doubtful = Zu klären
statement-check = Zu prüfen
statement-part = Teilzahlung
statement-toReturn = Zu erstatten
statement-overpaid = Zu viel bezahlt
statement-paid = Bezahlt
statement-bookedBefore = Schon gebucht
statement-assign = Zeilen ohne Bestellung und ungeklärte Zeilen wurden nicht gebucht. Um eine zu buchen, tragen Sie daneben die Bestellnummer ein. Mit mehreren Nummern teilen Sie sie auf.
statement-sure = Noch ist nichts gebucht. Bitte prüfen Sie die Bestellungen und Beträge.
statement-next = Diese Bestellungen anzeigen
statement-number = Bestellnr.
statement-refused = Für diese Bestellung lässt sie sich nicht buchen. Prüfen Sie Nummer, Betrag und Währung.
statement-assign-button = Diese Zeilen buchen
statement-preview = Dies ist eine Vorschau. Gebucht wird erst, wenn Sie bestätigen.
statement-book = { $count ->
    [0] Ohne Buchung fortfahren
    [one] { $count } Überweisung buchen
   *[other] { $count } Überweisungen buchen
}
statement-booked = { $count ->
    [one] { $count } Überweisung wurde gebucht.
   *[other] { $count } Überweisungen wurden gebucht.
}
statement-mapping = Spalten und Formate
statement-sample = Die ersten Zeilen der Datei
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
statement-creditValues = Ihre Werte für Eingänge, mit Komma getrennt
statement-dateFormat = Datumsformat
statement-decimalSeparator = Betragsformat
statement-currency = Währung, falls die Datei keine nennt
statement-detect = Automatisch
statement-no-column = Keine
statement-no-sign = Keine: Ausgänge haben ein Minus
statement-update = Vorschau aktualisieren
statement-remembered = Beim Bestätigen speichern wir diese Auswahl für Dateien mit denselben Spalten.
statement-why-currency = Die Datei nennt keine Währung, und die Bestellung hat eine andere. Tragen Sie die Währung der Datei in der Vorschau unter „Spalten und Formate“ ein.
statement-why-date = Das Datum ist mehrdeutig, liegt vor der Bestellung oder in der Zukunft. Prüfen Sie das Datumsformat.
statement-why-split = Der Betrag ist nicht die Summe, auf die diese Bestellungen warten.
statement-why-batch = Das ist die Summe mehrerer Zahlungen, und die Datei nennt die Aufteilung nicht.
statement-why-duplicate = Die Bestellung hat eine Überweisung, die dieselbe sein könnte. Buchen Sie die Zeile nur, wenn es weiteres Geld ist.
statement-why-reversed = Eine Belastung in dieser Datei nimmt das Geld zurück.
statement-why-undone = Eine frühere Buchung dieser Zeile wurde storniert.
statement-debits = Belastungen und Rückbuchungen zu Bestellungen
statement-debit-reversible = Mögliche Rückbuchung
statement-debit-refund = Ihre Erstattung
statement-debit-unmatched = Nichts zu stornieren
statement-reverse = Stornieren
statement-reverse-text = Beim Stornieren einer Überweisung entsteht eine Gegenbuchung. Ist die Bestellung danach unbezahlt, gelten ihre Karten nicht mehr.
statement-reverse-button = Gewählte Überweisungen stornieren
statement-undo = Diesen Import rückgängig machen
statement-undo-button = { $count ->
    [one] { $count } Überweisung stornieren
   *[other] { $count } Überweisungen stornieren
}
statement-reversed = { $count ->
    [one] { $count } Überweisung wurde storniert.
   *[other] { $count } Überweisungen wurden storniert.
}
statement-not-reversed = Die Überweisungen dieser Bestellungen ließen sich nicht stornieren, etwa weil das Geld schon erstattet wurde:
statement-paid-from = Bezahlt vom Konto:
statement-empty = Dieser Auszug enthält keine Eingänge.
statement-others = { $count ->
    [one] { $count } Zeile wurde übersprungen: ein Ausgang oder ein vorgemerkter Umsatz.
   *[other] { $count } Zeilen wurden übersprungen: Ausgänge und vorgemerkte Umsätze.
}

## Eine Auszahlungsliste

payout = Auszahlungsliste
payout-load = Auszahlungsliste prüfen
payout-hint = Die CSV-Datei einer Auszahlung von Stripe oder Mollie, nicht der Export der Zahlungen. Wir vergleichen sie Zeile für Zeile mit Ihren Buchungen.
payout-button = Vergleichen
payout-differences = { $count ->
    [0] Die Liste stimmt mit dem Journal überein.
    [one] { $count } Zeile weicht ab.
   *[other] { $count } Zeilen weichen ab.
}
payout-unchanged = Der Vergleich ändert nichts im Journal.
payout-gross = Vor Gebühren
payout-fees = Gebühren
payout-net = Nach Gebühren
payout-theirs = Zahlungsdienst
payout-line = Zeile { $line }
payout-same = Stimmt
payout-differs = Anderer Betrag
payout-unknown = Nicht im Journal
payout-missing = Nicht in der Liste
payout-account = Gebühr oder Auszahlung

## Das Geld einer Bestellung

ledger-rows = Zahlungen und Erstattungen
ledger-transfer = Überweisung bestätigen
ledger-transfer-text = Diese Bestellung wartet bis { $when } auf { $amount } mit dem Verwendungszweck { $reference }.
ledger-transfer-late = Diese Bestellung wartet nicht mehr auf ihre Überweisung mit dem Verwendungszweck { $reference }. Wenn Sie jetzt eine buchen, gibt es die Plätze nur, falls sie noch verfügbar sind. Sonst zahlen Sie das Geld zurück.
ledger-amount = Betrag in { $currency }
ledger-day = Tag, falls nicht heute
form-note = Notiz (freiwillig)
form-receipt = Referenz
form-error-amount = Bitte geben Sie einen Betrag über 0 ein, etwa 45 oder 45,50.
form-error-more = Das ist mehr, als zu erstatten ist.
ledger-transfer-button = Das Geld ist angekommen
ledger-owes-by_hand = Kein Zahlungsdienst kann diesen Betrag senden. Zahlen Sie ihn bar oder auf das Konto, von dem das Geld kam: Es steht in Ihrem Kontoauszug. Buchen Sie ihn dann hier.
ledger-owes-failed = Wir versuchen es etwa einen Tag lang wieder und überlassen es dann Ihnen. Wenn Sie selbst zahlen, buchen Sie das sofort hier, damit nicht doppelt erstattet wird.
ledger-owes-pending = Der Zahlungsdienst hat sie angenommen. Das kann Tage dauern, etwa wenn Ihr Guthaben dort nicht reicht.
ledger-owes-asked = Wir beauftragen gerade den Zahlungsdienst.
ledger-owes-disputed = Die Bank des Käufers hat das Geld zurückgeholt, oder eine Erstattung aus dem Dashboard des Zahlungsanbieters steht noch aus. Behält der Käufer das Geld, gilt das als Erstattung. Andernfalls wird sie wieder fällig.
ledger-owes-unanswered = Der Zahlungsdienst antwortet nicht oder weist uns ab. Wir fragen weiter. Bitte sagen Sie denen Bescheid, die diese Website betreiben. Nach einem Tag können Sie selbst zahlen, wenn Sie beim Zahlungsdienst gesehen haben, dass nichts gesendet wurde.
ledger-owes-part = Sie wird auf die Bestellung angerechnet. Kommt der Rest nicht rechtzeitig, zahlen Sie sie zurück.
ledger-own = Wir haben selbst zurückgezahlt
ledger-own-button = Erstattung buchen
ledger-cancel-text = Die Plätze gehen wieder in den Verkauf. Geld, das angekommen ist oder noch ankommt, muss zurückgezahlt werden.
ledger-done-transfer = Die Überweisung ist gebucht.
ledger-done-own = Die Erstattung ist gebucht und wird nicht noch einmal gesendet.
ledger-owes-undelivered = Die Erstattung über den Zahlungsanbieter ist fehlgeschlagen oder wurde abgebrochen. Wir senden sie nicht noch einmal. Fragen Sie nach der Bankverbindung, zahlen Sie selbst und buchen Sie das hier.
ledger-failure-reason = Begründung des Anbieters:
ledger-also-owed = Außerdem zu erstatten: { $amount }
ledger-refund-currency = Währung
ledger-sync-text = Fehlt hier eine Erstattung oder Rückbuchung aus dem Dashboard des Anbieters?
ledger-sync-button = Mit dem Anbieter abgleichen
ledger-reverse = Buchung stornieren
ledger-reverse-text = Die Buchung bleibt im Journal und erhält eine Gegenbuchung. Ist die Bestellung danach nicht mehr bezahlt, werden ihre Tickets ungültig, und wir senden eine E-Mail an den Käufer. Eine stornierte Erstattung ist wieder von Ihnen zu zahlen.
ledger-reverse-entry = Buchung
ledger-reverse-reason = Grund
ledger-reverse-button = Buchung stornieren
ledger-done-sync = Die Bestellung stimmt jetzt mit den Daten des Zahlungsanbieters überein.
ledger-done-reverse = Die Buchung ist storniert.
ledger-done-paid_back = Es wurde nichts storniert, weil ein Teil dieses Geldes schon erstattet ist. Stornieren Sie zuerst diese Erstattung.
ledger-done-cancel = Die Bestellung ist storniert.
ledger-done-outdated = Für diese Bestellung wurde Geld gebucht, nachdem Sie die Seite geöffnet hatten. Deshalb wurde nichts weiter gebucht. Bitte prüfen Sie die Liste unten.
ledger-done-busy = Es wurde nichts gebucht: Vielleicht sendet der Zahlungsdienst diese Erstattung gerade. Bitte warten Sie seine Antwort ab, bevor Sie selbst zahlen.

## Auf den Seiten eines Verkaufs

terms-transfers-on = Es kann per Überweisung bezahlt werden. Die Plätze bleiben reserviert, bis Sie das Geld bestätigen oder die Frist endet.
terms-transfers-off = Es kann nicht per Überweisung bezahlt werden. Wenn Sie das anbieten, bleiben unbezahlte Plätze tagelang reserviert. Für eine Vorstellung, die sofort ausverkauft ist, passt das nicht.
terms-transfers-account = Tragen Sie zuerst Ihre Bankverbindung ein.
form-days = Zahlungsfrist in Tagen
form-days-hint = Von 1 bis 90. Die Frist endet mit einem Werktag.
form-until = Aber spätestens bis
form-until-hint = Die letzte Frist endet mit dem Werktag davor. Einen Tag früher bieten wir keine Überweisung mehr an.
form-error-until = Bitte wählen Sie einen Termin in mehr als einem Tag und vor Beginn der Vorstellung.
terms-transfers-offer = Überweisung anbieten
terms-transfers-save = Fristen speichern
terms-transfers-stop = Überweisung nicht mehr anbieten
form-done-transfers = Gespeichert. Bestellungen, die schon warten, behalten ihre Frist.
org-too-fast = Die Warteschlange kann schneller einlassen, als bezahlt werden kann.
org-too-fast-next = Sie lässt bis zu { $rate } pro Minute ein. Ihr Zahlungsdienst nimmt für alle Ihre Verkäufe zusammen etwa { $max } Zahlungen pro Minute an. Lassen Sie weniger ein, sonst müssen es manche noch einmal versuchen.
form-cancel-transfers = Was überwiesen wurde, zahlen Sie selbst zurück.
bulk-refund-money = Hier sehen Sie, welche Erstattungen auf Sie warten:
