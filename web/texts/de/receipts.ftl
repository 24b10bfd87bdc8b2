### Tax settings, receipts and invoices. The texts of the PDFs are in export.ftl.

## Settings

settings-tax = Steuern
tax-terms = Verkäufer und Steuersatz
tax-behind = { $count ->
    [one] Ein Termin hat diese Einstellungen möglicherweise noch nicht.
   *[other] { $count } Termine haben diese Einstellungen möglicherweise noch nicht.
  }
tax-behind-retry = Termine aktualisieren
tax-save = Steuereinstellungen speichern
tax-how = So funktionieren Belege
tax-how-issued = Sobald Sie diese Einstellungen speichern, erhält jede neu bezahlte Bestellung einen nummerierten Beleg und jede Erstattung dazu einen Stornobeleg. Kunden können auf ihrer Bestellseite eine Rechnung anfordern.
tax-how-final = Änderungen gelten nur für neue Belege. Belege lassen sich nicht wieder abschalten.
tax-how-uncertified = Dies ist kein zertifiziertes Kassensystem und hat keine TSE. Fragen Sie Ihre Steuerberatung, ob Sie für Barverkäufe eines brauchen.
tax-see-receipts = Belege und MwSt.-Summen ansehen
form-sellerName = Firmenname
form-sellerTaxId = USt-IdNr. oder Steuernummer
form-standardRate = MwSt.-Satz (%)
form-standardRate-hint = Ihre Preise enthalten die MwSt. Eine Ticketart kann einen eigenen Satz haben.
form-receiptPrefix = Präfix der Belegnummer
form-receiptPrefix-hint = Mit TR lauten die Nummern zum Beispiel TR-2-17-00042. Jeder Termin hat einen eigenen Nummernkreis.
form-done-tax = Wir haben Ihre Steuereinstellungen gespeichert.
form-error-postal-address = Geben Sie eine Anschrift mit höchstens 8 Zeilen und 500 Zeichen ein.
form-error-receipt-prefix = Geben Sie bis zu 10 Buchstaben von A bis Z oder Ziffern ein.
form-error-standard-rate = Geben Sie einen Prozentsatz von 0 bis 100 ein, etwa 19 oder 5,5.
audit-tax = Steuereinstellungen gespeichert
audit-billing-address = Rechnungsanschrift festgelegt

## Order pages

receipts-receipt = Beleg
receipts-invoice = Rechnung
receipts-credit-note = Stornobeleg
receipts-after-payment = Wir stellen den Beleg aus, sobald die Bestellung bezahlt ist.
receipts-download-receipt = Beleg herunterladen
receipts-download-invoice = Rechnung herunterladen
receipts-download-all = Belege herunterladen
invoice-request = Rechnung anfordern
invoice-correct = Rechnungsanschrift korrigieren
invoice-kept = Diese Anschrift wird aus steuerlichen Gründen 11 Jahre aufbewahrt.
invoice-save = Anschrift speichern
invoice-final = Diese Anschrift wurde fünfmal korrigiert und lässt sich nicht mehr ändern.
form-billingName = Name oder Firma
form-billingTaxId = USt-IdNr. (optional)

## Finance

receipts-journal = Belege und MwSt.
receipts-issued-later = Ausgestellt am { $day }
receipts-journal-hint = Dies sind die Belege aus dem oben gewählten Zeitraum, abzüglich Stornobelegen, für alle Zahlungsarten. Der Beleg zu einer Überweisung zählt am Buchungstag der Bank. Bestellungen, die vor dem Speichern Ihrer Steuereinstellungen bezahlt wurden, haben keine Belege.
receipts-list = { $count ->
    [one] Beleg anzeigen
   *[other] { $count } Belege anzeigen
  }
receipts-number = Nummer
receipts-rate = MwSt.-Satz
receipts-percent = { $rate } %
receipts-net = Netto
receipts-tax = MwSt.
receipts-gross = Brutto
address-current = Bisherige Anschrift:
address-line1 = Straße und Hausnummer
address-line2 = Adresszusatz (optional)
address-postalCode = Postleitzahl
address-city = Ort
address-country = Ländercode, zum Beispiel DE oder AT
form-error-country-code = Geben Sie den Ländercode mit zwei Buchstaben ein.
invoice-reissued = Wir stornieren den bisherigen Beleg und stellen eine neue Rechnung aus.
tax-missing-taxId = Auf Ihren Rechnungen fehlt die meist vorgeschriebene Steuernummer oder USt-IdNr. Bitte ergänzen Sie sie unten.
tax-missing-exemptionNote = Sie verkaufen Tickets mit 0 % USt., aber Ihre Rechnungen nennen keinen Grund. Bitte ergänzen Sie ihn unten.
form-exemptionNote = Grund der Steuerbefreiung
form-exemptionNote-hint = Nötig für Tickets mit 0 %. Zum Beispiel: Steuerfrei nach § 4 Nr. 20 UStG.
pricing-own-rate = Umsatzsteuer für diese Vorstellung
pricing-own-rate-text = Ohne Angabe gelten Ihre üblichen { $rate } %. Eine Änderung gilt nur für neue Belege.
pricing-own-rate-save = Steuersatz speichern
form-own-rate = Steuersatz (%)
form-done-own-rate = Steuersatz gespeichert
