## The cash-up

cash-up = Cash-up
cash-up-link = View the box office’s cash-up
cash-up-show = Show day
cash-up-by-clerk = By clerk
cash-up-clerk = Clerk
cash-up-all-clerks = All clerks
cash-up-other-clerk = System administrator or former member
cash-up-paid-out = Paid out
cash-up-invoiced = Invoiced
cash-up-hint = The drawer should hold your opening float plus the net cash. Paid out includes voided sales. Invoices are paid later, by bank transfer.
cash-up-kind-sale = Sale
cash-up-kind-void = Void
cash-up-kind-exchange = Exchange
cash-up-kind-refund = Refund
cash-up-kind-payment-void = Payment voided
cash-up-reduction = Reduction
cash-up-reduced = Reduced by ticket type or promo code
cash-up-kind-reversal = Payout reversed
cash-up-tickets = { $count ->
    [one] { $count } ticket
   *[other] { $count } tickets
}
cash-up-newest = Showing the latest { $shown } of { $count } transactions. Export the cash-up to see them all.
cash-up-nothing = No box office transactions on this day.
