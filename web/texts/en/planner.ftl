## A new sale, step by step

plan-new = New sale
plan-show = Show
plan-house = Venue
plan-prices = Prices
plan-schedule = Schedule
plan-limits = Limits
plan-review = Review
plan-saved = Draft saved { $when }
plan-back = Back
plan-later = Save and close
plan-wrong = { $count ->
    [one] Please check 1 field
   *[other] Please check { $count } fields
}
plan-wrong-next = This page has not been saved yet. The fields to correct are marked below.
plan-error-needed = Please fill this in.
plan-error-text = This is too long, or contains characters that cannot be shown.
plan-error-number = Enter a whole number that is not too large.
plan-error-price = Enter a price such as 72 or 72.50.
plan-error-currency = This is not the currency selected above. Enter just the number, or change the currency.
plan-error-time = Enter a date and a time.
plan-error-passed = This is in the past.
plan-error-twice = This time occurs twice, because the clocks go back that night. Which do you mean?
plan-error-skipped = This time does not exist: the clocks go forward that night.
plan-first-time = The first one
plan-second-time = The second one, an hour later
plan-error-order = The queue must open first, then the sale, and the sale must end after that.
plan-error-late = The sale must open before the show starts. Change this time or the date of the show.
plan-error-file = We cannot make a seating plan from this file yet. The errors are listed above.

plan-conflict = Someone else has saved this draft since you opened it
plan-conflict-next = Your entries are still here, and nothing was overwritten. Check the page, then save again.
edit-conflict = Someone else has changed this since you opened the page

plan-show-head = What’s on?
plan-title = Title
plan-category = Type
plan-category-hint = Buyers can filter by it.
plan-city = City
plan-description = Description
plan-known = You are adding dates to { $title }.
plan-when = When does the show start?
plan-when-hint = Use the venue’s local time. Each date is sold separately, and all go on sale together. You choose when in a later step.
plan-date = Date and time
plan-another-date = Another date (optional)
plan-add-date = Add a date
plan-next-venue = Next: venue

plan-venue-head = Where is it?
plan-is-it = Is this your seating plan?
plan-drawing = Seating plan, with each seat in the colour of its price band
plan-marked = Please check the marked seats
plan-seats = { $count ->
    [one] { $count } seat
   *[other] { $count } seats
}
plan-part = Section
plan-rows = Rows
plan-seats-of = Seats
plan-wheelchairs = { $count ->
    [one] { $count } wheelchair space
   *[other] { $count } wheelchair spaces
}
plan-restricted = { $count ->
    [one] { $count } seat with a restricted view
   *[other] { $count } seats with a restricted view
}
plan-blocked = { $count ->
    [one] { $count } seat is held and not for sale
   *[other] { $count } seats are held and not for sale
}
plan-notes = Notes on the file
plan-fix = Errors in the file
plan-other-venue = Use a different seating plan
plan-from-file = Upload a seating plan
plan-from-file-hint = A seat list from your box office (XLSX or CSV), or a seating plan (JSON). For a standing area, write “3000 standing” in the seat column.
plan-file = File
plan-namesake = no. { $number } with this name, oldest first
plan-made = Create a simple plan, seated or standing
plan-made-hint = Enter the number of seats, standing places or both. Leave the rows empty and we will choose for you.
plan-standing = Standing places
plan-ask-head = We have questions about your file
plan-ask-lead = It has notes on seats that we do not understand. Please tell us what they mean, so that no reserved seat goes on sale.
plan-ask = What should happen to these seats?
plan-answer-keepback = Hold them: not for sale
plan-answer-sell = Sell as normal
plan-answer-wheelchair = Sell as wheelchair spaces
plan-answer-companion = Sell as companion seats
plan-answer-restrictedview = Sell as restricted view
plan-new-venue = Details of a new venue
plan-new-venue-hint = Only needed if you upload or create a plan
plan-hall = Hall
plan-venue-name = Name of the venue
plan-zone = Time zone
plan-zone-none = Choose one
plan-see-venue = Preview the seating plan
plan-next-prices = Next: prices

plan-prices-head = What do tickets cost?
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
plan-unpriced-later = Decide later
plan-if-sold = If sold out
plan-sold-out = Total
plan-buyers-see = What buyers see
plan-buyers-see-price = The same price in the queue, on the seating plan and at checkout. No fees are added later.
plan-venue-first = Choose a venue first. Its price bands will then appear here.
plan-next-schedule = Next: schedule

plan-schedule-head = When does the sale open?
plan-first = Who goes first?
plan-draw = A random draw among everyone there at the opening
plan-draw-hint = Fair when demand is high. Anyone can verify the draw.
plan-fifo = First come, first served
plan-fifo-hint = Good for a quieter sale. If the queue opens before the sale, everyone who joins in its first minute gets a random place, so a fast connection is no advantage.
plan-passthrough = No queue
plan-passthrough-hint = Everyone can choose seats straight away.
plan-times = Times in { $zone }
plan-opens = Sale opens
plan-joins = Queue opens
plan-joins-hint = Leave empty for half an hour before the sale opens
plan-closes = Sale ends
plan-closes-hint = Leave empty to sell until the show starts
plan-next-limits = Next: limits

plan-limits-head = How many, and how fast?
plan-limits-lead = These settings suit most venues. You can change them during the sale.
plan-each = Per buyer
plan-each-seats = Maximum number of seats
plan-each-seats-hint = Across all of a buyer’s orders for one date
plan-pay = Minutes to pay
plan-pay-hint = How long seats stay in the basket. Buyers can ask for more time.
plan-no-single = Do not leave single empty seats
plan-rush = We expect a rush
plan-rush-hint = A sale for 10,000 people or more can get a share of the servers to itself, if one is free. Decide this before the first buyer comes.
plan-rate = Buyers admitted to booking per minute
plan-rate-hint = How quickly the online queue moves
plan-inside = Choosing seats at the same time
plan-inside-hint = With fewer at a time, buyers compete less for the same seats
plan-claim = Minutes to respond when called
plan-claim-hint = After that, it is the next person’s turn
plan-next-review = Next: review

plan-ready = Ready to go on sale?
plan-not-ready = Not quite ready
plan-missing-head = { $count ->
    [one] One thing is missing
   *[other] { $count } things are missing
}
plan-missing-title = The title
plan-missing-date = The date
plan-missing-passed = A date in the future
plan-missing-house = The venue
plan-missing-price = A price for { $name }
plan-missing-opens_late = An opening time before the sale ends
plan-missing-ended = An end of sale in the future
plan-change = Change
plan-full-brings = { $total } if sold out
plan-by-hand = When you open it
plan-up-to = { $max ->
    [one] { $max } seat per buyer
   *[other] Up to { $max } seats per buyer
}
plan-meet = How the sale will run
plan-meet-join = Buyers can join the queue from { $when }.
plan-meet-join-now = Buyers can join the queue straight away.
plan-meet-join-open = Buyers can join the queue when the sale opens.
plan-meet-draw = { $when }: everyone in the queue gets a random place.
plan-meet-fifo = { $when }: buyers are admitted in the order they joined.
plan-meet-lots = Those who joined in the first minute get a random place.
plan-meet-passthrough = { $when }: everyone can choose seats.
plan-meet-by-hand = The sale opens when you press “Open the sale now”.
plan-meet-at-once = The sale opens as soon as you publish.
plan-meet-undrawn = Nobody will be waiting yet, so there is no draw: it is first come, first served.
plan-meet-pace = Up to { $rate } buyers are admitted per minute, and { $inside } can choose seats at the same time.
plan-meet-buy = { $max ->
    [one] Each buyer can book { $max } seat
   *[other] Each buyer can book up to { $max } seats
} and has { $span } to pay.
plan-meet-price = Tickets cost { $price }, including fees.
plan-meet-prices = Tickets cost { $from } to { $to }, including fees.
plan-meet-end = The sale ends on { $when }.
plan-meet-end-show = The sale ends when the show starts.
plan-meet-dates = This applies to all { $count } dates: they go on sale together, and each sale ends the same time before its show.
plan-at-once = Buyers will see the show straight away.
plan-at-once-next = You can change the date, the prices and the sale’s times and limits later. The seating plan cannot be changed.
plan-opening-passed = The opening time has passed: { $when }
plan-opening-passed-next = You can open the sale now, or choose a later time so that people can join the queue first.
plan-opening-other = Choose another time
plan-other = This venue already has a show at that time. Replace it?
plan-other-plan = There is a show at that time with a different seating plan. Is it the same venue?
plan-other-plan-next = If so, every seat would be sold twice. Choose its seating plan under “Venue”, and you can replace it.
plan-copy-keeps = This is a copy: it has the same held seats and standing capacity as the original.
plan-copy-keeps-not = This copy has a different seating plan. Seats held in the original go on sale here unless you hold them again.
plan-other-sold = { $sold ->
    [one] { $sold } seat sold, { $held } in baskets
   *[other] { $sold } seats sold, { $held } in baskets
}
plan-other-replace = Replace it
plan-other-replace-hint = Its sale ends. Tickets already sold stay valid, and their seats will not be sold again.
plan-other-waiting = { $count ->
    [one] { $count } person in its queue will have to join the new one.
   *[other] { $count } people in its queue will have to join the new one.
}
plan-other-beside = Keep both
plan-other-beside-hint = Every seat is sold separately for each show.
plan-go-on = Continue
plan-publish = Publish
plan-publish-open = Publish and open the sale now
plan-discard = Discard this draft

## Drafts in the list of shows

org-drafts = Drafts { $count }
org-no-drafts = There are no drafts.
org-no-title = Untitled
org-saved = Saved
org-more-dates = { $count ->
    [one] and { $count } more date
   *[other] and { $count } more dates
}
org-copy = Add a date
