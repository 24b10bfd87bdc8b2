## Ledger

finance = Money
finance-back = Back to Money
finance-ledger = Ledger
finance-zone = Days in { $zone }
form-from = First day
finance-to = Last day
form-error-day = Enter a date that is not in the future.
form-error-span = Choose a first day before the last, at most 200,000 lines apart.
finance-way = Way of payment
finance-all-ways = All
finance-method-transfer = Bank transfer
finance-method-cash = Cash
finance-method-card = Card
finance-method-sandbox = Test payments
finance-method-offset = Set off
finance-look = Show
finance-paid = Paid
finance-refunded = Refunded
finance-withdrawn = Taken back
finance-net = Balance
finance-sums-hint = “Taken back” is disputes, and refunds made in the provider’s own pages. The reports of your shows do not include these. Provider fees are in its payout list.
finance-xlsx = Ledger, Excel
finance-csv = Ledger, CSV
finance-what = What
finance-amount = Amount
finance-state = Status
finance-kind-payment = Payment
finance-kind-reversal = Counter-entry
finance-kind-refund = Refund
finance-kind-bounce = Refund came back
finance-kind-outsideRefund = Refund at the provider
finance-kind-dispute = Dispute
finance-kind-disputeWon = Dispute won
finance-kind-offset = Counted as refunded
finance-state-open = Begun
finance-state-pending = Pending
finance-state-done = Done
finance-state-failed = Failed
finance-state-ended = Dropped
finance-state-reversed = Reversed
finance-newest = These are the newest { $shown } of { $count } lines. The files have them all.
finance-nothing = No money moved on these days.
finance-more = { $count ->
    [one] { $count } more line is not shown.
   *[other] { $count } more lines are not shown.
}
finance-refunds-paused = Refunds are paused because the system was restored from a backup. They are sent once your operator resumes them. Please do not pay them yourself.
finance-unmatched = Unmatched payments
finance-unmatched-text = Your payment provider took these payments, but their records were lost when the system was restored from a backup. The buyers have no valid tickets for them. Find each payment in your provider’s dashboard, refund it there, and tell the buyer.
finance-unmatched-resolve = Mark as resolved
finance-owing = Open refunds and part payments
finance-total-refund_due = Refunds due in total:
finance-total-unallocated = Unallocated part payments in total:
finance-owes-by_hand = Yours to pay back
finance-owes-failed = Refund failed
finance-owes-pending = Refund pending at the provider
finance-owes-asked = Refund being sent
finance-owes-disputed = Disputed: do not pay
finance-owes-unanswered = Refund not accepted yet
finance-owes-part = Part payment
finance-tools = Files and accounts
finance-bank = Your bank account
finance-bank-hint = Buyers who pay by transfer see it. You offer transfers under “Times and limits” of each date.
form-bic = BIC (optional)
form-error-iban = This is not an IBAN. Please check it character by character.
form-error-bic = A BIC has 8 or 11 letters and digits.
finance-bank-button = Save the account
form-done-bank = The bank account is saved.
finance-accounting = Time zone and currency
finance-accounting-hint = The ledger’s days follow this time zone. Each show keeps its own time zone and currency.
form-currency = Currency
form-error-choice = Choose an entry from the list.
finance-default-timeZone = Same as your first venue
finance-default-currency = Same as your first show
finance-accounting-button = Save settings
form-done-accounting = The settings are saved.
finance-provider = Online payments
finance-provider-is = They go through the account “{ $name }”.
finance-provider-test = It is for tests, and moves no real money.
finance-provider-none = You have no account at a payment provider here.
finance-provider-how = The site operator can connect your own Stripe or Mollie account. They need the id of your organisation: { $id }
finance-file-format = This file is empty, or in another format. Nothing was booked.
finance-file-date = This table has no column for the date. Nothing was booked.
finance-file-amount = This table has no column for the amount. Nothing was booked.
finance-file-text = This table has no column for the reference. Nothing was booked.
finance-file-currency = This table has no column for the currency. Nothing was booked.
finance-file-line = Line { $line } of this file cannot be read. Nothing was booked.
finance-file-long = This file has more than { $line } lines. Please export fewer days.

## A bank statement

statement = Bank statement
statement-load = Load a bank statement
statement-hint = CAMT.053, MT940, a ZIP of these, or CSV. You see a preview first. Each transfer is booked once, so you can load the same days again.
statement-button = Preview
statement-payer = From
statement-unknown = No order found
statement-doubtful = Needs review
statement-check = To check
statement-part = Part payment
statement-toReturn = To pay back
statement-overpaid = Paid too much
statement-paid = Paid
statement-bookedBefore = Booked earlier
statement-assign = Lines without an order or in need of review were not booked. To book one, type its order number beside it. Type several numbers to split it.
statement-sure = Nothing is booked yet. Please check the orders and amounts.
statement-next = Look up these orders
statement-number = Order number
statement-refused = It can’t be booked for this order. Check the number, amount and currency.
statement-assign-button = Book these lines
statement-preview = This is a preview. Nothing is booked until you confirm.
statement-book = { $count ->
    [0] Continue without booking
    [one] Book { $count } transfer
   *[other] Book { $count } transfers
}
statement-booked = { $count ->
    [one] { $count } transfer was booked.
   *[other] { $count } transfers were booked.
}
statement-mapping = Columns and formats
statement-sample = The first rows of the file
statement-cell = Line { $line }, column { $column }:
statement-ask-columns = We can’t tell which columns have the date, the amount and the reference. Please choose them below.
statement-ask-line = Line { $line } has too many or too few cells, or both a credit and a debit. Please check the file and the columns below.
statement-ask-date = We expected a date such as 31/12/2026. Please choose the date column and format below. Day numbers from a spreadsheet must be saved as dates.
statement-ask-amount = We expected an amount such as 1,234.50, in the line’s currency. Please choose the amount column and format below.
statement-ask-sign = We can’t tell whether this is money in or money out. Please choose the debit/credit column below, and enter its values for money in. If the file has no such column, say so.
statement-ask-currency = We can’t tell the currency of the amount. Please choose the currency column below. If it has no codes such as EUR, choose “None” and enter the currency.
statement-dateColumn = Date
statement-amountColumn = Amount, or money in
statement-debitColumn = Money out
statement-textColumn = Reference
statement-payerColumn = Payer
statement-ibanColumn = Payer’s IBAN
statement-currencyColumn = Currency
statement-signColumn = Debit/credit column
statement-creditValues = Its values for money in, separated by commas
statement-dateFormat = Date format
statement-decimalSeparator = Amount format
statement-currency = Currency if the file has none
statement-detect = Automatic
statement-no-column = None
statement-no-sign = None: debits have a minus
statement-update = Update preview
statement-remembered = When you confirm, we save these choices for files with the same columns.
statement-why-currency = The file names no currency, and the order is in another one. Enter the file’s currency under “Columns and formats” in the preview.
statement-why-date = The date has two readings, is before the order, or is in the future. Check the date format.
statement-why-split = The amount is not the sum that these orders are waiting for.
statement-why-batch = This is the total of several payments, and the file does not say how it divides.
statement-why-duplicate = The order has a transfer that may be the same one. Book this line only if it is further money.
statement-why-reversed = A debit in this file takes this money back.
statement-why-undone = An earlier booking of this line was reversed.
statement-debits = Debits and reversals that name an order
statement-debit-reversible = May cancel a transfer
statement-debit-refund = Your refund
statement-debit-unmatched = Nothing to reverse
statement-reverse = Reverse
statement-reverse-text = Reversing a transfer adds a counter-entry to the ledger. If the order is then unpaid, its tickets are no longer valid.
statement-reverse-button = Reverse the selected transfers
statement-undo = Undo this import
statement-undo-button = { $count ->
    [one] Reverse { $count } transfer
   *[other] Reverse { $count } transfers
}
statement-reversed = { $count ->
    [one] { $count } transfer was reversed.
   *[other] { $count } transfers were reversed.
}
statement-not-reversed = The transfers of these orders could not be reversed, for example because the money was already refunded:
statement-paid-from = Paid from:
statement-empty = This statement has no incoming money.
statement-others = { $count ->
    [one] { $count } line was skipped: money that left, or that the bank has not booked yet.
   *[other] { $count } lines were skipped: money that left, or that the bank has not booked yet.
}

## A payout list

payout = Payout list
payout-load = Check a payout list
payout-hint = The payout or settlement CSV from Stripe or Mollie, not the export of payments. We compare it with the ledger, line by line.
payout-button = Compare
payout-differences = { $count ->
    [0] The list agrees with the ledger.
    [one] { $count } line needs a look.
   *[other] { $count } lines need a look.
}
payout-unchanged = Comparing changes nothing in the ledger.
payout-gross = Before fees
payout-fees = Fees
payout-net = After fees
payout-theirs = Provider
payout-line = line { $line }
payout-same = Agrees
payout-differs = Other amount
payout-unknown = Not in the ledger
payout-missing = Not in the list
payout-account = Fee or payout

## An order's payments and refunds

ledger-rows = Payments and refunds
ledger-transfer = Confirm a transfer
ledger-transfer-text = This order waits until { $when } for { $amount }, with the reference { $reference }.
ledger-transfer-late = This order no longer waits for its transfer with the reference { $reference }. If you book one now, the buyer gets the seats only if they are still available. Otherwise you pay it back.
ledger-amount = Amount in { $currency }
ledger-day = Day, if not today
form-note = Note (optional)
form-receipt = Reference
form-error-amount = Enter an amount above 0, such as 45 or 45.50.
form-error-more = This is more than the order owes.
ledger-transfer-button = The money has arrived
ledger-owes-by_hand = No payment provider can send this. Pay it in cash, or to the account that the money came from: your bank statement shows it. Then book it here.
ledger-owes-failed = We try again for about a day, and then leave it to you. If you pay it yourself, record that here straight away, so that it isn’t paid twice.
ledger-owes-pending = The provider has accepted it. That can take days, such as when your balance there is too low.
ledger-owes-asked = We are asking the payment provider to send it.
ledger-owes-disputed = The buyer’s bank has taken this money back, or a refund from the provider’s dashboard is pending. If the buyer keeps the money, that counts as the refund. Otherwise it is due again.
ledger-owes-unanswered = The payment provider doesn’t answer, or turns us away. We keep asking. Please tell the site operator. After a day you can pay it yourself, once you have seen in the provider’s own pages that it wasn’t sent.
ledger-owes-part = It counts towards the order. If the rest doesn’t arrive in time, you pay it back.
ledger-own = We paid it back ourselves
ledger-own-button = Book the refund
ledger-cancel-text = Its seats go back on sale. Money that has arrived, or still does, has to go back.
ledger-done-transfer = The transfer is booked.
ledger-done-own = The refund is booked, and won’t be sent again.
ledger-owes-undelivered = The refund through the payment provider failed or was cancelled, and we won’t send it again. Ask the buyer for their bank details, pay it yourself, and record that here.
ledger-failure-reason = The provider’s reason:
ledger-also-owed = Also owed: { $amount }
ledger-refund-currency = Currency
ledger-sync-text = Is a refund or dispute from the provider’s dashboard missing here?
ledger-sync-button = Re-sync with the provider
ledger-reverse = Reverse an entry
ledger-reverse-text = The ledger keeps the entry and adds a counter-entry. If the order is then no longer paid, its tickets become invalid and we email the buyer. A reversed refund is yours to pay again.
ledger-reverse-entry = Entry
ledger-reverse-reason = Reason
ledger-reverse-button = Reverse entry
ledger-done-sync = The order now matches the payment provider’s records.
ledger-done-reverse = The entry is reversed.
ledger-done-paid_back = Nothing was reversed, because some of this money has been refunded. Reverse that refund first.
ledger-done-cancel = The order is cancelled.
ledger-done-outdated = Money was booked for this order after you opened the page, so nothing more was booked. Please check the list below.
ledger-done-busy = Nothing was booked: the payment provider may be sending this refund right now. Please wait for its answer before you pay.

## On the pages of a sale

terms-transfers-on = Buyers can pay by transfer. Their seats are kept until you confirm the money, or their time is up.
terms-transfers-off = Buyers cannot pay by transfer. If you offer it, unpaid seats are kept for days, which does not suit a show that sells out at once.
terms-transfers-account = Enter your bank account first.
form-days = Days to pay
form-days-hint = From 1 to 90. The deadline is the end of a working day.
form-until = But no later than
form-until-hint = The last deadline is the end of the working day before. We stop offering transfers a day earlier.
form-error-until = Choose a time more than a day from now, before the show starts.
terms-transfers-offer = Offer transfers
terms-transfers-save = Save these terms
terms-transfers-stop = Stop offering transfers
form-done-transfers = Saved. Orders that already wait keep their deadline.
org-too-fast = The queue can let people in faster than they can pay.
org-too-fast-next = It lets in up to { $rate } a minute, and your payment provider takes about { $max } payments a minute for all your sales together. Let in fewer, or some buyers will have to try again.
form-cancel-transfers = What was paid by transfer, you pay back yourself.
bulk-refund-money = See which refunds wait for you:
