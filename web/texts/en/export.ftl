### File names, column headers and fixed cell values of CSV and XLSX exports. Programs read these, so a released text never
### changes, and a new column goes last. Pages must not use these keys.

## Sales

export-sales-file = Sales
export-sales-day = Day
export-sales-allocation = Allocation
export-sales-price-band = Price band
export-sales-seats = Seats
export-sales-gross = Gross sales
export-sales-refunded = Refunded
export-sales-currency = Currency
export-sales-net = Net sales
export-sales-order = Order
export-sales-kind = Type
export-sales-refund-due = Refund due
export-sales-chargebacks = Chargebacks
export-sales-recorded-on = Recorded on
export-sales-kind-reversal = Reversal
export-sales-kind-shortfall = Shortfall
export-sales-kind-dispute = Dispute
export-sales-kind-outside-refund = Refund at the provider
export-sales-written-off = Written off
export-sales-kind-write-off = Write-off
export-sales-unallocated = Unallocated
export-sales-order-number = Order number
export-sales-general-sale = General sale
export-sales-no-allocation = No allocation
export-sales-kind-sale = Sale
export-sales-kind-payment = Payment without tickets
export-sales-kind-exchange = Exchange
export-sales-kind-refund = Refund
export-sales-kind-refund-pending = Refund pending

## Orders

export-orders-file = Orders
export-orders-number = Order number
export-orders-day = Date
export-orders-time = Time
export-orders-status = Status
export-orders-name = Name
export-orders-email = Email
export-orders-event = Event
export-orders-performance = Performance
export-orders-seats = Seats
export-orders-total = Total
export-orders-received = Received
export-orders-refunded = Refunded
export-orders-currency = Currency
export-orders-id = Order id
export-orders-status-awaiting-payment = Awaiting payment
export-orders-status-paid = Paid
export-orders-status-partially-refunded = Partially refunded
export-orders-status-refund-pending = Refund pending
export-orders-status-refunded = Refunded
export-orders-status-cancelled = Cancelled
export-orders-status-expired = Expired

## Cash-up

export-cash-up-file = Cash-up
export-cash-up-day = Day
export-cash-up-time = Time
export-cash-up-clerk = Clerk
export-cash-up-kind = Type
export-cash-up-method = Payment method
export-cash-up-tickets = Tickets
export-cash-up-amount = Amount
export-cash-up-currency = Currency
export-cash-up-order = Order number
export-cash-up-order-id = Order id
export-cash-up-show = Performance
export-cash-up-kind-sale = Sale
export-cash-up-kind-void = Void
export-cash-up-kind-exchange = Exchange
export-cash-up-kind-refund = Refund
export-cash-up-kind-reversal = Payout reversed
export-cash-up-method-cash = Cash
export-cash-up-method-terminal = Card terminal
export-cash-up-method-invoice = Invoice
export-cash-up-method-complimentary = Complimentary
export-cash-up-method-none = No payment

## Audit log

export-audit-day = Day
export-audit-time = Time
export-audit-zone = Time zone
export-audit-user = User
export-audit-action = Action
export-audit-description = Description
export-audit-subjects = Applies to
export-audit-changes = Changes
export-audit-remark = Remark

## Guest list

export-guests-file = Guest list
export-guests-name = Name
export-guests-email = Email
export-guests-seats = Seats
export-guests-people = People
export-guests-order = Order
export-guests-last-name = Last name
export-guests-wheelchair-spaces = Wheelchair spaces
export-guests-order-number = Order number
export-guests-sent = Tickets sent to others
export-guests-sent-seats = Seats sent to others

## Figures

export-figures-file = Figures
export-figures-show = Show
export-figures-day = Day
export-figures-time = Time
export-figures-queued = Joined the queue
export-figures-called = Got their turn
export-figures-entered = Started booking
export-figures-chose = Chose seats
export-figures-ordered = Placed an order
export-figures-paid = Paid
export-figures-lost-queued = Left the queue
export-figures-lost-called = Missed their turn
export-figures-lost-entered = Left while choosing
export-figures-lost-chose = Abandoned their basket
export-figures-lost-ordered = Did not complete payment
export-figures-in-progress = Still waiting or booking
export-figures-paid-without-queue = Paid without queueing
export-figures-seats-on-sale = Seats on sale
export-figures-seats-sold = Seats sold
export-figures-sold-within-0 = Sold in the first 10 minutes
export-figures-sold-within-1 = Sold in the first hour
export-figures-sold-within-2 = Sold in the first 24 hours
export-figures-minutes-until-25 = Time to sell a quarter (minutes)
export-figures-minutes-until-50 = Time to sell half (minutes)
export-figures-minutes-until-90 = Time to sell 90% (minutes)
export-figures-minutes-until-100 = Time to sell out (minutes)
export-figures-gross = Gross sales
export-figures-refunded = Refunded
export-figures-net = Net sales
export-figures-currency = Currency
export-figures-refund-due = Refund due
export-figures-unallocated = Unallocated

## Ledger

export-ledger-file = Ledger
export-ledger-day = Day
export-ledger-time = Time
export-ledger-method = Way of payment
export-ledger-kind = What
export-ledger-paid = Paid
export-ledger-refunded = Refunded
export-ledger-withdrawn = Taken back
export-ledger-net = Balance
export-ledger-currency = Currency
export-ledger-order = Order
export-ledger-order-id = Order id
export-ledger-show = Show
export-ledger-reference = Reference
export-ledger-id = Id
export-ledger-not-in-cash-up = not in the cash-up
export-ledger-recorded-on = Recorded on
export-ledger-written-off = Written off
export-ledger-kind-payment = Payment
export-ledger-kind-reversal = Counter-entry
export-ledger-kind-refund = Refund
export-ledger-kind-bounce = Refund came back
export-ledger-kind-outsideRefund = Refund at the provider
export-ledger-kind-dispute = Dispute
export-ledger-kind-disputeWon = Dispute won
export-ledger-kind-writeOff = Write-off
export-ledger-kind-shortfall = Shortfall closed
export-ledger-kind-offset = Counted as refunded

## The list of receipts

export-receipts-file = receipts
export-receipts-day = Date
export-receipts-time = Time
export-receipts-number = Number
export-receipts-kind = Type
export-receipts-rate = VAT rate (%)
export-receipts-net = Net
export-receipts-tax = VAT
export-receipts-gross = Gross
export-receipts-currency = Currency
export-receipts-order = Order
export-receipts-order-id = Order id
export-receipts-show = Performance
export-receipts-issued-on = Issued on
export-receipts-corrects = Corrects
export-receipts-kind-receipt = Receipt
export-receipts-kind-creditNote = Credit note

## The PDF of a receipt. An issued document must read the same whenever it is downloaded.

export-receipt-receipt = Receipt
export-receipt-invoice = Invoice
export-receipt-creditNote = Credit note
export-receipt-number = Number
export-receipt-date = Date
export-receipt-day = { $day } { $month } { $year }
export-receipt-order = Order number
export-receipt-tax-id = VAT/tax no.: { $id }
export-receipt-buyer = Billed to
export-receipt-performance = Date of performance: { $date }
export-receipt-corrects = This credit note corrects { $numbers }.
export-receipt-description = Description
export-receipt-quantity = Qty
export-receipt-price = Unit price
export-receipt-rate = VAT
export-receipt-amount = Amount
export-receipt-ticket = Ticket ({ $type }): { $place }
export-receipt-seat = { $section }, row { $row }, seat { $seats }
export-receipt-seats = { $section }, row { $row }, seats { $seats }
export-receipt-full-price = Full price
export-receipt-refund = Refund on the ticket price
export-receipt-percent = { $rate }%
export-receipt-vat-rate = VAT rate
export-receipt-net = Net
export-receipt-tax = VAT
export-receipt-gross = Gross
export-receipt-total = Total ({ $currency })
export-receipt-note-sale = Prices include VAT and any discount. This amount has been paid.
export-receipt-note-credit = Amounts include VAT. This amount is credited to the order. VAT is the difference between the rounded VAT on the order before and after this credit note.
export-receipt-note-invoice = The billing address was added on { $date }. This document replaces the earlier copy with the same number.
export-receipt-note-corrected = The billing address was corrected on { $date }. This document replaces all earlier copies with the same number.
export-cash-up-kind-payment = Payment
export-cash-up-given-away = Waived or given away
export-cash-up-retained = Not paid back
export-cash-up-reduced = Of which reduced
export-cash-up-kind-payment-void = Payment voided
export-cash-up-rounding = Cash rounding
export-sales-ticket-type = Ticket type
export-sales-promo-code = Promo code
export-guests-ticket-types = Ticket types
export-guests-promo-code = Promo code
export-guests-checked-in = Checked in
export-orders-ticket-types = Ticket types
export-orders-full-price = Full price
export-orders-promo-code = Promo code
export-orders-checked-in = Checked in
export-receipt-paid-on = Payment received
export-receipt-replaces = This invoice replaces { $numbers }.
export-receipt-no-vat = no VAT is charged.
export-receipt-exempt = VAT at 0%: { $note }
export-receipt-note-paid = This amount has been paid.
export-receipt-note-credited = This amount is credited to the order.
export-receipt-net-price = Net unit price: { $amount }
export-orders-consent-at = Marketing consent given at
export-orders-unsubscribed = Unsubscribed
export-orders-unsubscribed-yes = yes
export-orders-consent-text = Marketing consent

## A ballot's entrants

export-entrants-reference = Reference
export-entrants-email = Email
export-entrants-state = Status
export-entrants-place = Drawn place
export-entrants-excluded = Excluded
export-entrants-excluded-yes = yes
export-entrants-state-prequeue = Entered
export-entrants-state-waiting = Waiting
export-entrants-state-called = Invited
export-entrants-state-shopping = Choosing tickets
export-entrants-state-done = Bought
export-entrants-state-left = Withdrawn
export-entrants-state-expired = Expired
export-entrants-state-closed = Not invited
