### Tax settings, receipts and invoices. The texts of the PDFs are in export.ftl.

## Settings

settings-tax = Tax
tax-terms = Seller and VAT rate
tax-behind = { $count ->
    [one] One performance may not have these settings yet.
   *[other] { $count } performances may not have these settings yet.
  }
tax-behind-retry = Update performances
tax-save = Save tax settings
tax-how = How receipts work
tax-how-issued = Once you save these settings, every newly paid order gets a numbered receipt, and its refunds get credit notes. Buyers can request an invoice on their order page.
tax-how-final = Changes apply only to new receipts. You can’t turn receipts off again.
tax-how-uncertified = This is not a certified fiscal till. Ask your tax adviser whether you need one for cash sales.
tax-see-receipts = See receipts and VAT totals
form-sellerName = Legal name
form-sellerTaxId = VAT or tax number
form-standardRate = VAT rate (%)
form-standardRate-hint = Your prices include VAT. A ticket type can have its own rate.
form-receiptPrefix = Receipt number prefix
form-receiptPrefix-hint = With TR, numbers look like TR-2-17-00042. Each performance has its own series.
form-done-tax = We’ve saved your tax settings.
form-error-postal-address = Enter an address of up to 8 lines and 500 characters.
form-error-receipt-prefix = Enter up to 10 letters from A to Z or digits.
form-error-standard-rate = Enter a percentage from 0 to 100, such as 20 or 5.5.
audit-tax = Saved the tax settings
audit-billing-address = Set the address on an invoice

## Order pages

receipts-receipt = Receipt
receipts-invoice = Invoice
receipts-credit-note = Credit note
receipts-after-payment = We’ll issue this document when the order is paid.
receipts-download-receipt = Download receipt
receipts-download-invoice = Download invoice
receipts-download-all = Download receipts
invoice-request = Request an invoice
invoice-correct = Correct the billing address
invoice-kept = This address is kept for 11 years for tax purposes.
invoice-save = Save billing address
invoice-final = This address has been corrected five times and can’t be changed again.
form-billingName = Name or company
form-billingTaxId = VAT number (optional)

## Finance

receipts-journal = Receipts and VAT
receipts-issued-later = Issued on { $day }
receipts-journal-hint = These are the receipts of the ledger’s period, less credit notes, for all payment methods. The receipt for a bank transfer counts on the bank’s day. Orders paid before you saved your tax settings have no receipts.
receipts-list = { $count ->
    [one] Show the document
   *[other] Show { $count } documents
  }
receipts-number = Number
receipts-rate = VAT rate
receipts-percent = { $rate }%
receipts-net = Net
receipts-tax = VAT
receipts-gross = Gross
address-current = Current address:
address-line1 = Street and number
address-line2 = Address line 2 (optional)
address-postalCode = Postcode
address-city = Town or city
address-country = Country code, such as GB or IE
form-error-country-code = Enter the country’s two-letter code.
invoice-reissued = We’ll cancel the current receipt or invoice with a credit note and issue a new invoice.
tax-missing-taxId = Your invoices have no VAT or tax number, which the law usually requires. Please add it below.
tax-missing-exemptionNote = You sell tickets at 0% VAT, but your invoices don’t say why. Please add the reason below.
form-exemptionNote = Reason for VAT exemption
form-exemptionNote-hint = Needed for tickets at 0%. For example: Exempt under Article 132(1)(n) of the VAT Directive.
pricing-own-rate = VAT for this performance
pricing-own-rate-text = Leave the rate empty to use your usual { $rate }%. A change applies only to new receipts.
pricing-own-rate-save = Save VAT rate
form-own-rate = VAT rate (%)
form-done-own-rate = VAT rate saved
