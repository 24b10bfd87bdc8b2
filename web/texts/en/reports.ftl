## Showtime tabs

org-parts = This show
org-part-live = Live
org-part-sale = Times and limits
org-part-seats = Held seats
org-part-figures = Figures
org-part-report = Sales report
org-part-guests = Guest list

## Sales report

report = Sales report
report-returned = Refunded
report-refund_due = Refunds due
report-unallocated = Unallocated
report-unallocated-hint = Part payments of unpaid orders
report-categories = By price band
report-categories-one = Price band
report-days = By day
report-days-one = Day
report-channels = By allocation
report-channels-one = Allocation
report-revenue = Gross sales
report-net = Net sales
report-other = Refunds and other payments
report-total = Total
report-everybody = General sale
report-nothing = Nothing has been sold yet.
report-files = Download as a spreadsheet
report-sales-xlsx = Sales, Excel
report-sales-csv = Sales, CSV
report-guests-xlsx = Guests, Excel
report-guests-csv = Guests, CSV

## Guest list

guests = Guest list
guests-made = As of { $when }
guests-cut = The list is too long for this page. Download it under “Sales report” to see more.
guests-plan = Seating plan with the sold seats marked. The list below has the same information.
guests-sold = Sold
guests-free = Available
guests-others = Held or in a basket
guests-here = Here
guests-quantity = People
guests-none = No tickets have been sold yet
guests-held-for = Held for
guests-not-booked = Not yet booked with the code
guests-earlier = This sale replaced an earlier one, whose tickets are valid too.
guests-earlier-see = See its guest list

## Blocked seats

blocked-seats = Held seats
blocked-did-kept = The seats are now held.
blocked-did-rest = The seats that were still available are now held.
blocked-did-released = The seats are back on sale.
blocked-taken = Already sold or in a basket: { $seats }.
blocked-taken-next = No seats were held.
blocked-taken-others = Their buyers keep them.
blocked-undo = Undo: hold them again for “{ $reason }”
blocked-overlap = Some of these seats are already held for someone else.
blocked-overlap-move = Take them for “{ $reason }”
blocked-overlap-leave = Leave them and hold only the rest
blocked-draw = Select on the seating plan
blocked-draw-how = Drag a box around the seats, or select them one by one. You can also type them into the form.
blocked-now = Currently held
blocked-whom = Reserved for { $channel } (code)
blocked-with-code = Bookable with a code
blocked-no-name = No name
blocked-none = No numbered seats are held.
blocked-by-plan = Held in the seating plan
blocked-form = Hold seats
blocked-words = Which seats?
blocked-words-hint = One row per line: Stalls H 7–12, 15. Whole rows and sections work too: Stalls H, Stalls H–K, Balcony.
blocked-wrong = We cannot find these seats: { $line }.
blocked-wrong-area = To hold standing places, use the fields under the name of their area.
blocked-reason = Who are they for?
blocked-reason-hint = For example a sponsor, the press or the sound desk. Appears on the guest list.
blocked-reason-needed = Enter who the seats are for. The code is named after them.
blocked-channel = Let them book with a code
blocked-channel-hint = You get a code and a link to pass on. Without a code, nobody can book these seats.
blocked-submit = Hold these seats
blocked-release = Release
blocked-release-these = Release these seats
blocked-sold-before = Sold in the earlier sale
blocked-sold-before-next = These seats were sold in the sale that this one replaced. Refund a ticket there, and you can release its seat here.
blocked-sold-before-orders = See those orders
blocked-code = Code:
blocked-code-for = Code for { $name }:
blocked-code-how = Anyone with the code or link can book these seats while the sale is open, at the usual prices and within the seat limit. If there is a queue, they wait in it like everybody else. Once the other seats are gone, they go straight in.
blocked-code-link = Booking link, valid until { $when }
blocked-code-make = Show code and link
blocked-picked = Seats selected: { $count }
area-now = Standing places sold or in baskets: { $taken }. Available: { $free }.
area-capacity = Capacity
area-blocked = Held
area-save = Save
area-saved = The standing area has been updated.
area-wrong = Nothing was changed. Capacity minus held places must be at least { $taken }, the number sold or in baskets. Enter whole numbers up to a million.
area-theirs = Someone else has just changed this: capacity { $capacity }, { $kept } held. Save again to use your numbers instead.

## Conversion funnel and sales speed

stats = Figures
stats-compared = Shows side by side
stats-compare = Compare
stats-compare-dates = Compare all dates
stats-compare-others = Compare with other shows
stats-choose = Choose shows
stats-choose-max = Tick up to { $max } shows.
stats-cut = Only { $max } shows can be compared at once. The others are left out.
stats-incomplete = Figures for some shows are unavailable right now. Please reload the page in a moment.
stats-percent = { $percent }%
stats-sold-of = { $percent }% of { $all } on sale
stats-for-sale = Seats on sale
stats-for-seats = { $count ->
    [one] for { $count } seat
   *[other] for { $count } seats
}
stats-of-queued = { $percent }% of the queue
stats-of-ordered = { $percent }% of those who ordered
stats-gave-up = Gave up
stats-of-all = out of { $count }
stats-far = How far buyers got
stats-queued = Joined the queue
stats-called = Got their turn
stats-entered = Started booking
stats-chose = Chose seats
stats-ordered = Placed an order
stats-paid = Paid
stats-outside = Paid without queueing
stats-where = Where they gave up
stats-lost-queued = Left the queue
stats-lost-called = Missed their turn
stats-lost-entered = Left while choosing
stats-lost-chose = Abandoned their basket
stats-lost-ordered = Did not complete payment
stats-most = biggest drop
stats-sideways = Scroll sideways to see all { $count } shows.
stats-still = Still waiting or booking
stats-still-queued = Still waiting
stats-no-turn = Did not get a turn
stats-still-called = Being called now
stats-still-entered = Choosing now
stats-still-chose = Seats chosen, still booking
stats-still-ordered = Paying now
stats-nobody = Nobody has joined the queue yet.
stats-no-order = Nobody has ordered yet.
stats-how = Each place in the queue counts once, so someone who rejoins at the back counts again. “Paid” includes orders that were refunded later.
stats-how-direct = This sale has no queue, so buyers are counted from their first order. “Paid” includes orders that were refunded later.
stats-fast = How fast it sold
stats-opened = The sale opened on { $when }.
stats-not-open = The sale has not opened yet.
stats-within-0 = Sold in the first 10 minutes
stats-within-1 = Sold in the first hour
stats-within-2 = Sold in the first 24 hours
stats-until-25 = Time to sell a quarter
stats-until-50 = Time to sell half
stats-until-90 = Time to sell 90%
stats-until-100 = Time to sell out
stats-from-opening = from the opening
stats-days = { $count ->
    [one] { $count } day
   *[other] { $count } days
}
stats-how-fast = Held and refunded seats are not counted as sold. Times are rounded up.
stats-dash = A dash means not reached yet, or not counted for that sale.
stats-xlsx = Figures, Excel
stats-csv = Figures, CSV
