# Tours and sale rounds.

## Buyers

tour-dates = Dates
tour-one-queue = One queue is for all dates. You choose when it’s your turn.
tour-limit = { $max ->
    [one] The limit is one ticket per person in total.
   *[other] The limit is { $max } tickets per person in total.
}
tour-tick = Tick the dates you want, and we’ll tell you here if they sell out.
tour-sold-out = Tickets have sold out.
tour-sold-out-next = You keep your place, in case more go on sale.
tour-no-dates = No tickets are on sale at the moment.
tour-ticked-sold-out = The dates you ticked have sold out.
tour-ticked-sold-out-next = You keep your place, and can still choose another date.
tour-choose = Choose a date
tour-allowance = { $max ->
    [one] You can buy one ticket.
   *[other] You can buy up to { $max } tickets, for one date or several.
}
tour-each-order = Each date is a separate order.
tour-limit-reached = { $count ->
    [one] You already have your ticket. The limit is one per person for all dates together.
   *[other] You already have { $count } tickets, which is the limit per person for all dates together.
}
tour-no-more = You’ve reached the ticket limit for this sale.
tour-basket = Tickets held for you
tour-other-date = Choose another date
tour-may-buy-more = { $count ->
    [one] You can buy one more ticket.
   *[other] You can buy { $count } more tickets.
}
tour-bought = { $count ->
    [one] You have one ticket.
   *[other] You have { $count } tickets.
}
tour-see-dates = See the other dates
tour-finish = End my turn
tour-finish-next = Tickets that you’ve bought stay yours. To buy more, you’d have to queue again.
rounds = Sale rounds
rounds-own-queue = Each round has its own queue. You can join more than one.
round-unnamed = Ticket sale
round-on-sale = On sale now.
round-opens = Opens { $when }.
round-unscheduled = The opening hasn’t been announced.
round-needs-code = You need an access code.
round-join = Join
round-see = View
round-next-turn = You’ll have { $claim } to start, and then choose your tickets.
round-over = This round has ended
round-over-next = The sale continues in another round, which has its own queue.
round-over-go = Go to the sale
round-presale = Presale
round-general = General sale

## Organisers

tour-tab = Whole tour
tour-dashboard = Open the tour’s dashboard
tour-shared-queue = All dates share this queue. Pausing it, changing its pace or showing a message affects every date.
tour-date = Date
tour-sold = Sold
tour-free = Available
tour-tier-left = { $name }: { $count } left
tour-replaced = Replaced
tour-add-date = Add a date
tour-add-date-hint = It starts as a copy of the last date. Once you publish it, people in the queue can buy it without queueing again.
rounds-tab = Rounds and limit
rounds-lead = Each round has its own queue, audience and draw. When a round opens, the one before it stops admitting people, and those already admitted can finish.
rounds-phases = A phase changes this date’s prices or ticket limit at a set time. The rounds decide who can buy, and how fast people are admitted:
rounds-set-opening = The rounds decide when the sale opens:
rounds-all-dates = (all dates)
rounds-count-addresses = The total ticket limit already applies to each email address:
round-superseded = This round ended when the next one opened.
round-number = Round { $number }
round-state-scheduled = Scheduled
round-state-prequeue = Open for joining
round-state-open = On sale
round-state-paused = Paused
round-state-closed = Ended
round-method = Order of the queue
round-opening = Sale opens
round-opens-at = Sale opens ({ $zone })
round-joins-at = People can join from (optional)
round-add = Add a round
round-add-hint = People can join a draw at once, unless you set a time. The new round starts with the current round’s admission rate.
round-cap = Most this round may sell (optional)
round-cap-unit = Counted as
round-cap-percent = Per cent of each date’s seats
round-cap-tickets = Tickets for all dates together
round-cap-hint = The other seats go on sale with the next round. Leave it empty to let this round sell every seat.
form-error-round-cap = Enter a percentage from 1 to 100, or choose “Tickets for all dates together” and enter a whole number.
round-cap-reached = This round has sold all that it may.
round-cap-reached-next = The other seats go on sale with the next round. To sell more now, raise its maximum:
round-taken = Tickets sold or reserved
round-may-sell = May sell
round-may-sell-all = Every seat
round-may-sell-percent = { $percent }% of each date
round-shortfall = { $count ->
    [one] Ballot winners may be short of one seat.
   *[other] Ballot winners may be short of { $count } seats.
}
round-shortfall-next = Fewer seats are on sale than their invitations need. This can follow a cancelled date, a date’s sale ending, a lower cap, box office sales or holds. Raise the ballot’s cap if it has one, release held seats or add a date, so that every winner finds tickets.
round-clash = “{ $name }” opens at the same time. Choose another time, because a round ends when the next one opens.
round-too-late = The round would open after the last date has started. Choose an earlier time, or add the later date first.
round-after-dates = This round opens after the last date that is on sale, so it will have nothing to sell. Change its time, or add a date.
round-remove = Remove “{ $name }”
round-remove-next = Nobody has joined this round yet. If you remove it, its access codes stop working. You can’t undo this.
round-remove-now = Remove the round
round-joined = Somebody has joined this round, so it can’t be removed. You can close it on its dashboard.
round-only = This is the only round. Add another before you remove it.
round-already-removed = This round has been removed.
form-done-round-removed = We’ve removed the round.
rounds-lower-limits = These dates have a lower limit of their own, which stays when you raise the total:
rounds-limit = Ticket limit
rounds-limit-addresses = Also apply it to each email address
form-tour-limit = Tickets per person in total
form-tour-limit-hint = This counts all dates and all rounds together. If it’s empty, only each date’s own limit applies.
form-done-rounds = We’ve saved your changes.
form-error-round-opens = Choose a time in the future.
form-error-round-joins = Choose a time before the sale opens.
plan-together = { $count ->
    [one] Sell this date together with dates that you add later
   *[other] Sell these dates together
}
plan-together-hint = People join one queue and choose a date at their turn. Each person and each email address can buy { $max } in total. You can add dates at other venues after publishing, but can’t switch this on later.
plan-join-tour = Add to the sale that is already published
plan-join-tour-hint = It shares that sale’s queue, opening time, access codes and ticket limit. Nobody has to queue again.
plan-with-tour = With the sale that is already published
plan-meet-tour = People who are in the queue keep their place, and can buy the new date at their turn.
plan-presale-rounds = { $count ->
    [one] Only customers with an access code can join at first.
   *[other] Only customers with an access code can join at first, in one queue for all dates.
}
plan-general = General sale opens (optional)
plan-general-hint = It has its own queue and random draw. You can also schedule it later.
plan-general-wrong = Choose a time after the presale opens, and before the last date.
plan-cap = Most the presale or ballot may sell (optional)
plan-cap-hint = The other seats are kept for the general sale, and go on sale with it. If you leave it empty, nothing is kept.
