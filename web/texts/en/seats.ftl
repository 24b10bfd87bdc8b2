## The page on which seats are chosen

skip-map = Skip the map, choose from the list
seats-one-price = Show one price
seats-map = Map of the house. The list after it does the same.
list = List
closer = Closer
further = Further away
legend = What the marks mean
legend-free = free
legend-yours = yours
legend-held = may come back
legend-sold = sold
legend-wheelchair = wheelchair
legend-restricted = part of the view hidden

best-head = Best seats together
best-quantity = How many seats
best-find = Find them
best-wishes = Where, and at which price?
best-section = Where?
best-anywhere = Anywhere
best-category = Which price?
best-any-price = Any price
best-accessible = With a wheelchair place
fewer = One fewer
more = One more

code-head = Do you have a code?
code = Code
code-open = Show my seats
code-opened = Your code is in use: you can also choose the seats kept for “{ $channel }”.

places-free = { $count ->
    [0] no places left
    [one] { $count } place free
   *[other] { $count } places free
}
area-quantity = How many places, { $area }
area-take = Take them
area-unnumbered = no seat of your own
price-each = { $price } each

sections = Parts of the house
sections-other = Other parts of the house
sections-before = Before these
sections-after = After these
section-free = { $free } free
section-full = Nothing is free here just now. Please look in another part of the house.
row = Row{"\u00A0"}{ $row }
row-free = { $free } free, { $together } together
row-cut = A row here has more seats than this list can show. “Best seats together” finds them all.
rows-before = Rows before these
rows-after = Rows after these
seat-word = Seat
seat-wheelchair = wheelchair place
seat-view = view
seat-need = One of us uses a wheelchair
seats-add = Add the chosen seats

## The basket

basket = Your seats
give-back = Give back { $seat }
release = Give all back
total-fees = Total, with all fees
kept-for = Kept for you
more-time = More time
more-time-ask = Do you need more time?
more-time-left = Your seats are kept for { $time }.
more-time-yes = Keep them { $span } longer
more-time-inside = Your time to choose seats ends in { $time }.
more-time-take = Take { $span } to choose
more-time-no = No, I’m nearly done
session-left = Time to choose
keep-chosen = Keep the chosen seats
pay-for = { $count ->
    [0] Choose seats first
    [one] Pay for { $count } seat
   *[other] Pay for { $count } seats
}

## What scripts say. They fill in what stands in braces.

map-yours = { $seat } is yours.
map-back = { $seat } is given back.
map-lost = Somebody else was faster: { $seats }. All your other seats are still yours.
map-orphan = { $seats } would be left alone. Take it as well, or choose another seat.
map-need = { $seats } is for people who use a wheelchair, and whoever comes with them. If that is you, please tick “One of us uses a wheelchair” above the list first.
map-limit = { $max ->
    [one] You can take { $max } seat.
   *[other] You can take up to { $max } seats.
}
map-changed = Your seats were changed elsewhere. This is what you have now.
map-paying = These seats are being paid for and cannot be changed now.
map-old = No connection. The map may be out of date.
map-loading-failed = The map did not come. Please choose from the list.
map-is-mine = yours
map-is-held = somebody is buying it, it may come back
map-is-sold = sold
map-is-blocked = not on sale
map-is-restricted = part of the view is hidden
map-is-wheelchair = wheelchair place
map-is-companion = beside a wheelchair place
map-take = Take this seat
map-give-back = Give it back
map-stage = Stage

## How a form went

notice-released = Your seats are given back. Nothing was charged.
notice-seats_taken = { $count ->
    [0] Somebody else was faster.
   *[other] Somebody else was faster: { $seats }
}
notice-seats_taken-next = Nothing was charged. Please choose other seats.
notice-no_seats_fit = There are no such seats together any more.
notice-no_seats_fit-next = Try fewer seats, another part of the house or another price.
notice-leaves_orphan = This choice would leave one seat alone.
notice-leaves_orphan-next = Take that seat as well, or move one further.
notice-too_many_seats = You can take up to { $max } seats at once.
notice-too_many_seats-next = Nothing was changed. Please choose fewer.
notice-buyer_limit = Each person can have up to { $max } seats, and you have { $taken }.
notice-buyer_limit-next = Nothing was changed. Please choose fewer.
notice-area_full = { $available ->
    [0] All places there are taken.
    [one] Only { $available } place is left there.
   *[other] Only { $available } places are left there.
}
notice-area_full-next = Nothing was changed. Please choose fewer, or another part of the house.
notice-nothing_chosen = Nothing was chosen.
notice-nothing_chosen-next = Say what you mean, and press the button again.
notice-need_not_stated = You have chosen a place for people who use a wheelchair, or for whoever comes with them.
notice-need_not_stated-next = If that is you, please tick the box above the list and choose again. Otherwise, please take another seat.
notice-no_such_code = This code opens no seats here.
notice-no_such_code-next = Please compare it with the one you were given. Its time may also be over.
notice-staying = You have more time to choose now.
notice-no_more_choosing = You cannot get more time to choose.
notice-no_more_choosing-next = Please choose your seats before the time is over.
