## The line, in the order in which people see its states

line-outside-head = The line is open
line-opens-today = The sale opens at { $clock }
line-opens-later = The sale opens on { $day } at { $clock }
line-opens-in = That is in { $time }.
line-waiting-now = { $count ->
    [0] Nobody is in the line.
    [one] { $count } person is in the line.
   *[other] { $count } people are in the line.
}
line-no-hurry = Everybody who is here by then gets a place by lot, so there is no need to hurry.
line-lots = Everybody who joins by { $clock } gets a place by lot, so there is no need to hurry. Whoever joins later stands behind them.
line-full = All seats are taken just now; some may come back.
line-join = Join the line

line-not_yet-head = The line is not open yet
line-joins-at = You can join it from { $when }.
line-joins-unknown = The theatre has not said yet when it opens. Please come back later.
line-sale-at = The sale opens at { $when }.

line-before-head = The sale opens soon
line-here = You are here, and that is all you need to do.
line-number = Your number
line-lot = When the sale opens, everybody who is here gets a place by lot. Coming earlier or pressing reload changes nothing.
line-lots-mine = In { $time } everybody who has joined by then gets a place by lot. Pressing reload changes nothing.
line-late = You joined after the list for the draw was closed, so you stand behind everybody who is drawn. Pressing reload changes nothing.
line-order = People come in by this number. Pressing reload changes nothing.
sound-opens = Play a sound when the sale opens
line-next = What happens next
line-next-open = The sale opens
line-next-draw = Places are drawn. You see yours and how long it will take.
line-next-order = The line moves. You see how long it will take.
line-next-turn = Your turn
line-next-turn-text = You have { $claim } to come in, then { $session } to choose { $max ->
    [one] { $max } seat
   *[other] up to { $max } seats
}.
line-next-seats = Seats chosen
line-next-seats-text = They are kept for you while you pay.
line-here-now = Here now
line-for-seats = { $count ->
    [one] for { $count } seat.
   *[other] for { $count } seats.
}
line-not-all = Not everybody will get one, and we would rather say so now.
line-cheat = Can anybody cheat the draw?
line-cheat-text = Everybody can check it. A secret is sealed before anybody joins, and once it is opened, anybody can work out every place again.
line-draw-see = How the draw works

line-waiting-title = { $ahead ->
    [0] You are next
   *[other] { $ahead } ahead of you
}
line-waiting-head = { $ahead ->
    [0] You are next
    [one] <span class="number" data-ahead>{ $ahead }</span> person is ahead of you
   *[other] <span class="number" data-ahead>{ $ahead }</span> people are ahead of you
}
line-eta = Your turn comes in about <strong>{ $wait }</strong>.
line-eta-soon = Your turn comes in <strong>less than a minute</strong>.
line-eta-unknown = The line is not moving just now. How long it will take shows here as soon as it does.
line-stands = The line stands still, because all seats are taken at this moment. Some may come back, and the first in line get them.
line-called = Now coming in: place <b class="num" data-called>{ $place }</b>
line-progress = Places called, out of the { $place } up to yours
line-place = Your place
line-kept = It is kept for you. You may lock the phone or open other pages. When your turn comes, you have { $claim } to come in.
sound-turn = Play a sound when it is my turn
line-drawn = In the draw you had number { $number }.

line-paused-head = The line is paused
line-paused-lead = { $ahead ->
    [0] Nobody comes in just now, and nobody loses a place. You are next.
    [one] Nobody comes in just now, and nobody loses a place. There is still { $ahead } person ahead of you.
   *[other] Nobody comes in just now, and nobody loses a place. There are still { $ahead } people ahead of you.
}
line-stopped = Stopped at place <b class="num" data-called>{ $place }</b>
line-paused-kept = It is kept for you. A new waiting time shows here as soon as the line moves.

line-called-head = It is your turn
line-come-in = Come in within { $time }
line-inside = { $max ->
    [one] Inside, you have { $session } to choose { $max } seat.
   *[other] Inside, you have { $session } to choose up to { $max } seats.
}
line-if-not = If you do not come in, the next person does. Your place is kept: join the line again, and you are called next.

line-missed-head = Your turn has passed
line-missed-lead = The door was open for you, and then the next person came in. Nothing was charged.
line-missed-kept = Your place is kept. Join the line again, and you are called next.
line-rejoin = You can join the line again, at its end.
line-join-again = Join the line again

line-closed-head = The sale has ended
line-closed-at = Online booking closed on { $when }.
line-closed-lead = Seats can no longer be booked here.
line-closed-kept = You keep your place in line. If the sale goes on, this page shows it.
line-replaced = The organiser has begun a new sale in its place. Tickets bought here stay valid; to get one, join there.
line-replaced-see = Go to the new sale
line-have-tickets = You have tickets?
line-open-tickets = Open my tickets

line-sold_out-head = All seats are sold
line-sold_out-lead = We are sorry.
line-sold_out-ahead = { $ahead ->
    [one] We are sorry: the last one went with { $ahead } person still ahead of you.
   *[other] We are sorry: the last one went with { $ahead } people still ahead of you.
}
line-come-back = Seats do come back, when a payment fails or somebody returns a ticket. Then they show here.
line-returns = Seats do come back, when a payment fails or somebody returns a ticket. The first in line get them.

line-lost-head = Your place is safe
line-lost-ahead = { $ahead ->
    [one] <span class="number">{ $ahead }</span> person was ahead of you at { $when }
   *[other] <span class="number">{ $ahead }</span> people were ahead of you at { $when }
}
line-lost-called = At { $when }: place <b class="num">{ $place }</b>
line-lost-link = You can also open your place on another device:
lost-server = We cannot ask the line just now. Your place is safe.
lost-server-kept = It is kept, and this page tries again by itself.
lost-here = This page has no connection. Your place is safe.
lost-kept = It is kept by the theatre, not by this device.
lost-again = Trying again in <span class="num" data-left></span>.

## Beside it

line-message = From the theatre
line-left = Seats left
line-link = Keep my place on another device
line-link-scan = Scan this code with the other device, or send yourself the link. Both then show the same place.
line-link-picture = Code that opens your place in the line
line-link-open = Link to my place
line-link-secret = Whoever has this link has your place. Send it only to yourself.
line-leave = Give up my place
line-leave-lost = Everybody behind you moves up by one. You cannot get this place back.
line-leave-button = Give up my place
renews = This page loads anew by itself, to show how the line moves.
renews-stop = Turn that off
still = This page does not load anew by itself. To see how the line moves, load it yourself.
still-end = Turn that on again

## A place that comes from another device

place-head = Your place in the line
place-text = Open it here, and both devices show the same place. Nothing is lost on the other one.
place-button = Open my place here
place-ends = The link works until { $when }.

## How a form went

notice-left = You have given up your place.
notice-not_called_yet = { $ahead ->
    [one] It is not your turn yet: { $ahead } person is ahead of you.
   *[other] It is not your turn yet: { $ahead } people are ahead of you.
}
notice-not_called_yet-next = Your place is kept.
notice-not_admitted = Your time inside is over.
notice-not_admitted-next = Nothing was charged. You can join the line again.
notice-line_full = The line is full.
notice-line_full-next = Please try again in a few minutes.
notice-awaits_randomness = The line waits for the public random number of its draw.
notice-awaits_randomness-next = It opens by itself as soon as that is there.
notice-draw_announced = The draw was announced for a later time.
notice-draw_announced-next = Who trusts that time would come too late. To draw earlier, change when the sale opens: everybody then sees that it was moved.
wait-minutes = { $from } to { $to } minutes
wait-hours = { $from } to { $to } hours
