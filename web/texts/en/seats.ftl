## The page on which seats are chosen

skip-map = Skip the seating plan and choose from the list
seats-one-price = Filter by price
seats-map = Seating plan. You can also choose from the list that follows.
list = List
zoom-in = Zoom in
zoom-out = Zoom out
legend = Key
legend-free = available
legend-yours = yours
legend-held = in someone’s basket
legend-sold = sold

best-head = Best seats together
best-quantity = Number of seats
best-find = Find seats
best-other = Find other seats
best-beside = Add one more seat beside mine
best-wishes = Choose area and price
best-section = Area
best-anywhere = Any area
best-category = Price
best-any-price = Any price
fewer = One fewer
more = One more
seat-need = One of us uses a wheelchair
need-ask = Is this for a wheelchair user or their companion?
need-yes = Yes
need-no = No

all-taken = Sold out for now.
all-taken-next = The last tickets are in other people’s baskets. Any that are not paid for go back on sale here.
limit-reached = { $count ->
    [one] You already have your ticket for this show. The limit is one per person.
   *[other] You already have your { $count } tickets for this show. That is the limit per person.
}
limit-see = See my tickets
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
offer-next_best = You already have the best match
offer-next_best-next = This is the next best:
offer-split = We cannot find { $count } seats together
offer-split-next = This is the closest you can sit to each other:
offer-elsewhere = { $count ->
    [one] We cannot find a seat that matches
   *[other] We cannot find { $count } seats that match
}
offer-elsewhere-next = This is available instead:
offer-beyond_code = Your code has no seats left that match
offer-beyond_code-next = This is available instead:
offer-move_together = We cannot add a seat beside yours
offer-move_together-next = All { $count } of you can sit together here:
offer-nearest = We cannot add a seat beside yours
offer-nearest-next = This is the nearest one:
offer-too_few = { $left ->
    [0] There are no seats left that match
    [one] Only one seat is left
   *[other] Only { $left } seats are left
}
offer-too_few-next = You asked for { $count }.
offer-no_space = No wheelchair space is available for this show
offer-no_others = We cannot find any other seats that match
offer-row = { $section }, row{"\u00A0"}{ $row }:
offer-swap = Swap
offer-add = Add to mine
offer-accept = { $count ->
    [one] Add this seat
   *[other] Add these seats
}
offer-keep = Keep mine
offer-decline = No, thanks
offer-safe = If someone else gets there first, you keep the seats you have.
offer-kept = Your seats are still yours.

## Codes, standing tickets and the list

code-head = Do you have a code?
code = Code
code-open = Show my seats
code-opened = Your code opens the seats reserved for “{ $channel }”.
code-opened-next = { $count ->
    [0] None of them is left, but you can choose any other seat.
    [one] One is left. It is marked ◆, and the search offers it first.
   *[other] { $count } are left. They are marked ◆, and the search offers them first.
}

places-free = { $count ->
    [0] none left
   *[other] { $count } available
}
area-quantity = Number of tickets, { $area }
area-take = Add standing tickets
area-unnumbered = unreserved
price-each = { $price } each

sections = Areas of the venue
sections-other = Other areas of the venue
sections-before = Previous areas
sections-after = More areas
section-free = { $free } available
section-full = Nothing is available here at the moment. Please try another area.
row = Row{"\u00A0"}{ $row }
row-free = { $free } available, up to { $together } together
row-cut = A row here has more seats than this list can show. “Find seats” searches all of them.
rows-before = Previous rows
rows-after = More rows
seat-word = Seat
seats-add = Add the ticked seats

## The basket

basket = Your basket
in-basket = You have tickets for { $total } in your basket.
in-basket-see = Check them and pay
basket-count = { $count ->
    [0] No tickets
    [one] { $count } ticket
   *[other] { $count } tickets
}
give-back = Remove { $seat }
release = Remove all
total-fees = Total, including fees
held-for = Time to pay
held-then = Once you choose, we keep your tickets for { $span } while you pay.
more-time = More time
more-time-ask = Do you need more time?
more-time-left = Your seats are kept for { $time }.
more-time-yes = Keep them for another { $span }
more-time-inside = Your time to choose seats ends in { $time }.
more-time-take = Give me { $span } to choose
more-time-no = No, I’m nearly done
session-left = Time to choose
keep-chosen = Add the ticked seats
pay-for = { $count ->
    [0] Choose seats first
    [one] Pay for { $count } ticket
   *[other] Pay for { $count } tickets
}

## Texts for scripts, which fill in the placeholders in braces

map-yours = { $seat } is in your basket.
map-back = { $seat } was removed.
map-released = Your basket is empty.
map-lost = Someone else got there first: { $seats }. Your other seats are still yours.
map-orphan = That would leave a single empty seat: { $seats }. Add it too, or choose another seat.
map-need = { $seats } is reserved for wheelchair users and their companions. If that is you, switch on “One of us uses a wheelchair”.
map-limit = { $max ->
    [one] You can choose only one ticket.
   *[other] You can choose up to { $max } tickets.
}
map-changed = Your basket was changed in another tab or on another device. This is what it has now.
map-paying = These seats are being paid for, so they cannot be changed.
map-offline = No connection. Anything in your basket is still yours. Please try again.
map-searching = Searching…
map-old = No connection. The seating plan may be out of date.
map-loading-failed = The seating plan did not load. Please choose from the list.
map-is-mine = yours
map-is-held = in someone’s basket
map-is-sold = sold
map-is-blocked = not on sale
map-is-restricted = restricted view
map-is-wheelchair = wheelchair space
map-is-companion = companion seat
map-is-opened = with your code
map-take = Add this seat
map-give-back = Remove this seat
map-stage = Stage

## Form results

notice-released = Your basket is empty. Nothing was charged.
notice-seats_taken = { $count ->
    [0] Someone else got there first.
   *[other] Someone else got there first: { $seats }
}
notice-seats_taken-next = Your basket has not changed. Please choose other seats.
notice-no_seats_fit = We cannot find that many seats together.
notice-no_seats_fit-next = Try fewer seats, another area or another price.
notice-leaves_orphan = That would leave a single empty seat.
notice-leaves_orphan-next = Add that seat too, or move along by one.
notice-too_many_seats = { $max ->
    [one] You can choose only one ticket at a time.
   *[other] You can choose up to { $max } tickets at a time.
}
notice-too_many_seats-next = Your basket has not changed. Please choose fewer.
notice-buyer_limit = The limit is { $max } per person, and you already have { $taken }.
notice-buyer_limit-next = Your basket has not changed.
notice-area_full = { $available ->
    [0] That area is full.
    [one] Only { $available } ticket is left for that area.
   *[other] Only { $available } tickets are left for that area.
}
notice-area_full-next = Your basket has not changed. Please choose fewer tickets or another area.
notice-nothing_chosen = Nothing was chosen.
notice-nothing_chosen-next = Please make your choice and try again.
notice-need_not_stated = That seat is reserved for wheelchair users and their companions.
notice-need_not_stated-next = If that is you, switch on “One of us uses a wheelchair” and choose it again. Otherwise, please choose another seat.
notice-no_such_code = This code opens no seats here.
notice-no_such_code-next = Please check it against the one you were given. It may have expired.
notice-staying = You now have more time to choose.
notice-no_more_choosing = We cannot give you any more time to choose.
notice-no_more_choosing-next = Please choose your seats before the time runs out.
