## An organisation's orders

office-orders = Orders
office-q = Name, email, order number or seat (Stalls H 7)
office-all-shows = All shows
office-state = Status
office-any-state = All
office-state-completed = Paid
office-state-pendingPayment = Not paid yet
office-state-refundDue = Refund pending
office-state-refunded = Refunded
office-state-canceled = Cancelled
office-state-expired = Not paid in time
office-buyer = Buyer
office-seats = Seats
office-placed = Ordered
office-total = Total
office-tick = Tick
office-tick-one = Tick the order from { $email }
office-tick-all = Tick all on this page
office-tick-none = Untick all
office-ticked-before = { $count ->
    [one] { $count } order is ticked on earlier pages.
   *[other] { $count } orders are ticked on earlier pages.
}
office-ticked-full = That is as many as can be refunded at once. Refund these first, then continue with the rest.
office-more-rows = { $count ->
    [one] and { $count } more row
   *[other] and { $count } more rows
}
office-none = No orders found
office-none-why = Part of a name or email address is enough; capitals and accents do not matter. To find a seat, type it like this: Stalls H 7.
office-several = Refund ticked orders
office-several-lost = The tickets become invalid straight away, and the seats go back on sale.
office-several-button = Refund in full
office-outcomes = Results for the ticked orders
office-outcome-done = refund on its way
office-outcome-over = already refunded, nothing changed
office-outcome-unknown = no response: check this order before you try again
office-outcome-other = not refunded

## One order

office-paid = Paid
office-to_pay = Not paid yet
office-part_back = Partly refunded
office-refunding = Refund pending
office-refunded = Refunded
office-refunded-before = A refund has already been made since you opened this order.
office-refunded-before-next = Nothing was refunded twice. Below you can see what was refunded and what is left.
office-canceled = Cancelled
office-expired = Not paid in time
office-all-orders = All orders for this show
office-number = order number { $number }
office-did-refund = The refund is on its way.
office-did-address = The order has been updated.
office-left = { $left } of { $total } remaining
office-back = Refund
office-how-many = { $area }: tickets to refund, out of { $quantity }
office-keep = Refund the money, but keep the tickets valid
office-reason = Reason
office-reason-hint = Appears in the order’s history.
office-back-ticked = Refund selected tickets
office-back-all = Refund everything, { $amount }
office-back-lost = Unless you keep them valid, refunded tickets stop working straight away and their seats go back on sale.
office-has = Tickets
office-has-nothing = This order has no tickets left.
office-happened = History
office-fact-came_in = Number { $place } in the queue
office-fact-ordered = Ordered
office-fact-ordered_via = Ordered with the code for { $channel }
office-fact-paid = Paid { $amount }
office-fact-declined = A payment of { $amount } failed
office-fact-went_back = { $amount } refunded
office-fact-came_back = A refund of { $amount } failed
office-fact-due = Refund of { $amount } pending
office-fact-returned = Tickets cancelled: { $places }
office-note-refunded = Refund of { $amount } issued
office-note-reason = Reason: { $reason }
office-note-readdressed = Email address changed from { $before }
office-note-renamed = Name changed from { $before }
office-note-named = Name added
office-fact-canceled = Cancelled
office-fact-expired = Not paid in time
office-link = The tickets on another device
office-link-make = Make a link to the tickets
office-link-copy = Link to the tickets
office-link-code = Anyone who has it can use, send and return the tickets. On the phone, check that you are speaking to the buyer, and then read out the code { $code }: it is typed in under “My tickets”.
office-link-lost = Has somebody else got the link?
office-link-renew-why = The old link stops working. The QR codes on the tickets stay the same.
office-link-renew = Replace the link
office-link-renewed = The link has been replaced. Send the new one to the buyer.
office-link-secret = Send it to the buyer alone: it opens all they have for this show. It works until { $when }.
office-copy = Copy the link
office-copied = The link is copied
office-address = Change name or email
office-email = Email
office-address-change = Save changes

## Refund confirmation

refund-title = Confirm this refund
refund-nothing = nothing to refund
refund-final = A refund cannot be undone.
refund-kept = The tickets stay valid.
refund-yes = Refund now
refund-no = Go back

## Tickets that come from another device

place-tickets = Your tickets
place-tickets-text = Open them on this device. They stay on every other one.
place-tickets-button = Open my tickets here
place-tickets-secret = Anyone who has this link has your tickets. Send it only to yourself.
