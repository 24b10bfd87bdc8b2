## A new sale, step by step

plan-new = Create event
plan-show = Event
plan-house = Venue
plan-prices = Prices
plan-schedule = On sale
plan-limits = Limits
plan-review = Review
plan-saved = Draft saved { $when }
plan-back = Back
plan-later = Save and close
plan-wrong = { $count ->
    [one] Please check 1 field
   *[other] Please check { $count } fields
}
plan-wrong-next = We haven’t saved this page yet. Correct the marked fields below.
plan-error-needed = Please fill this in.
plan-error-text = This is too long, or contains characters that cannot be shown.
plan-error-number = Enter a whole number within the allowed range.
plan-error-price = Enter a price such as 72 or 72.50.
plan-error-currency = This is not the currency selected above. Enter just the number, or change the currency.
plan-error-time = Enter a date and a time.
plan-error-passed = This is in the past.
plan-error-twice = This time occurs twice, because the clocks go back that night. Which do you mean?
plan-error-skipped = This time does not exist: the clocks go forward that night.
plan-error-tier = A tier must be available to everyone, and needs a quota or an end.
plan-error-tax = Enter a rate from 0 to 100, such as 19 or 5.5.
plan-first-time = The first one
plan-second-time = The second one, an hour later
plan-error-order = The queue must open before tickets go on sale, and the off-sale time must be later than both.
plan-error-late = Tickets must go on sale before the performance starts. Change this time or the date.
plan-error-file = We can’t create a seating plan from this file. Fix the errors listed above and upload it again.


plan-show-head = Event details
plan-title = Title
plan-category = Category
plan-category-hint = Customers can filter events by category.
plan-city = City
plan-description = Description
plan-known = You are adding dates to { $title }.
plan-when = Dates
plan-when-hint = Use the venue’s local time. All dates go on sale together.
plan-date = Date and time
plan-another-date = Another date (optional)
plan-add-date = Add date
plan-next-venue = Next: venue

plan-venue-head = Venue
plan-is-it = Check the seating plan
plan-drawing = Seating plan, with each seat in the colour of its price band
plan-marked = Seat with an error in the file
plan-marked-held = Venue hold, not for sale
plan-seating = Seating plan
plan-seats = { $count ->
    [one] { $count } seat
   *[other] { $count } seats
}
# Seats and standing places together.
plan-places = { $count ->
    [one] { $count } place
   *[other] { $count } places
}
plan-part = Section
plan-rows = Rows
plan-seats-of = Seats
plan-capacity = Capacity
plan-wheelchairs = { $count ->
    [one] { $count } wheelchair space
   *[other] { $count } wheelchair spaces
}
plan-restricted = { $count ->
    [one] { $count } seat with a restricted view
   *[other] { $count } seats with a restricted view
}
plan-blocked = { $count ->
    [one] { $count } seat is on hold
   *[other] { $count } seats are on hold
}
plan-notes = Import notes
plan-fix = Errors in the file
plan-other-venue = Use a different seating plan
plan-from-file = Upload a seating plan
plan-from-file-hint = A seat list (XLSX or CSV) or a seating plan (JSON). For a standing area, enter “3000 standing” in the seat column.
plan-file = File
plan-added = added { $when }
plan-behind-stage = Show a section behind the stage
plan-namesake = version { $number }
plan-made = Create a simple plan
plan-made-hint = Enter the number of seats, standing places or both. The number of rows is optional.
plan-standing = Standing places
plan-ask-head = Review the notes in your file
plan-ask-lead = Some seats have notes that we don’t recognise. Choose how to sell these seats.
plan-ask = What should happen to these seats?
plan-answer-keepback = Hold (not for sale)
plan-answer-sell = Sell as normal
plan-answer-wheelchair = Sell as wheelchair spaces
plan-answer-companion = Sell as companion seats
plan-answer-restrictedview = Sell as restricted view
plan-new-venue = New venue
plan-new-venue-hint = Only needed if you upload or create a plan.
plan-hall = Hall
plan-venue-name = Venue name
plan-zone = Time zone
plan-zone-none = Select…
plan-see-venue = Preview seating plan
plan-next-prices = Next: prices

plan-prices-head = Ticket prices
plan-currency = Currency
plan-group = Price band
plan-price = Price including fees
plan-price-of = Price for { $name }
plan-no-price = no price yet
plan-unpriced = { $count ->
    [one] { $names } has no price yet
   *[other] { $names } have no price yet
}
plan-unpriced-next = Every price band needs a price before you can publish. Enter 0 for free tickets.
plan-unpriced-later = Set prices later
plan-if-sold = Gross potential
plan-sold-out = Total
plan-buyers-see = All-in pricing
plan-buyers-see-price = Customers see the same price from the event page to checkout. No fees are added.
plan-types-text = Optional. Add a concession that customers choose, such as Child, or a tier that everyone gets until its quota or time is up, such as Early bird. Clear a name to remove its type.
plan-type-more = More settings
plan-venue-first = Choose a venue first. Its price bands will then appear here.
plan-next-schedule = Next: on sale

plan-schedule-head = On-sale schedule
plan-first = Queue type
plan-draw = Randomised queue
plan-draw-hint = Everyone waiting at the on-sale time gets a random place. Best for high demand, and anyone can verify the draw.
plan-fifo = First come, first served
plan-fifo-hint = Best for moderate demand. If the queue opens early, everyone who joins in its first minute gets a random place.
plan-passthrough = No queue
plan-passthrough-hint = Everyone can choose seats straight away.
plan-times = Schedule ({ $zone })
plan-opens = On sale
plan-joins = Queue opens
plan-joins-hint = Leave empty to open 30 minutes before the on-sale time.
plan-closes = Off sale
plan-closes-hint = Leave empty to sell until the performance starts.
plan-next-limits = Next: limits

plan-limits-head = Limits and queue
plan-limits-lead = These defaults suit most events. You can change them at any time.
plan-each = Customer limits
plan-each-seats = Maximum tickets per customer
plan-each-seats-hint = Across all orders for one performance by the same customer or with the same email address.
plan-any-address = Don’t limit email addresses
plan-any-address-hint = Only for a shop that orders for all its customers under one address.
plan-pay = Basket time limit (minutes)
plan-pay-hint = How long seats are held for checkout. Customers can ask for more time.
plan-no-single = Prevent single-seat gaps
plan-rush = Use dedicated capacity
plan-rush-hint = If you expect 10,000 customers or more, this event can get dedicated server capacity, subject to availability. Turn it on before the first customer arrives.
plan-rate = Admission rate per minute
plan-rate-hint = How many customers move from the queue into the shop.
plan-inside = Maximum active shoppers
plan-inside-hint = A lower number means less competition for the same seats.
plan-claim = Time to claim turn (minutes)
plan-claim-hint = After that, the turn passes to the next customer.
plan-next-review = Next: review

plan-ready = Review and publish
plan-not-ready = Review your draft
plan-missing-head = { $count ->
    [one] One thing is missing
   *[other] { $count } things are missing
}
plan-missing-title = A title
plan-missing-date = A date
plan-missing-passed = A date in the future
plan-missing-house = A venue
plan-missing-price = A price for { $name }
plan-missing-opens_late = An on-sale time before the off-sale time
plan-missing-ended = An off-sale time in the future
plan-change = Edit
plan-full-brings = Gross potential: { $total }
plan-by-hand = Manual start
plan-up-to = { $max ->
    [one] { $max } ticket per customer
   *[other] Up to { $max } tickets per customer
}
plan-meet = What happens next
plan-meet-join = Customers can join the queue from { $when }.
plan-meet-join-now = Customers can join the queue straight away.
plan-meet-join-open = Customers can join the queue when tickets go on sale.
plan-meet-draw = { $when }: everyone in the queue gets a random place.
plan-meet-fifo = { $when }: customers are admitted in the order they joined.
plan-meet-lots = Those who joined in the first minute get a random place.
plan-meet-passthrough = { $when }: everyone can choose seats.
plan-meet-by-hand = Tickets go on sale when you start sales on the dashboard.
plan-meet-at-once = Tickets go on sale as soon as you publish.
plan-meet-undrawn = Nobody will be waiting yet, so the queue will be first come, first served.
plan-meet-pace = Up to { $rate } customers are admitted per minute, and { $inside } can choose seats at the same time.
plan-meet-buy = { $max ->
    [one] Each customer can order { $max } ticket
   *[other] Each customer can order up to { $max } tickets
} and has { $span } to check out.
plan-meet-price = Tickets cost { $price }, including fees.
plan-meet-prices = Tickets cost { $from } to { $to }, including fees.
plan-meet-end = Tickets go off sale on { $when }.
plan-meet-end-show = Tickets go off sale when the performance starts.
plan-meet-dates = { $count ->
    [2] Both dates go
   *[other] All { $count } dates go
} on sale together, and the same off-sale rule applies to each.
plan-transfers = Accept bank transfers
plan-transfers-hint = Customers get 7 days to pay, until 2 days before the performance. You can change this under Sales settings.
plan-transfers-some = { $count ->
    [one] The first date is too soon for bank transfers.
   *[other] The first { $count } dates are too soon for bank transfers.
}
plan-transfers-too-soon = This event is too soon for bank transfers, which must arrive 2 days before the performance. After publishing, you can enable them with a later deadline under Sales settings.
plan-at-once = Your event will appear in the shop straight away.
plan-at-once-next = You can change dates, prices and sales settings later, and correct the seating plan.
plan-opening-passed = The on-sale time has passed: { $when }
plan-opening-passed-next = You can go on sale now, or choose a later time so that customers can join the queue first.
plan-opening-other = Choose another time
plan-other = This venue already has a performance at that time. Replace it?
plan-other-plan = Another performance at that time uses a different seating plan. Is it in the same venue?
plan-other-plan-next = If so, every seat would be sold twice. To replace that performance, choose its seating plan under “Venue”.
plan-other-sold = { $sold ->
    [one] { $sold } seat sold, { $held } in baskets
   *[other] { $sold } seats sold, { $held } in baskets
}
plan-other-replace = Replace the existing performance
plan-other-replace-hint = It goes off sale. Tickets already sold stay valid, and their seats won’t be sold again.
plan-other-waiting = { $count ->
    [one] { $count } person in its queue will have to join the new one.
   *[other] { $count } people in its queue will have to join the new one.
}
plan-other-beside = Keep both
plan-other-beside-hint = Each performance sells every seat separately.
plan-go-on = Continue
plan-publish = Publish event
plan-publish-open = Publish and go on sale now
plan-discard = Discard draft

## Drafts in the list of shows

org-drafts = { $count ->
    [0] Drafts
   *[other] Drafts ({ $count })
}
org-no-drafts = No drafts
org-no-title = Untitled
org-saved = Last saved
org-more-dates = { $count ->
    [one] and { $count } more date
   *[other] and { $count } more dates
}
org-copy = Add date
