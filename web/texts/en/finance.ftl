## Ledger

finance = Finance
finance-back = Finance
finance-ledger = Ledger
finance-zone = Time zone: { $zone }
form-from = From
finance-to = To
form-error-day = Enter a date that is not in the future.
form-error-span = Choose a start date before the end date, and a period with at most 200,000 transactions.
finance-way = Payment method
finance-all-ways = All methods
finance-method-transfer = Bank transfer
finance-method-cash = Cash
finance-method-card = Card
finance-method-sandbox = Test payment
finance-method-offset = Offset
finance-method-terminal = Card terminal
finance-method-invoice = Invoice
finance-method-complimentary = Complimentary
finance-method-free = Free
finance-method-none = No payment
finance-look = Apply filters
finance-paid = Received
finance-refunded = Refunded
finance-recorded-late = Recorded on { $day }, so not in the cash-up
finance-recorded-on = Recorded on { $day }
finance-withdrawn = Chargebacks
finance-net = Net
finance-sums-hint = Chargebacks also include refunds made directly with your payment provider. Amounts are before provider fees.
finance-export-headings = In the exports, these sums are headed Paid, Refunded, Taken back and Balance.
finance-written-off = { $amount } was written off. A write-off moves no money, so it is in none of these sums.
finance-xlsx = Export Excel
finance-csv = Export CSV
finance-what = Transaction
finance-transactions = Transactions
finance-amount = Amount
finance-state = Status
finance-kind-payment = Payment
finance-kind-reversal = Reversal
finance-kind-refund = Refund
finance-kind-bounce = Refund reversed
finance-kind-outsideRefund = External refund
finance-kind-dispute = Chargeback
finance-kind-disputeWon = Chargeback reversed
finance-kind-writeOff = Write-off
finance-kind-shortfall = Shortfall closed
finance-method-write-off = Write-off
finance-kind-offset = Offset against a refund
finance-state-open = Started
finance-state-pending = Pending
finance-state-done = Completed
finance-state-failed = Failed
finance-state-ended = Abandoned
finance-state-reversed = Reversed
finance-newest = Showing the latest { $shown } of { $count } transactions. Export the ledger to see them all.
finance-nothing = No transactions in this period.
finance-more = { $count ->
    [one] { $count } more row is not shown.
   *[other] { $count } more rows are not shown.
}
finance-refunds-paused = Refunds are paused because the system was restored from a backup. We’ll send them once your system administrator resumes them. Please don’t pay them manually.
finance-unmatched = Unmatched payments
finance-unmatched-text = Your payment provider took these payments, but their records were lost when the system was restored from a backup. The customers have no valid tickets. Refund each payment in your provider’s dashboard and let the customer know.
finance-unmatched-resolve = Mark as resolved
finance-owing = Outstanding refunds and part payments
finance-total-refund_due = Total refunds due
finance-total-unallocated = Total unallocated payments
finance-owes-by_hand = Manual refund due
finance-owes-failed = Refund failed
finance-owes-pending = Refund pending
finance-owes-asked = Refund in progress
finance-owes-disputed = Disputed: do not refund
finance-owes-unanswered = Refund delayed
finance-owes-part = Part payment
finance-tools = Imports and accounts
finance-bank = Bank account
finance-bank-hint = Shown to customers who pay by bank transfer. Enable bank transfers in each performance’s settings.
form-bic = BIC (optional)
form-error-iban = Enter a valid IBAN.
form-error-bic = Enter a BIC with 8 or 11 characters.
finance-bank-button = Save bank account
form-done-bank = We’ve saved your bank account.
finance-accounting = Time zone and currency
finance-accounting-hint = Orders, the ledger and the audit log use this time zone. Each performance has its own time zone and currency.
form-currency = Currency
form-error-choice = Choose an option from the list.
finance-default-timeZone = Same as your first venue
finance-default-currency = Same as your first event
finance-accounting-button = Save settings
form-done-accounting = We’ve saved your settings.
finance-provider = Online payments
finance-provider-is = Connected to the account “{ $name }”.
finance-provider-test = Test mode: no real money is charged.
finance-provider-none = No payment provider is connected.
finance-provider-how = To connect your own Stripe or Mollie account, give your system administrator this organisation ID: { $id }
finance-file-format = This file is empty or in an unsupported format. Nothing was imported.
finance-file-date = This file has no date column. Nothing was imported.
finance-file-amount = This file has no amount column. Nothing was imported.
finance-file-text = This file has no reference column. Nothing was imported.
finance-file-currency = This file has no currency column. Nothing was imported.
finance-file-id = This file has no column with the transactions’ ids. Nothing was imported.
finance-file-line = We couldn’t read line { $line } of this file. Nothing was imported.
finance-file-quote = A quotation mark in line { $line } isn’t closed in that line, and swallows the lines below it. Remove it, or add the closing one. Nothing was imported.
finance-file-truncated = This file is incomplete: it ends in line { $line }, in the middle of a statement. Please download it again. Nothing was imported.
finance-file-xml = Line { $line } of this file isn’t valid XML. Please download it again. Nothing was imported.
finance-file-entry-amount = The entry in line { $line } has no valid amount. Nothing was imported.
finance-file-entry-currency = The entry in line { $line } has no valid currency. Nothing was imported.
finance-file-entry-date = The entry in line { $line } has no valid date. Nothing was imported.
finance-file-entry-sign = The entry in line { $line } has no valid debit or credit indicator. Nothing was imported.
finance-file-entry-status = The entry in line { $line } has no valid status. Nothing was imported.
finance-file-archive = This ZIP file is damaged or encrypted. Download it again, or unpack it and upload its files. Nothing was imported.
finance-file-no-statement = This ZIP file has no CAMT or MT940 file. Unpack it, and upload each CSV file on its own. Nothing was imported.
finance-file-payment-export = This file is an export of payments. Please upload the payout or settlement report instead. Nothing was imported.
finance-file-net = The net amount in line { $line } isn’t the gross amount less the fee. Please export the report again with all its columns. Nothing was imported.
finance-file-long = This file has more than { $line } lines. Please export a shorter period.

## A bank statement

statement = Bank statement
statement-load = Import bank statement
statement-balance-mismatch = The payments in this file don’t add up to its closing balance. It may be incomplete or edited, so compare it with your bank account.
statement-hint = CSV, CAMT.053 or MT940, also as a ZIP. Transfers that you’ve already imported are skipped.
statement-button = Preview import
statement-payer = Payer
statement-unknown = Unmatched
statement-doubtful = Needs review
statement-check = To confirm
statement-part = Part payment
statement-toReturn = Manual refund due
statement-overpaid = Overpaid
statement-paid = Paid
statement-bookedBefore = Already recorded
statement-assign = Transfers that are unmatched or need review haven’t been recorded. Enter an order number to match one, or several numbers to split it.
statement-sure = Nothing has been recorded yet. Check the orders and amounts, then confirm.
statement-next = Find orders
statement-number = Order number
statement-refused = We couldn’t match this transfer. Check the order number, amount and currency. Somebody may also have matched, returned or dismissed it already.
statement-assign-button = Confirm matches
statement-preview = This is a preview. No payments will be recorded until you confirm.
statement-book = { $count ->
    [0] Match manually
    [one] Import { $count } transfer
   *[other] Import { $count } transfers
}
statement-booked = { $count ->
    [one] We’ve recorded { $count } transfer.
   *[other] We’ve recorded { $count } transfers.
}
statement-mapping = Columns and formats
statement-sample = First rows of the file
statement-cell = Line { $line }, column { $column }:
statement-ask-columns = We can’t tell which columns have the date, the amount and the reference. Please choose them below.
statement-ask-line = Line { $line } has too many or too few cells, or both a credit and a debit. Please check the file and the columns below.
statement-ask-date = We expected a date such as 31/12/2026. Please choose the date column and format below. Day numbers from a spreadsheet must be saved as dates.
statement-ask-amount = We expected an amount such as 1,234.50, in the line’s currency. Please choose the amount column and format below.
statement-ask-sign = We can’t tell whether this is money in or money out. Please choose the debit/credit column below and enter its values for money in. If the file has no such column, choose “None”.
statement-ask-currency = We can’t tell the currency of the amount. Please choose the currency column below. If it has no codes such as EUR, choose “None” and enter the currency.
statement-dateColumn = Date
statement-amountColumn = Amount or money in
statement-debitColumn = Money out
statement-textColumn = Reference
statement-payerColumn = Payer
statement-ibanColumn = Payer’s IBAN
statement-currencyColumn = Currency
statement-signColumn = Debit/credit column
statement-creditValues = Values for money in (comma-separated)
statement-dateFormat = Date format
statement-decimalSeparator = Amount format
statement-currency = Default currency
statement-detect = Automatic
statement-no-column = None
statement-no-sign = None (debits are negative)
statement-update = Update preview
statement-remembered = We’ll remember these settings for files with the same columns.
statement-why-currency = The file has no currency, and the order isn’t in your default currency. Set the currency under “Columns and formats” in the preview.
statement-why-date = The date is ambiguous, before the order or in the future. Check the date format, or correct the date when you confirm the match.
statement-why-split = The amount doesn’t match the total due on these orders.
statement-why-batch = This is a batch total, and the file doesn’t list its individual payments.
statement-why-duplicate = Possible duplicate. Match this transfer only if it is an additional payment.
statement-why-reversed = A later debit seems to take this transfer back. Check your account before you match or return it.
statement-why-undone = This transfer was recorded earlier and then reversed.
statement-debits = Debits and reversals linked to orders
statement-debit-reversible = Possible reversal
statement-debit-refund = Manual refund
statement-debit-unmatched = Nothing to reverse
statement-reverse = Reverse
statement-reverse-text = Reversing a transfer adds a reversal to the ledger. If that leaves the order unpaid, its tickets will no longer be valid.
statement-reverse-button = Reverse selected transfers
statement-undo = Undo import
statement-undo-button = { $count ->
    [one] Reverse { $count } transfer
   *[other] Reverse { $count } transfers
}
statement-reversed = { $count ->
    [one] We’ve reversed { $count } transfer.
   *[other] We’ve reversed { $count } transfers.
}
statement-not-reversed = We couldn’t reverse the transfers for these orders. They may already have been refunded:
statement-paid-from = Paid from:
statement-empty = This statement has no incoming payments.
statement-excess = This is { $amount } more than the order awaits. We’ll tell the customer that you’ll refund it. To keep it unmatched, lower the amount.
statement-rest = { $amount } of this transfer of { $whole } hasn’t been matched yet.
statement-why-manual = This order already has a transfer of this amount that was recorded by hand. Confirm only if this is an additional payment. Otherwise, dismiss it under “Unmatched credits”.
statement-why-currency-listed = The file had no currency, and the order isn’t in your default currency. Dismiss this credit, and import the file again with the right currency.
statement-rest-left = { $amount } is still unmatched.
statement-returned = Returned
statement-dismissed = Dismissed
statement-recalled = Recalled by the bank
statement-kept = Any money that you don’t match stays listed under Finance.
statement-undo-lines = The credits that this import added to your unmatched credits will be removed, unless you’ve worked on them since.
statement-undone = We’ve removed this import’s unmatched credits. To list them again, import the file again.

## Unmatched credits

credits = Unmatched credits
credits-closed = Returned and dismissed credits
credits-show = Show unmatched credits
credits-all = Show all { $count } credits
credits-next = Next page
credits-text = { $count ->
    [one] { $count } credit from your bank statements isn’t fully matched to an order.
   *[other] { $count } credits from your bank statements aren’t fully matched to an order.
} Enter an order number to match one, or several numbers to split it.
credits-empty = There are no credits in this list.
credits-erased = Payer erased
credits-no-payer = Unknown payer
credits-actions-open = Select credits that you’ve paid back through your bank, or that you want to dismiss. Both delete the payer and text. Erasing deletes only those, and keeps the amount listed.
credits-actions-closed = Reopen a credit to match it after all. A deleted credit is listed again if you import its statement again.
credits-return = Mark as returned
credits-dismiss = Dismiss
credits-erase = Erase payer and text
credits-reopen = Reopen
credits-delete = Delete
credits-done-return = We’ve marked the selected credits as returned.
credits-done-dismiss = We’ve dismissed the selected credits.
credits-done-erase = We’ve erased the payer and text of the selected credits.
credits-done-reopen = We’ve reopened the selected credits.
credits-done-delete = We’ve deleted the selected credits.
credits-problem-none = Please select at least one credit.
credits-problem-no-order = Please enter an order number beside the credit that you want to match.
credits-problem-changed = Nothing was saved, because somebody has changed one of the selected credits. Please check the list and try again.

## The lines of a statement or payout report

file-total-lines = { $count ->
    [one] The file has { $count } line.
   *[other] The file has { $count } lines.
}
file-total-entries = { $count ->
    [one] The file has { $count } entry.
   *[other] The file has { $count } entries.
}
file-skipped-files = { $count ->
    [one] We didn’t read { $count } file in this ZIP.
   *[other] We didn’t read { $count } files in this ZIP.
}
file-skipped-csv = Upload this CSV file on its own.
file-skipped-unsupported = This isn’t a CAMT or MT940 file.
file-skipped-lines = { $count ->
    [one] We skipped { $count } line that names an order or may be a payment.
   *[other] We skipped { $count } lines that name an order or may be payments.
}
file-skipped-text = Skipped lines aren’t recorded. If money is missing, correct the file, or export it again once the bank has booked the payment.
file-line = Line
file-line-number = Line { $line }
file-reason = Reason
file-line-incoming = Incoming payment
file-line-outgoing = Outgoing payment
file-line-reversal = Reversal
file-line-transaction = Transaction
file-line-pending = Pending
file-line-notBooked = Failed, cancelled or not booked
file-line-unclearStatus = Unclear status
file-line-noAmount = No amount
file-line-noDate = No date
file-line-textOnly = Text without a date or amount
file-line-batchRest = Unexplained rest of a batch
file-line-repeated = Already read from another file
file-line-summary = Balance or total
file-line-header = Header or above it
file-line-continuation = Continues the line above
file-line-blank = Empty

## A payout list

payout = Payout reconciliation
payout-load = Reconcile payouts
payout-hint = Compare a Stripe payout report or Mollie settlement report (CSV) with your ledger.
payout-button = Compare report
payout-differences = { $count ->
    [0] The report matches the ledger.
    [one] { $count } transaction needs review.
   *[other] { $count } transactions need review.
}
payout-unchanged = This comparison doesn’t change the ledger.
payout-no-fees = This report has no column for fees or net amounts, so the fees of its payments aren’t deducted below. Export it again with all its columns.
payout-gross = Gross
payout-fees = Fees
payout-net = Net
payout-theirs = Provider
payout-line = line { $line }
payout-same = Matched
payout-differs = Amount differs
payout-unknown = Not in the ledger
payout-missing = Not in the report
payout-account = Fee or payout

## An order's payments and refunds

ledger-rows = Payments and refunds
ledger-transfer = Record a bank transfer
ledger-transfer-text = { $amount } due by { $when }
ledger-transfer-late = This order is no longer awaiting its transfer (reference { $reference }). If you record a payment now, the customer will get the seats only if they are still available. Otherwise you’ll need to refund it.
ledger-deadline = Extend deadline
ledger-deadline-text = The seats will be held until the end of this day, or until the performance starts. We’ll email the customer the new deadline.
ledger-deadline-button = Save deadline
form-payBy = New payment deadline
form-error-deadline = Choose a date between the current deadline and the performance.
ledger-done-deadline = We’ve extended the payment deadline.
ledger-amount = Amount ({ $currency })
ledger-day = Date (if not today)
form-note = Note (optional)
form-receipt = Reference (optional)
form-error-amount = Enter an amount above 0, such as 45 or 45.50.
form-error-more = This is more than the refund due.
ledger-transfer-button = Record payment
ledger-owes-by_hand = This refund can’t be sent automatically. Pay it in cash or to the account that the payment came from, then record it here.
ledger-owes-counter = The customer paid at the box office. Pay the refund out there, then record it here. It will appear in the cash-up.
ledger-owes-failed = We’ll retry for about a day, after which you’ll need to refund it manually. If you do so sooner, record it here straight away so that it isn’t paid twice.
ledger-owes-pending = Your payment provider has accepted the refund. It can take a few days, for example if your balance there is too low.
ledger-owes-asked = We’re sending the refund to your payment provider.
ledger-owes-disputed = This payment has a chargeback or a pending external refund. If the customer keeps that money, it counts as the refund. Otherwise the refund will be due again.
ledger-owes-unanswered = Your payment provider isn’t accepting our requests. We’ll keep trying, but please tell your system administrator. After a day you can refund manually, once you’ve checked in the provider’s dashboard that nothing was sent.
ledger-owes-part = This payment counts towards the order. If the rest doesn’t arrive in time, you’ll need to refund it.
ledger-own = Record manual refund
ledger-payout-cash = To refund { $owed } in cash, hand over { $amount }.
ledger-own-button = Record refund
ledger-cancel = Cancel order
ledger-cancel-button = Confirm cancellation
ledger-cancel-text = The seats will go back on sale. Any payment for this order will need to be refunded.
ledger-done-transfer = We’ve recorded the payment.
ledger-done-own = We’ve recorded the refund.
ledger-owes-undelivered = The refund through your payment provider failed or was cancelled, and we won’t retry it. Ask the customer for their bank details, pay the refund manually and record it here.
ledger-failure-reason = Reason given by the provider:
ledger-also-owed = Also due: { $amount }
ledger-refund-currency = Currency
ledger-paying = A payment of { $amount } is in progress
ledger-paying-text = The customer may already have paid. Check with your payment provider before you take another payment.
ledger-paying-other = Take another payment
ledger-owes-mixed = The customer paid in more than one way. Pay the refund, then record how you paid it. If you split it, record each part separately.
ledger-owes-transfer = We tell the customer to expect a bank transfer.
ledger-sync-text = Is a payment, refund or chargeback missing?
ledger-sync-button = Sync with provider
ledger-reverse = Reverse a transaction
ledger-reverse-text = We’ll add a reversal to the ledger. If that leaves the order unpaid, it keeps its seats, but its tickets are invalid until it’s paid. We’ll email the customer. A reversed refund will be due again.
ledger-reverse-entry = Transaction
ledger-reverse-reason = Reason
ledger-reverse-button = Reverse transaction
ledger-done-sync = The order now matches the payment provider’s records.
ledger-done-reverse = We’ve reversed the transaction.
ledger-done-paid_back = Nothing was reversed, because part of this payment has been refunded. Reverse that refund first, or confirm that the bank has recalled the transfer.
ledger-done-cancel = We’ve cancelled the order.
ledger-done-outdated = Your entry wasn’t saved, because another transaction has been recorded since you opened this order. Please check the payments below.
ledger-done-busy = Nothing was recorded, because your payment provider may be sending this refund right now. Please wait for the result before you pay.

## On the pages of a sale

terms-transfers-on = Customers can pay by bank transfer. Their seats are held until you record the payment or the deadline passes.
terms-transfers-off = Bank transfers are disabled. They hold unpaid seats for days, so avoid them for events that sell out quickly.
terms-transfers-account = Add your bank account first.
form-days = Days to pay
form-days-hint = 1 to 90 days. Deadlines fall at the end of a working day.
form-until = Final payment date
form-until-hint = All transfers are due by the end of the working day before this date. We’ll stop offering bank transfer one day before that.
form-error-until = Choose a time more than a day from now and before the performance starts.
terms-transfers-offer = Enable bank transfers
terms-transfers-save = Save deadlines
terms-transfers-stop = Disable bank transfers
form-done-transfers = We’ve saved your changes. Deadlines of pending orders haven’t changed.
org-messages-late = “Your turn” messages can’t keep up.
org-messages-late-next = Those that would arrive too late aren’t sent, so people who closed the page may miss their turn. Lower the admission rate, or ask your operator to raise the sending limit.
bulk-refund-money = They are listed under
form-counterLimit = Box office limit per order
form-counterLimit-hint = The most that box office staff can pay out, waive or give away, as a whole amount. Leave empty for four times the highest ticket price.
form-reductionLimit = Limit on reductions per order
form-reductionLimit-hint = The most that box office staff can take off an order with ticket types and promo codes, as a whole amount. Tiers don’t count. Leave empty for no limit.
refund-sending = Sent to { $email }, not yet accepted:
refund-used = { $count } checked in
refund-transferred = { $count } sent to someone else
refund-occupied = These tickets will no longer be valid. Seats of guests who are inside will be blocked, and the others will go back on sale.
cancel-payouts = You’ll need to pay these refunds yourself
cancel-unreachable = { $count ->
    [one] This order has no email address, so we can’t tell the customer
   *[other] { $count } orders have no email address, so we can’t tell these customers
}
ledger-written-off = { $amount } was written off.
ledger-outstanding = The customer owes { $amount }
ledger-shortfall = This includes a shortfall of { $amount }, which was paid back before the bank recalled the transfer.
ledger-paid-cash = Take { $amount } in cash
ledger-paid-terminal = Take { $amount } by card terminal
ledger-write-off = Write off the shortfall
ledger-write-off-button = Write off { $amount }
ledger-recalled = The bank has recalled this transfer
ledger-recalled-hint = A recall counts today, and the customer will owe anything that you’ve already paid back. Otherwise a transfer is corrected on its own day.
ledger-done-paid = Payment recorded
ledger-done-write-off = Shortfall written off
ledger-done-needs-manager = Nothing was recorded. Ask a manager to pay this refund out.
finance-shortfalls = Owed to you after recalled transfers
cash-up-rounded = Cash after rounding
cash-up-kind-payment = Payment of an order
