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
report-due = plus { $amount } pending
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

kept-back = Held seats
kept-did-kept = The seats are now held.
kept-did-rest = The seats that were still available are now held.
kept-did-released = The seats are back on sale.
kept-taken = Already sold or in a basket: { $seats }.
kept-taken-next = No seats were held.
kept-taken-others = Their buyers keep them.
kept-undo = Undo: hold them again for “{ $reason }”
kept-overlap = Some of these seats are already held for someone else.
kept-overlap-move = Take them for “{ $reason }”
kept-overlap-leave = Leave them and hold only the rest
kept-draw = Select on the seating plan
kept-draw-how = Drag a box around the seats, or select them one by one. You can also type them into the form.
kept-now = Currently held
kept-whom = Reserved for { $channel } (code)
kept-with-code = Bookable with a code
kept-no-name = No name
kept-none = No numbered seats are held.
kept-by-plan = Held in the seating plan
kept-form = Hold seats
kept-words = Which seats?
kept-words-hint = One row per line: Stalls H 7–12, 15. Whole rows and sections work too: Stalls H, Stalls H–K, Balcony.
kept-wrong = We cannot find these seats: { $line }.
kept-wrong-area = To hold standing places, use the fields under the name of their area.
kept-reason = Who are they for?
kept-reason-hint = For example a sponsor, the press or the sound desk. Appears on the guest list.
kept-reason-needed = Enter who the seats are for. The code is named after them.
kept-channel = Let them book with a code
kept-channel-hint = You get a code and a link to pass on. Without a code, nobody can book these seats.
kept-keep = Hold these seats
kept-release = Release
kept-release-these = Release these seats
kept-sold-before = Sold in the earlier sale
kept-sold-before-next = These seats were sold in the sale that this one replaced. Refund a ticket there, and you can release its seat here.
kept-sold-before-orders = See those orders
kept-code = Code:
kept-code-for = Code for { $name }:
kept-code-how = Anyone with the code or link can book these seats while the sale is open, at the usual prices and within the seat limit. If there is a queue, they wait in it like everybody else. Once the other seats are gone, they go straight in.
kept-code-link = Booking link, valid until { $when }
kept-code-make = Show code and link
kept-picked = Seats selected: { $count }
area-now = Standing places sold or in baskets: { $taken }. Available: { $free }.
area-capacity = Capacity
area-kept = Held
area-save = Save
area-saved = The standing area has been updated.
area-wrong = Nothing was changed. Capacity minus held places must be at least { $taken }, the number sold or in baskets. Enter whole numbers up to a million.
area-theirs = Someone else has just changed this: capacity { $capacity }, { $kept } held. Save again to use your numbers instead.

## Conversion funnel and sales speed

figures = Figures
figures-compared = Shows side by side
figures-compare = Compare
figures-compare-dates = Compare all dates
figures-compare-others = Compare with other shows
figures-choose = Choose shows
figures-choose-max = Tick up to { $max } shows.
figures-cut = Only { $max } shows can be compared at once. The others are left out.
figures-incomplete = Figures for some shows are unavailable right now. Please reload the page in a moment.
figures-percent = { $percent }%
figures-sold-of = { $percent }% of { $all } on sale
figures-for-sale = Seats on sale
figures-for-seats = { $count ->
    [one] for { $count } seat
   *[other] for { $count } seats
}
figures-of-queued = { $percent }% of the queue
figures-of-ordered = { $percent }% of those who ordered
figures-gave-up = Gave up
figures-of-all = out of { $count }
figures-far = How far buyers got
figures-queued = Joined the queue
figures-called = Got their turn
figures-entered = Started booking
figures-chose = Chose seats
figures-ordered = Placed an order
figures-paid = Paid
figures-outside = Paid without queueing
figures-where = Where they gave up
figures-lost-queued = Left the queue
figures-lost-called = Missed their turn
figures-lost-entered = Left while choosing
figures-lost-chose = Abandoned their basket
figures-lost-ordered = Did not complete payment
figures-most = biggest drop
figures-sideways = Scroll sideways to see all { $count } shows.
figures-still = Still waiting or booking
figures-still-queued = Still waiting
figures-no-turn = Did not get a turn
figures-still-called = Being called now
figures-still-entered = Choosing now
figures-still-chose = Seats chosen, still booking
figures-still-ordered = Paying now
figures-nobody = Nobody has joined the queue yet.
figures-no-order = Nobody has ordered yet.
figures-how = Each place in the queue counts once, so someone who rejoins at the back counts again. “Paid” includes orders that were refunded later.
figures-how-direct = This sale has no queue, so buyers are counted from their first order. “Paid” includes orders that were refunded later.
figures-fast = How fast it sold
figures-opened = The sale opened on { $when }.
figures-not-open = The sale has not opened yet.
figures-within-0 = Sold in the first 10 minutes
figures-within-1 = Sold in the first hour
figures-within-2 = Sold in the first 24 hours
figures-until-25 = Time to sell a quarter
figures-until-50 = Time to sell half
figures-until-90 = Time to sell 90%
figures-until-100 = Time to sell out
figures-from-opening = from the opening
figures-days = { $count ->
    [one] { $count } day
   *[other] { $count } days
}
figures-how-fast = Held and refunded seats are not counted as sold. Times are rounded up.
figures-dash = A dash means not reached yet, or not counted for that sale.
figures-xlsx = Figures, Excel
figures-csv = Figures, CSV
