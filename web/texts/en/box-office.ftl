## An organisation's orders

office-orders = Orders
office-q = Search
office-q-hint = Name, email, order number or seat
office-performance = Performance
office-other-performance = Choose an earlier or later performance
office-choose-performance = Orders by performance
office-all-shows = All performances
office-from = Order date from
office-to = Order date to
office-range-invalid = Enter valid dates, with the earlier date first.
office-sort = Sort by
office-sort-newest = Newest first
office-sort-oldest = Oldest first
office-sort-highest = Highest total
office-sort-lowest = Lowest total
office-filters = Filter and sort
office-apply = Apply filters
office-clear = Clear filters
office-count = { $count ->
    [one] { $count } order
   *[other] { $count } orders
}
office-count-cut = Showing the newest { $count } orders. Use the filters to find older ones.
office-export-xlsx = Export Excel
office-export-csv = Export CSV
office-next = Next page
office-first = First page
office-state = Status
office-any-state = All statuses
office-state-completed = Paid
office-state-pendingPayment = Awaiting payment
office-state-refundDue = Refund pending
office-state-refunded = Refunded
office-state-canceled = Cancelled
office-state-expired = Expired
office-state-oldCodes = Tickets at a former address
office-old-codes = These orders got a new email address, but the link or the QR codes that went to the former address still work. If somebody else reads that mailbox, open the order and choose “Reset link”.
office-buyer = Customer
office-seats = Tickets
office-method = Payment
office-total = Total
office-tick = Select
office-tick-one = Select the order from { $email }
office-tick-all = Select all on this page
office-tick-none = Clear selection
office-ticked-before = { $count ->
    [one] { $count } order is selected on other pages.
   *[other] { $count } orders are selected on other pages.
}
office-ticked-full = You’ve selected the most orders that can be refunded at once. Refund these first, then continue.
office-more-rows = { $count ->
    [one] and { $count } more row
   *[other] and { $count } more rows
}
office-none = No orders found
office-none-why = Search by part of a name or email, an order number, a seat such as H7, a payment reference or a ticket link code.
office-several = Refund selected orders
office-several-lost = The tickets will be cancelled immediately, and the seats will go back on sale.
office-several-button = Review refunds
office-outcomes = Refund results
office-outcome-done = refund issued
office-outcome-over = already refunded
office-outcome-unknown = result unknown: check this order before you try again
office-outcome-other = not refunded

## One order

office-paid = Paid
office-to_pay = Awaiting payment
office-part_back = Partially refunded
office-refunding = Refund pending
office-refunded = Refunded
office-refunded-before = A refund has been issued since you opened this order.
office-refunded-before-next = Nothing was refunded twice. Check the order’s activity before you refund more.
office-canceled = Cancelled
office-expired = Expired
office-all-orders = Orders for this performance
office-number = Order { $number }
office-did-refund = We’ve issued the refund.
office-did-address = We’ve updated the order.
office-did-reissue = We’ve replaced the ticket link and the QR codes of unused tickets. A ticket that was sent to somebody and accepted stays theirs.
office-reissue-hand-over = Print the new tickets, or give the customer the new link.
office-left = { $amount } refunded
office-back = Refund options
office-how-many = { $area }: tickets to refund (up to { $quantity })
office-keep = Leave the tickets valid after the refund
office-reason = Refund reason
office-reason-hint = Shown in the order’s activity.
office-back-ticked = Refund selected tickets
office-back-all = Refund in full ({ $amount })
office-amount = Refund an amount
office-amount-hint = You can refund up to { $amount }. The tickets will stay valid.
office-amount-button = Review refund
form-error-refundable = This is more than you can refund on this order.
office-has = Tickets
office-has-nothing = This order has no valid tickets.
office-happened = Activity
office-fact-came_in = Admitted from the queue at position { $place }
office-fact-ordered = Order placed
office-fact-ordered_via = Order placed with the access code for { $channel }
office-counter-sale = Sold at the box office
office-counter-void = Sale voided
office-counter-payment-void = Payment voided
office-counter-exchange = Seats exchanged
office-exchanged-places = Given back in exchange: { $places }
office-promo-code = Promo code: { $code }
office-walk-in = Box office customer
office-fact-paid = Payment of { $amount } received
office-fact-declined = Payment of { $amount } failed
office-fact-went_back = Refund of { $amount } completed
office-fact-came_back = Refund of { $amount } failed
office-fact-due = Refund of { $amount } pending
office-fact-returned = Tickets cancelled: { $places }
office-note-refunded = Refund of { $amount } issued
office-note-reason = Reason: { $reason }
office-note-readdressed = Email changed from { $before }
office-note-renamed = Name changed from { $before }
office-note-named = Name added
office-fact-canceled = Order cancelled
office-fact-expired = Order expired unpaid
office-link = Ticket link
office-link-show = Show ticket link
office-link-show-hint = The link opens the tickets, so the audit log records who looks at it.
office-link-code = Anyone with this link can use, transfer and return the tickets. On the phone, verify the customer before you read out this code, which they enter under “My tickets”:
office-link-lost = Reset link
office-link-renew-why = The current link and the QR codes of unused tickets stop working, and the customer is emailed new ones. If the email address is wrong, correct that instead.
office-link-renew = Create new link
office-link-renewed = We’ve reset the link. Send the new one to the customer.
office-copy = Copy link
office-copied = Link copied
office-address = Edit name or email
office-address-hint = A new address gets new tickets. The link and the QR codes in earlier emails stop working.
office-email = Email
office-address-change = Save changes

## Refund confirmation

refund-title = Confirm refund
refund-nothing = Nothing to refund
refund-final = A refund cannot be undone.
refund-kept = The tickets will stay valid.
refund-yes = Issue refund
refund-no = Go back

## Tickets that come from another device

place-tickets = Your tickets
place-tickets-text = Open your tickets on this device. They’ll still be available on your other devices.
place-tickets-button = Open my tickets
place-tickets-secret = Anyone with this link can use your tickets, so don’t share it.
office-counter-payment = Paid at the box office
form-consentText = Marketing consent (optional)
form-consentText-hint = Checkout shows this text beside an unticked box, for example “Email me about future events. I can unsubscribe at any time.”
form-consentTextDe = Marketing consent in German (optional)
office-consent = Marketing consent
blocked-revoke = Revoke codes
blocked-revoke-hint = All codes and links for this hold stop working. Tickets that were bought with them stay valid.
blocked-revoked = We’ve revoked the codes. You can create a new one.
