## Showtime tabs

org-parts = Performance
org-part-live = Dashboard
org-part-sale = Sales settings
org-part-seats = Holds
org-part-figures = Analytics
org-part-report = Sales report
org-part-guests = Attendee list

## Sales report

report = Sales report
report-returned = Refunded
report-refund_due = Refunds due
report-chargebacks = Chargebacks
report-chargebacks-hint = Includes refunds made at your payment provider. Not deducted from net sales.
report-before-chargebacks = Before { $amount } in chargebacks
report-shortfall = { $day }: gross sales include { $amount } for what customers owe after a recalled transfer. The ledger doesn’t, because no money moved.
report-days-hint = A bank transfer counts on the bank’s day. A refund reduces net sales on the day you grant it, and stays under refunds due until it is paid.
report-written_off = Written off
report-unallocated = Unallocated
report-unallocated-hint = Part payments on unpaid orders
report-categories = By price band
report-categories-one = Price band
report-days = By day
report-days-one = Date
report-channels = By allocation
report-channels-one = Allocation
report-types = By ticket type
report-types-one = Ticket type
report-full-price = Full price
report-codes = By promo code
report-codes-one = Promo code
report-outlets = Online and box office
report-outlets-one = Sold
report-outlet-online = Online
report-outlet-counter = At the box office
report-discount = Discounts
report-value = Ticket value
report-breakdown-hint = Tickets that customers still have, at the price they paid. Discounts include complimentary tickets.
report-taxes = VAT
report-taxes-one = Rate
report-rate = { $rate }%
report-before-tax = Excluding VAT
report-tax = VAT
report-after-tax = Including VAT
report-taxes-hint = Receipts less credit notes. Sales made before you set up tax aren’t included.
report-revenue = Gross sales
report-net = Net sales
report-other = Refunds and other payments
report-total = Total
report-everybody = No allocation
report-xlsx = Export Excel
report-csv = Export CSV
report-nothing = No sales yet.

## Guest list

guests = Attendee list
guests-made = As of { $when }
guests-cut = This page shows only part of the list. Download it to see more attendees.
guests-plan = Seating plan with the sold seats marked. The list above has the same information.
guests-sold = Sold
guests-free = Available
guests-others = Reserved or on hold
guests-here = Checked in
guests-seats = Seats
guests-quantity = Tickets
guests-none = No attendees yet
guests-held-for = Held for
guests-not-booked = Not yet booked with the access code
guests-earlier = This performance replaced an earlier listing, whose tickets are still valid.
guests-earlier-see = View its attendee list

## Blocked seats

blocked-seats = Holds
blocked-did-kept = The seats are now on hold.
blocked-did-rest = The remaining available seats are now on hold.
blocked-did-released = The seats are back on sale.
blocked-taken = Already sold or in a basket: { $seats }.
blocked-taken-next = No hold was created.
blocked-taken-others = These seats were left out.
blocked-undo = Undo and restore the hold for “{ $reason }”
blocked-overlap = Some of these seats are already in another hold.
blocked-overlap-move = Move them to “{ $reason }”
blocked-overlap-leave = Hold only the other seats
blocked-draw = Select on the seating plan
blocked-draw-how = Drag a box around the seats, or select them one by one. You can also type them into the form.
blocked-now = Current holds
blocked-whom = Allocation for { $channel }
blocked-with-code = Bookable with an access code
blocked-no-name = Unnamed hold
blocked-none = No seats are on hold.
blocked-by-plan = Venue holds
blocked-form = New hold
blocked-words = Seats
blocked-words-hint = One row per line: Stalls H 7–12, 15. Whole rows and sections work too: Stalls H, Stalls H–K, Balcony. You can also paste rows from a spreadsheet.
blocked-wrong = These seats aren’t in the seating plan: { $line }.
blocked-wrong-area = To hold standing tickets, use the fields of the standing area.
blocked-reason = Held for
blocked-reason-hint = For example, a sponsor, the press or the sound desk. This appears on the attendee list.
blocked-reason-needed = Enter who the seats are for.
blocked-more = and { $count } more
blocked-channel = Allow booking with an access code
blocked-channel-hint = You’ll get a code and a link to share. Nobody else can book these seats.
blocked-submit = Hold seats
blocked-release = Release
blocked-release-these = Release seats
blocked-sold-before = Sold in the earlier listing
blocked-sold-before-next = These seats were sold in the listing that this performance replaced. To release a seat, refund its ticket there first.
blocked-sold-before-orders = View orders
blocked-code = Access code:
blocked-code-for = Access code for { $name }:
blocked-code-how = Anyone with the code or link can book these seats while tickets are on sale. Standard prices and ticket limits apply. Code holders join the queue like everyone else, and skip it once general sale has sold out.
blocked-code-link = Booking link, valid until { $when }
blocked-code-make = Show code and link
blocked-picked = Seats selected: { $count }
area-now = { $taken } sold or reserved, { $free } available
area-capacity = Capacity
area-blocked = On hold
area-save = Save area
area-saved = The standing area has been updated.
area-wrong = Nothing was changed. Capacity minus holds must be at least { $taken }, the number sold or reserved. Enter whole numbers up to a million.

## Conversion funnel and sales speed

stats = Analytics
stats-compared = Compare performances
stats-compare = Update comparison
stats-compare-dates = Compare all dates
stats-compare-others = Compare performances
stats-choose = Select performances
stats-choose-pages = Compare them before you go to another page, so that they stay selected.
stats-choose-max = Select up to { $max } performances.
stats-cut = You can compare up to { $max } performances at once. The others have been left out.
stats-incomplete = Some performances are unavailable right now. Reload the page in a moment.
stats-percent = { $percent }%
stats-sold-of = { $percent }% of { $all } on sale
stats-sales = Sales
stats-for-sale = Tickets on sale
stats-for-seats = { $count ->
    [one] for { $count } ticket
   *[other] for { $count } tickets
}
stats-of-queued = { $percent }% of the queue
stats-of-ordered = { $percent }% of orders placed
stats-gave-up = Drop-offs
stats-of-all = out of { $count }
stats-far = Conversion funnel
stats-queued = Joined the queue
stats-called = Reached the front
stats-entered = Entered the shop
stats-chose = Added to basket
stats-ordered = Placed an order
stats-paid = Completed payment
stats-outside = Paid without queueing
stats-where = Drop-offs
stats-lost-queued = Left the queue
stats-lost-called = Missed their turn
stats-lost-entered = Left without choosing
stats-lost-chose = Abandoned basket
stats-lost-ordered = Did not complete payment
stats-most = largest drop-off
stats-sideways = Scroll sideways to see all { $count } performances.
stats-still = Still in progress
stats-still-queued = Still waiting
stats-no-turn = Did not reach the front
stats-still-called = Yet to claim their turn
stats-still-entered = Choosing tickets
stats-still-chose = At checkout
stats-still-ordered = Awaiting payment
stats-nobody = Nobody has joined the queue yet.
stats-no-order = No orders yet.
stats-how = Customers who rejoin the queue are counted again. Completed payments include orders that were refunded later.
stats-how-direct = This performance has no queue of its own, so customers are counted from their first order. Completed payments include orders that were refunded later.
stats-fast = Sales pace
stats-opened = On sale since { $when }
stats-not-open = Tickets aren’t on sale yet.
stats-within-0 = Sold in the first 10 minutes
stats-within-1 = Sold in the first hour
stats-within-2 = Sold in the first 24 hours
stats-until-25 = Time to sell 25%
stats-until-50 = Time to sell 50%
stats-until-90 = Time to sell 90%
stats-until-100 = Time to sell out
stats-from-opening = after going on sale
stats-days = { $count ->
    [one] { $count } day
   *[other] { $count } days
}
stats-how-fast = Holds and refunded tickets don’t count as sold. Times are rounded up.
stats-dash = A dash means not reached yet, or not applicable.
blocked-occupied = Ticket cancelled while its guest was inside
