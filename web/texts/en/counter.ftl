### The box office: sales, voids and exchanges.

## Choosing a performance

org-menu-box-office = Box office
counter-today = Today
counter-later = Coming up
counter-not-today = Not today
counter-left = { $count ->
    [0] none left
   *[other] { $count } left
}
counter-no-performances = There are no upcoming performances.
counter-change = Change performance
counter-find = Find an order
counter-canceled = This performance has been cancelled.

## Choosing seats

counter-picker = Choose seats
counter-from = Price band or area
counter-any = Any seat
counter-best = Best
counter-add = Add
counter-wanted = Number, or { $example }
counter-wanted-number = Other number
counter-wheelchair = With a wheelchair space
counter-channel = Include holds
counter-channel-none = None
counter-map = Seat map
counter-whole-plan = All
counter-map-how = Hold Shift and drag to select many seats.
counter-blocked = On hold: { $reason }
counter-shortcuts = Keyboard shortcuts
counter-auto-print = Print after each sale

## The basket

counter-next = Next customer
counter-empty = Press 1 to 6 for the best seats, or choose seats on the map.
counter-empty-standing = Press 1 to 6 to add tickets.
counter-last = Previous sale
counter-tickets = { $count ->
    [one] 1 ticket
   *[other] { $count } tickets
}
counter-clear = Clear basket
counter-all = Set all to
counter-remove = Remove { $place }
counter-update = Update total
counter-customer = Name and email (optional)
counter-customer-promo = Name, email or promo code
counter-promo = Promo code
counter-apply = Apply
counter-total = Total
counter-discount = Includes { $amount } off
counter-held = Reserved until { $when }
counter-tendered = Cash received
counter-change-due = Change
counter-short = { $amount } short
counter-complimentary = Complimentary
counter-reason = Reason
counter-give = Issue free tickets

## Exchanges

counter-exchange = Exchange, order { $number }
counter-cancel = Cancel
counter-old = Take back
counter-new = New seats
counter-old-unavailable = Scanned, transferred or refunded
counter-difference = Customer pays
counter-pay-back = Pay back
counter-new-for-old = New { $new }, old { $old }
counter-count-differs = You’re taking back { $old } and issuing { $new }.
counter-confirm = Exchange seats
counter-refund = Refund as paid
counter-waive = Waive difference

## The result

counter-done-sale = Sale complete
counter-done-invoice = Reserved until paid
counter-done-void = Sale voided
counter-done-payment = Reservation paid
counter-done-payment-void = Payment voided
counter-payment-voided = The tickets are no longer valid. The seats stay reserved.
counter-void-payment = Void payment
counter-done-exchange = Seats exchanged
counter-back-cash = Give back in cash
counter-back-terminal = Refund on the card terminal
counter-voided = The tickets are no longer valid, and the seats have been released.
counter-exchanged = The old tickets are no longer valid.
counter-pay-by = Payment is due by { $when }. The tickets and the invoice will be issued when you record it on the order.
counter-invoice-no-email = This order has no email address, so give the customer the bank details yourself.
counter-bank-details = Bank details and billing address
counter-refund-due = A refund of { $amount } is due. The order shows its progress.
counter-print = Print tickets
counter-pdf = Tickets as PDF
counter-void = Void sale
counter-void-paid = Void and give back { $amount }
counter-void-free = Void these tickets
counter-reopen = Reprint or void

## Errors, by problem code or field

counter-offline = The server didn’t answer. Check the connection, then press the same button again. Nothing will be sold twice.
counter-error-seats_unavailable = Some of those seats have just been taken. Choose others.
counter-error-no_seats_fit = There aren’t enough matching seats. Try fewer, or another price band.
counter-error-area_full = That area doesn’t have enough places left.
counter-error-too_many_seats = One sale can have up to 100 tickets.
counter-error-no_such_seat = We couldn’t find those seats. Enter a number, or the section, row and seats.
counter-error-hold_gone = The seats are no longer held. Choose them again.
counter-error-amount_changed = The total has changed, and nothing has been sold. Check it, then take the payment.
counter-error-promo_code_unknown = This performance has no such promo code.
counter-error-promo_code_expired = That promo code has expired.
counter-error-promo_code_used_up = That promo code has been used up.
counter-error-ticket_type_not_available = A ticket type is no longer on sale. Check the types and the total.
counter-error-ticket_type_limit = Too few tickets of that type are left. Check the types and the total.
counter-error-day_ended = One of these tickets is for a day that is over.
counter-error-void_period_over = A sale can only be voided for 30 minutes. Refund the order instead.
counter-error-order_changed = The order has changed since the sale. Refund it instead.
counter-error-pass_used = One of these tickets has already been scanned.
counter-error-pass_transferred = One of these tickets has been sent to someone else.
counter-error-pass_not_valid = One of these tickets is no longer valid.
counter-error-seat_refunded_before = One of the new seats was refunded from this order. Choose another, or sell it separately.
counter-error-wrong_order_state = This order is unpaid, cancelled or refunded.
counter-error-outcome_unknown = We couldn’t confirm that. Press the same button again. Nothing will be sold twice.
counter-error-upgrading = The box office will be available once the system’s upgrade is complete.
counter-error-email = Enter an email address such as ann@example.org, or leave it empty.
counter-error-name = Enter a name of up to 100 characters, or leave it empty.
counter-error-reason = Enter a reason of up to 200 characters.
counter-error-tendered = The cash received must be at least the total.
counter-error-settlement = This order has a dispute or an external refund, so don’t pay anything out. Refund as paid, or waive the difference.
counter-error-replaced = Another sale has replaced this one. Sell the seats there. To exchange a ticket, sell the new seat there and refund the old ticket.
counter-error-spots = Choose the tickets to take back.
counter-rounded = In cash, rounded
counter-waiver-reason = Reason (needed to waive the difference)
counter-error-wrong_role = Ask a manager to do this. You can’t go over the box office limit, pay back by another payment method, or pay back after the start.
