## The queue, in the order in which people see its states

queue-outside-head = Tickets are on sale
queue-opens-today = Tickets go on sale at { $clock }
queue-opens-later = Tickets go on sale on { $day } at { $clock }
queue-opens-in = That’s in { $time }.
time-in = { $city } time
time-yours = ({ $time } your time)
queue-waiting-now = { $count ->
    [one] { $count } person is in the queue.
   *[other] { $count } people are in the queue.
}
queue-no-hurry = Everyone who joins by then gets a random place in the queue, so there’s no need to hurry.
queue-lots = Everyone who joins by { $clock } gets a random place in the queue, so there’s no need to hurry. Anyone who joins later goes behind them.
queue-full = All seats are taken at the moment, but some may become available again.
queue-join = Join the queue

queue-not_yet-head = The queue isn’t open yet
queue-joins-at = You can join from { $when }.
queue-joins-unknown = The organiser hasn’t announced when it opens. Please check back later.
queue-sale-at = Tickets go on sale on { $when }.

queue-before-head = Tickets go on sale soon
queue-here = You’ve joined, and there’s nothing more you need to do.
queue-number = Your number
queue-in-draw = You’re in the draw
queue-late-head = You’re in the queue
queue-lot = When the sale opens, everyone here gets a random place in the queue. Arriving early or refreshing the page makes no difference.
queue-lots-mine = In { $time }, everyone who has joined gets a random place in the queue. Refreshing the page makes no difference.
queue-late = You joined after the draw closed, so you’re behind everyone who is in it. Refreshing the page makes no difference.
queue-order = People are let in by number. Refreshing the page makes no difference.
sound-opens = Play a sound when the sale opens
queue-next = What happens next
queue-next-open = The sale opens
queue-next-draw = Places are drawn. You see yours, and how long the wait is.
queue-next-order = The queue starts to move. You see how long the wait is.
queue-next-turn = Your turn
queue-next-turn-text = You have { $claim } to start, then { $session } to choose { $max ->
    [one] { $max } seat
   *[other] up to { $max } seats
}.
queue-next-seats = Seats chosen
queue-next-seats-text = We keep them for you while you pay.
queue-here-now = Waiting now
queue-for-seats = { $count ->
    [one] for { $count } seat.
   *[other] for { $count } seats.
}
queue-not-all = Not everyone will get a ticket, and we’d rather tell you now.
queue-cheat = Is the draw fair?
queue-cheat-text = The order depends on a public random number that nobody can know in advance, not even the organiser. Afterwards, anyone can check every place.
queue-cheat-trust = Other buyers can’t influence it, and anyone can check the result afterwards. It uses no public random number, though, so you do have to trust the operator of the sale.
queue-draw-see = How the draw works

queue-waiting-title = { $ahead ->
    [0] You’re next
   *[other] { $ahead } ahead of you
}
queue-waiting-head = { $ahead ->
    [0] You’re next
    [one] <span class="number" data-ahead>{ $ahead }</span> person is ahead of you
   *[other] <span class="number" data-ahead>{ $ahead }</span> people are ahead of you
}
queue-eta = It should be your turn in <strong>{ $wait }</strong>.
queue-eta-soon = It should be your turn in <strong>less than a minute</strong>.
queue-eta-unknown = The queue isn’t moving at the moment. We’ll show the wait as soon as it does.
queue-slow = { $room ->
    [one] The queue is moving slowly, because only one person can choose seats at a time.
   *[other] The queue is moving slowly, because only { $room } people can choose seats at a time.
}
queue-still = The queue <strong>isn’t moving</strong> at the moment.
queue-still-why = It moves on as soon as someone finishes choosing seats.
queue-still-eta = Your wait could be { $wait }.
queue-stands = The queue is standing still, because all seats are taken at the moment. Any that become available go to the front of the queue.
queue-called = Now calling place <b class="num" data-called>{ $place }</b>
queue-progress = Places called, out of the { $place } up to yours
queue-place = Your place
queue-kept = It’s safe even if you close this page, but we can only alert you while one of our pages is open. When it’s your turn, you have { $claim } to start.
sound-turn = Play a sound when it’s my turn
notify-turn = Notify me when it’s my turn
notify-blocked = Your browser doesn’t allow notifications from this site. You can change that in its settings.
queue-drawn = Your place was drawn at random. Your draw ticket was no. { $number }.

queue-paused-head = The queue is paused
queue-paused-lead = { $ahead ->
    [0] Nobody is being let in at the moment, and nobody loses their place. You’re next.
    [one] Nobody is being let in at the moment, and nobody loses their place. There is { $ahead } person ahead of you.
   *[other] Nobody is being let in at the moment, and nobody loses their place. There are { $ahead } people ahead of you.
}
queue-stopped = Paused at place <b class="num" data-called>{ $place }</b>
queue-paused-kept = We keep it for you, and show the wait as soon as the queue moves again.

queue-called-head = It’s your turn
queue-come-in = Start within { $time }
queue-inside = { $max ->
    [one] You then have { $session } to choose { $max } seat.
   *[other] You then have { $session } to choose up to { $max } seats.
}
queue-if-not = If you don’t start in time, the next person is let in. You keep your place: rejoin the queue and you’ll be called next.

queue-missed-head = You missed your turn
queue-missed-lead = You didn’t start in time, so the next person was let in. You haven’t been charged.
queue-missed-kept = We’ve kept your place. Rejoin the queue and you’ll be called next.
queue-over-head = Your time to choose ran out
queue-over-lead = You haven’t been charged.
queue-rejoin = You can rejoin at the end of the queue.
queue-rejoin-empty = Nobody is waiting, so you can start again.
queue-join-again = Rejoin the queue
queue-start-again = Start again

queue-closed-head = The sale has ended
queue-closed-at = Online booking closed on { $when }.
queue-closed-lead = Seats can no longer be booked here.
queue-closed-kept = You keep your place in the queue. If the sale resumes, you’ll see it here.
queue-replaced = The organiser has replaced this sale with a new one. Tickets bought here are still valid.
queue-replaced-see = Go to the new sale
queue-have-tickets = Already have tickets?
queue-open-tickets = Open my tickets

queue-sold_out-head = Sold out
queue-sold_out-lead = We’re sorry, all seats have been sold.
queue-sold_out-ahead = { $ahead ->
    [one] We’re sorry: the last seat went with { $ahead } person still ahead of you.
   *[other] We’re sorry: the last seat went with { $ahead } people still ahead of you.
}
queue-come-back = Seats sometimes become available again, when a payment fails or a ticket is refunded. You’ll see them here if they do.
queue-returns = Seats sometimes become available again, when a payment fails or a ticket is refunded. They go to the front of the queue.

queue-lost-head = Your place is safe
queue-lost-ahead = { $ahead ->
    [one] <span class="number">{ $ahead }</span> person was ahead of you at { $when }
   *[other] <span class="number">{ $ahead }</span> people were ahead of you at { $when }
}
queue-lost-called = At { $when }: place <b class="num">{ $place }</b>
queue-lost-link = You can also open your place on another device:
lost-server = We can’t reach the queue at the moment. Your place is safe.
lost-server-kept = This page will try again automatically.
lost-here = This page has no connection. Your place is safe.
lost-kept = It’s stored with us, not on this device.
lost-again = Trying again in <span class="num" data-left></span>.

## Sidebar

queue-message = From the organiser
queue-left = Seats left
queue-link = Open my place on another device
queue-link-scan = Scan this code with the other device, or send yourself the link. Both devices then show the same place.
queue-link-picture = QR code that opens your place in the queue
queue-link-open = Link to my place
queue-link-secret = Anyone with this link can use your place, so don’t share it.
queue-leave = Leave the queue
queue-leave-lost = You’ll lose your place, and can’t get it back.
queue-leave-button = Give up my place
renews = This page refreshes automatically to show how the queue is moving.
renews-stop = Turn this off
still = This page doesn’t refresh automatically. Refresh it to see how the queue is moving.
still-end = Turn it back on

## Queue banner on other pages

turn-all = Your places in the queue
turn-before = You’ve joined the queue. The sale hasn’t started yet.
turn-waiting = { $ahead ->
    [0] Your place: <b class="num">{ $place }</b>. You’re next.
   *[other] Your place: <b class="num">{ $place }</b>, with <b class="num" data-before>{ $ahead }</b> ahead of you.
}
turn-paused = The queue is paused.
turn-full = All seats are taken at the moment.
turn-called = It’s your turn: { $time }
turn-start = Start
turn-notify = { $title }: start choosing seats within { $time }.
turn-inside = You have { $time } left to choose seats.
turn-holds = Your seats are kept for { $time }.
turn-missed = Your turn has ended. You can rejoin the queue.
turn-see = View queue
turn-continue = Continue

## Moving a queue position to another device

place-head = Your place in the queue
place-text = Open it here, and both devices will show the same place. You can carry on with either.
place-button = Open my place here
place-ends = The link works until { $when }.

## Form results

notice-left = You’ve left the queue.
notice-not_called_yet = { $ahead ->
    [one] It’s not your turn yet: { $ahead } person is ahead of you.
   *[other] It’s not your turn yet: { $ahead } people are ahead of you.
}
notice-not_called_yet-next = You still have your place.
notice-not_admitted = Your time ran out.
notice-not_admitted-next = You haven’t been charged. You can rejoin the queue.
notice-line_full = The queue is full.
notice-line_full-next = Please try again in a few minutes.
notice-awaits_randomness = The queue is waiting for the public random number for its draw.
notice-awaits_randomness-next = It opens automatically once that has been published.
notice-draw_announced = The draw was announced for a later time.
notice-draw_announced-next = People relying on that time would miss it. To draw earlier, change when the sale opens, so that everyone can see it has moved.
wait-minutes = { $from } to { $to } minutes
wait-hours = { $from } to { $to } hours
