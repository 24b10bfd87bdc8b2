## The page on which seats are chosen

skip-map = Skip the seat map and choose from the list
seats-one-price = Filter by price
seats-map = Seat map. You can also choose from the list that follows.
list = List
zoom-in = Zoom in
zoom-out = Zoom out
legend = Key
legend-free = Available
legend-yours = Selected
legend-held = On hold
legend-sold = Sold

best-head = Best available
best-quantity = Number of tickets
best-find = Find seats
best-find-count = { $count ->
    [one] Find the best seat
   *[other] Find { $count } best seats
}
best-other = Find other seats
best-beside = Add an adjacent seat
best-wishes = Filter by section or price
best-section = Section
best-anywhere = Any section
best-category = Price
best-any-price = Any price
fewer = One fewer
more = One more
seat-need = Wheelchair-accessible seats
need-ask = Is this for a wheelchair user or their companion?
need-yes = Yes
need-no = No

all-taken = Sold out for now.
all-taken-next = The last tickets are on hold for other buyers. Any that aren’t paid for will go back on sale here.
limit-reached = { $count ->
    [one] You already have your ticket for this date. The limit is one per person.
   *[other] You already have { $count } tickets for this date, which is the limit per person.
}
limit-see = View my tickets
limit-person = The limit is { $limit } tickets per person. You already have { $bought }, so you can choose { $max } more.

## Best-available offers

offer-swap-head = { $count ->
    [one] Swap your seat?
   *[other] Swap your { $count } seats?
}
offer-as_wished = { $count ->
    [one] We found this seat
   *[other] We found these seats
}
offer-next_best = You already have the best available seats
offer-next_best-next = Here’s the next best option:
offer-split = We couldn’t find { $count } seats together
offer-split-next = These are the closest to each other:
offer-elsewhere = { $count ->
    [one] We couldn’t find a matching seat
   *[other] We couldn’t find { $count } matching seats
}
offer-elsewhere-next = Available instead:
offer-beyond_code = No matching seats are left for your access code
offer-beyond_code-next = Available instead:
offer-move_together = No adjacent seat is available
offer-move_together-next = All { $count } of you can sit together here:
offer-nearest = No adjacent seat is available
offer-nearest-next = This is the nearest one:
offer-too_few = { $left ->
    [0] No matching seats are left
    [one] Only one seat is left
   *[other] Only { $left } seats are left
}
offer-too_few-next = You asked for { $count }.
offer-no_space = No wheelchair spaces are available for this date
offer-no_others = We couldn’t find any other matching seats
offer-row = { $section }, row{"\u00A0"}{ $row }:
offer-swap = Swap seats
offer-add = Add to basket
offer-accept = { $count ->
    [one] Add this seat
   *[other] Add these seats
}
offer-keep = Keep my seats
offer-decline = No, thanks
offer-safe = If someone else gets there first, you’ll still have your current seats.
offer-kept = We’re still holding your seats.

## Codes, standing tickets and the list

code-head = Have an access code?
code = Access code
code-open = Unlock seats
code-opened = Your code has unlocked reserved seats.
code-opened-next = { $count ->
    [0] They’ve all gone, but you can choose any other seat.
    [one] One is left, marked ◆. “Find seats” will offer it first.
   *[other] { $count } are left, marked ◆. “Find seats” will offer them first.
}

places-free = { $count ->
    [0] None left
   *[other] { $count } available
}
area-quantity = Number of tickets, { $area }
area-take = Add to basket
area-unnumbered = Unreserved
area-standing = Standing
price-each = { $price } each

sections = Sections
sections-other = Other sections
sections-before = Previous sections
sections-after = More sections
section-free = { $free } available
section-reserved = Only for wheelchair users and companions
section-full = Nothing is available here right now. Please try another section.
row = Row{"\u00A0"}{ $row }
row-free = { $free } available, up to { $together } together
row-cut = A row here has more seats than this list can show. “Find seats” searches all of them.
rows-before = Previous rows
rows-after = More rows
seat-word = Seat
seats-add = Add to basket

## The basket

basket = Your basket
in-basket = You have tickets for { $total } in your basket.
in-basket-see = View basket
basket-count = { $count ->
    [0] No tickets
    [one] { $count } ticket
   *[other] { $count } tickets
}
give-back = Remove { $seat }
release = Remove all
total-fees = Total, including fees
held-for = Held for
held-then = We’ll hold your tickets for { $span } while you check out.
more-time = Extend time
more-time-ask = Do you need more time?
more-time-left = Your tickets are held for { $time }.
more-time-yes = Hold them for another { $span }
more-time-inside = You have { $time } left to choose tickets.
more-time-take = Extend my time to { $span }
more-time-no = No, I’m nearly done
session-left = Time to choose
keep-chosen = Add to basket
pay-for = { $count ->
    [0] Choose your tickets
   *[other] Go to checkout
}

## Texts for scripts, which fill in the placeholders in braces

map-yours = { $seat } is in your basket.
map-back = { $seat } was removed.
map-released = Your basket is empty.
map-lost = Someone else got there first: { $seats }. We’re still holding your other seats.
map-orphan = That would leave a single empty seat: { $seats }. Add it too, or choose another seat.
map-need = { $seats } is reserved for wheelchair users and their companions. To choose it, turn on “Wheelchair-accessible seats”.
map-limit = { $max ->
    [one] You can choose only one ticket.
   *[other] You can choose up to { $max } tickets.
}
map-changed = Your basket was updated in another tab or on another device.
map-new-prices = Prices have changed. This page now shows the current ones.
map-tier-short = Not enough tickets are left at the lower price. Your basket shows what you’ll pay.
basket-restricted = Please note: restricted view
row-some-restricted = some seats with restricted view
map-paying = A payment for these seats is in progress, so they can’t be changed.
map-offline = You’re offline. We’re still holding the tickets in your basket. Please try again.
map-searching = Searching…
map-old = You’re offline, so the seat map may be out of date.
map-loading-failed = We couldn’t load the seat map. Please choose from the list.
map-is-mine = selected
map-is-held = on hold
map-is-sold = sold
map-is-blocked = not on sale
map-is-restricted = restricted view
map-is-wheelchair = wheelchair space
map-is-companion = companion seat
map-is-opened = unlocked by your code
map-take = Add to basket
map-give-back = Remove seat
map-stage = Stage
map-in-basket = { $count } in your basket
map-take-another = Add another

## Form results

notice-released = Your basket is empty. You haven’t been charged.
notice-seats_taken = { $count ->
    [0] Someone else got there first.
   *[other] Someone else got there first: { $seats }
}
notice-seats_taken-next = Your basket hasn’t changed. Please choose other seats.
notice-no_seats_fit = We couldn’t find that many seats together.
notice-no_seats_fit-next = Try fewer seats, another section or another price.
notice-leaves_orphan = That would leave a single empty seat.
notice-leaves_orphan-next = Add that seat too, or move along by one.
notice-too_many_seats = { $max ->
    [one] You can choose only one ticket at a time.
   *[other] You can choose up to { $max } tickets at a time.
}
notice-too_many_seats-next = Your basket hasn’t changed. Please choose fewer.
notice-buyer_limit = The limit is { $max } per person, and you already have { $taken }.
notice-buyer_limit-next = Your basket hasn’t changed.
notice-area_full = { $available ->
    [0] That area is full.
    [one] Only { $available } ticket is left for that area.
   *[other] Only { $available } tickets are left for that area.
}
notice-area_full-next = Your basket hasn’t changed. Please choose fewer tickets or another area.
notice-cap_reached = { $available ->
    [0] This round has no more tickets for this date.
    [one] This round has only { $available } more ticket for this date.
   *[other] This round has only { $available } more tickets for this date.
}
notice-cap_reached-next = Your basket hasn’t changed. The seats that still look free aren’t on sale in this round.
notice-seats_promised = { $available ->
    [0] The remaining tickets are reserved for ballot winners.
    [one] Only { $available } more ticket is available. The others are reserved for ballot winners.
   *[other] Only { $available } more tickets are available. The others are reserved for ballot winners.
}
notice-seats_promised-next = Your basket hasn’t changed. Tickets that the winners don’t buy go on sale again.
notice-nothing_chosen = You haven’t selected anything.
notice-nothing_chosen-next = Please select at least one and try again.
notice-need_not_stated = That seat is reserved for wheelchair users and their companions.
notice-need_not_stated-next = To choose it, turn on “Wheelchair-accessible seats”. Otherwise, please choose another seat.
notice-no_such_code = This code isn’t valid for this event.
notice-no_such_code-next = Please check it and try again. It may have expired.
notice-staying = We’ve extended your time to choose.
notice-no_more_choosing = We can’t extend your time any further.
notice-no_more_choosing-next = Please choose your seats before the time runs out.
map-lost-all = Someone else got there first: { $seats }.
