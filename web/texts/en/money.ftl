## Ledger

money = Money
money-back = Back to Money
money-ledger = Ledger
money-zone = Days in { $zone }
amend-from = First day
money-to = Last day
amend-wrong-day = Enter a date that is not in the future.
amend-wrong-span = Choose a first day before the last, at most 200,000 lines apart.
money-way = Way of payment
money-all-ways = All
money-way-transfer = Bank transfer
money-way-cash = Cash
money-way-card = Card
money-way-sandbox = Test payments
money-way-offset = Set off
money-look = Show
money-paid = Paid
money-refunded = Refunded
money-withdrawn = Taken back
money-net = Balance
money-sums-hint = “Taken back” is disputes, and refunds made in the provider’s own pages. The reports of your shows do not include these. Provider fees are in its payout list.
money-xlsx = Ledger, Excel
money-csv = Ledger, CSV
money-what = What
money-amount = Amount
money-state = Status
money-kind-payment = Payment
money-kind-refund = Refund
money-kind-bounce = Refund came back
money-kind-outsideRefund = Refund at the provider
money-kind-dispute = Dispute
money-kind-disputeWon = Dispute won
money-kind-offset = Counted as refunded
money-state-open = Begun
money-state-pending = Pending
money-state-done = Done
money-state-failed = Failed
money-state-ended = Dropped
money-newest = These are the newest { $shown } of { $count } lines. The files have them all.
money-nothing = No money moved on these days.
money-more = { $count ->
    [one] { $count } more line is not shown.
   *[other] { $count } more lines are not shown.
}
money-owing = Open refunds and part payments
money-owes-by_hand = Yours to pay back
money-owes-failed = Refund failed
money-owes-pending = Refund pending at the provider
money-owes-asked = Refund being sent
money-owes-disputed = Disputed: do not pay
money-owes-unanswered = Refund not accepted yet
money-owes-part = Part payment
money-tools = Files and accounts
money-bank = Your bank account
money-bank-hint = Buyers who pay by transfer see it. You offer transfers under “Times and limits” of each date.
amend-bic = BIC (optional)
amend-wrong-iban = This is not an IBAN. Please check it character by character.
amend-wrong-bic = A BIC has 8 or 11 letters and digits.
money-bank-button = Save the account
amend-done-bank = The bank account is saved.
money-provider = Online payments
money-provider-is = They go through the account “{ $name }”.
money-provider-test = It is for tests, and moves no real money.
money-provider-none = You have no account at a payment provider here.
money-provider-how = The site operator can connect your own Stripe or Mollie account. They need the id of your organisation: { $id }
money-file-format = This file is empty, or in another format. Nothing was booked.
money-file-date = This table has no column for the date. Nothing was booked.
money-file-amount = This table has no column for the amount. Nothing was booked.
money-file-text = This table has no column for the reference. Nothing was booked.
money-file-currency = This table has no column for the currency. Nothing was booked.
money-file-line = Line { $line } of this file cannot be read. Nothing was booked.
money-file-long = This file has more than { $line } lines. Please export fewer days.

## A bank statement

statement = Bank statement
statement-load = Load a bank statement
statement-hint = CAMT.053, MT940 or CSV from your bank. Each transfer is booked once, so you can load the same days again.
statement-button = Book the transfers
statement-payer = From
statement-unknown = No order found
statement-doubtful = May be booked already
statement-check = To check
statement-part = Part payment
statement-toReturn = To pay back
statement-overpaid = Paid too much
statement-paid = Paid
statement-bookedBefore = Booked earlier
statement-assign = Lines without an order were not booked. If one is for tickets, type the number of its order beside it. Leave the others empty.
statement-doubtful-why = The order has a transfer that was confirmed by hand with another amount, or an equal one from another file. So this line was not booked. Type the number only if it is further money.
statement-sure = Nothing is booked yet. Please check that these are the right orders: a booking cannot be undone.
statement-next = Look up these orders
statement-number = Order number
statement-refused = It can’t be booked for this number.
statement-assign-button = Book these lines
statement-empty = This statement has no incoming money.
statement-others = { $count ->
    [one] { $count } line was skipped: money that left, or that the bank has not booked yet.
   *[other] { $count } lines were skipped: money that left, or that the bank has not booked yet.
}

## A payout list

payout = Payout list
payout-load = Check a payout list
payout-hint = The CSV file from Stripe or Mollie. We compare it with the ledger, line by line.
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

book-rows = Payments and refunds
book-transfer = Confirm a transfer
book-transfer-text = This order waits until { $when } for { $amount }, with the reference { $reference }.
book-transfer-late = This order no longer waits for its transfer with the reference { $reference }. If you book one now, the buyer gets the seats only if they are still available. Otherwise you pay it back.
book-final = A booking cannot be undone.
book-amount = Amount in { $currency }
book-day = Day, if not today
amend-note = Note (optional)
amend-receipt = Reference
amend-wrong-amount = Enter an amount above 0, such as 45 or 45.50.
amend-wrong-more = This is more than the order owes.
book-transfer-button = The money has arrived
book-owes-by_hand = No payment provider can send this. Pay it in cash, or to the account that the money came from: your bank statement shows it. Then book it here.
book-owes-failed = We try again, at least once a day. If you pay it yourself, book that here straight away, so that it isn’t paid twice.
book-owes-pending = The provider has accepted it. That can take days, such as when your balance there is too low.
book-owes-asked = We are asking the payment provider to send it.
book-owes-disputed = The buyer’s bank has taken this money back. If it keeps it, that counts as the refund. If you win the dispute, we refund it then.
book-owes-unanswered = The payment provider doesn’t answer, or turns us away. We keep asking. Please tell the site operator. After a day you can pay it yourself, once you have seen in the provider’s own pages that it wasn’t sent.
book-owes-part = It counts towards the order. If the rest doesn’t arrive in time, you pay it back.
book-own = We paid it back ourselves
book-own-button = Book the refund
book-cancel-text = Its seats go back on sale. Money that has arrived, or still does, has to go back.
book-done-transfer = The transfer is booked.
book-done-own = The refund is booked, and won’t be sent again.
book-done-cancel = The order is cancelled.
book-done-outdated = Money was booked for this order after you opened the page, so nothing more was booked. Please check the list below.
book-done-busy = Nothing was booked: the payment provider may be sending this refund right now. Please wait for its answer before you pay.

## On the pages of a sale

terms-transfers-on = Buyers can pay by transfer. Their seats are kept until you confirm the money, or their time is up.
terms-transfers-off = Buyers cannot pay by transfer. If you offer it, unpaid seats are kept for days, which does not suit a show that sells out at once.
terms-transfers-account = Enter your bank account first.
amend-days = Days to pay
amend-days-hint = From 1 to 90.
amend-until = But no later than
amend-until-hint = We stop offering it a day earlier.
amend-wrong-until = Choose a time more than a day from now, before the show starts.
terms-transfers-offer = Offer transfers
terms-transfers-save = Save these terms
terms-transfers-stop = Stop offering transfers
amend-done-transfers = Saved. Orders that already wait keep their deadline.
org-too-fast = The queue can let people in faster than they can pay.
org-too-fast-next = It lets in up to { $rate } a minute, and your payment provider takes about { $max } payments a minute for all your sales together. Let in fewer, or some buyers will have to try again.
amend-cancel-transfers = What was paid by transfer, you pay back yourself.
repay-money = See which refunds wait for you:
