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
queue-no-hurry = No need to rush: everyone who joins by then will get a random queue position.
queue-lots = No need to rush: everyone who joins by { $clock } will get a random queue position, ahead of those who join later.
queue-full = No tickets are available right now, but more may be released.
queue-joining-head = You can join the queue now
queue-enter-code = Enter your access code
queue-join = Join the queue

queue-not_yet-head = The queue isn’t open yet
queue-joins-at = You can join from { $when }.
queue-joins-unknown = The organiser hasn’t announced when it opens. Please check back later.
queue-sale-at = Tickets go on sale on { $when }.

queue-before-head = Tickets go on sale soon
queue-number = Your queue number
queue-in-draw = You’re in the draw
queue-late-head = You’re in the queue
queue-lot = You’ll get a random queue position when tickets go on sale. There’s no need to refresh.
queue-lots-mine = You’ll get a random queue position in { $time }. There’s no need to refresh.
queue-late = The draw has closed, so you’ll be behind everyone who entered it. There’s no need to refresh.
queue-order = We’ll let people in by queue number. There’s no need to refresh.
sound-opens = Play a sound when the sale starts
queue-next = What happens next
queue-next-open = The sale starts
queue-next-draw = You’ll see your position and estimated wait.
queue-next-order = The queue will start moving, and you’ll see your estimated wait.
queue-next-turn = Your turn
queue-next-turn-text = You’ll have { $claim } to start, and can choose { $max ->
    [one] { $max } ticket
   *[other] up to { $max } tickets
}.
queue-next-seats = Checkout
queue-here-now = In the queue
queue-for-seats = { $count ->
    [one] { $count } ticket will go on sale.
   *[other] { $count } tickets will go on sale.
}
queue-not-all = Demand is high, so tickets aren’t guaranteed.
queue-cheat = Is the draw fair?
queue-cheat-text = Positions are assigned at random. Nobody can know them in advance, not even the organiser.
queue-cheat-trust = Positions are assigned at random, and anyone can check the result.
queue-draw-see = How the draw works

queue-waiting-title = { $ahead ->
    [0] You’re next
   *[other] { $ahead } ahead of you
}
queue-waiting-head = { $ahead ->
    [0] You’re next
    [one] <span class="number" data-ahead>{ $ahead }</span> person ahead of you
   *[other] <span class="number" data-ahead>{ $ahead }</span> people ahead of you
}
queue-waiting-title-rough = Up to { $ahead } ahead of you
queue-waiting-head-rough = Up to <span class="number" data-ahead>{ $ahead }</span> people ahead of you
queue-paused-lead-rough = There are <strong>up to { $ahead } people</strong> ahead of you.
queue-returned = People who missed their turn have rejoined, so this number may have gone up.
queue-eta = Estimated wait: <strong>{ $wait }</strong>
queue-eta-soon = Estimated wait: <strong>less than a minute</strong>
queue-eta-unknown = We’ll show your estimated wait once the queue is moving.
queue-slow = { $room ->
    [one] Only one person can choose tickets at a time, so the queue is moving slowly.
   *[other] Only { $room } people can choose tickets at a time, so the queue is moving slowly.
}
queue-still = The queue <strong>isn’t moving</strong> at the moment.
queue-still-why = It will move as soon as someone finishes choosing tickets.
queue-still-eta = Your wait could be { $wait }.
queue-on-hold = Waiting for more tickets
queue-stands = No tickets are available right now. Any that are released will be offered to those first in the queue.
queue-progress = Queue progress
queue-place = Your queue position
queue-kept = You won’t lose your place if you close this page. When it’s your turn, you’ll have { $claim } to start.
sound-turn = Play a sound when it’s my turn
sound-hint = Keep this page open. A locked phone may stay silent.
notify-turn = Show a notification when it’s my turn
notify-blocked = Your browser doesn’t allow notifications from this site. You can change that in its settings.
queue-drawn = Your position was drawn at random.

queue-paused-head = The queue is paused
queue-paused-lead = { $ahead ->
    [0] You’re next.
    [one] There is <strong>{ $ahead } person</strong> ahead of you.
   *[other] There are <strong>{ $ahead } people</strong> ahead of you.
}
queue-paused-kept = You won’t lose your place. We’ll show your estimated wait when the queue resumes.

queue-called-head = It’s your turn
queue-come-in = Start within { $time }
queue-inside = { $max ->
    [one] You can choose { $max } ticket.
   *[other] You can choose up to { $max } tickets.
}
queue-if-not = If you miss your turn, rejoin the queue and you’ll be next.

queue-missed-head = You missed your turn
queue-missed-lead = You didn’t start in time, so we let the next person in.
queue-missed-kept = We’ve saved your place. Rejoin the queue and you’ll be next.
queue-over-head = Your time has run out
queue-over-lead = You haven’t been charged.
queue-rejoin = You can rejoin at the back of the queue.
queue-rejoin-empty = Nobody is waiting, so you can start again.
queue-join-again = Rejoin the queue
queue-start-again = Start again

queue-closed-head = Sales have ended
queue-closed-at = Online sales ended on { $when }.
queue-closed-lead = Tickets are no longer available online.
queue-closed-kept = If sales resume, you’ll still have your place in the queue.
queue-replaced = Tickets for this date are now sold on a new page. Any you’ve already bought are still valid.
queue-replaced-see = Get tickets
queue-have-tickets = Already have tickets?
queue-open-tickets = View my tickets

queue-sold_out-head = Sold out
queue-sold_out-lead = Sorry, all tickets for this date have been sold.
queue-sold_out-ahead = { $ahead ->
    [one] Sorry, the last ticket sold while { $ahead } person was still ahead of you.
   *[other] Sorry, the last ticket sold while { $ahead } people were still ahead of you.
}
queue-come-back = More tickets may be released, so check back later.
queue-returns = More tickets may be released. They’ll be offered to those first in the queue.

queue-lost-head = Your place is safe
queue-lost-ahead = { $ahead ->
    [one] <span class="number">{ $ahead }</span> person was ahead of you at { $when }
   *[other] <span class="number">{ $ahead }</span> people were ahead of you at { $when }
}
lost-server = We can’t reach the queue right now. Your place is safe.
lost-server-kept = This page will try again automatically.
lost-here = You’re offline.
lost-kept = Your place is safe.
lost-again = Trying again in <span class="num" data-left></span>.

## Sidebar

queue-message = From the organiser
queue-left = Tickets available
step-on_sale = while tickets last
step-until = until { $when }, while tickets last
step-sold_out = sold out
step-ended = ended
step-upcoming = from { $when }
queue-link = Continue on another device
queue-link-scan = Scan this code with your other device, or send yourself the link.
queue-link-picture = QR code that opens your place in the queue
queue-link-open = Your personal queue link
queue-link-secret = Don’t share this link: anyone who has it can take your place.
queue-leave = Leave the queue
queue-leave-lost = You’ll lose your place. This can’t be undone.
queue-leave-button = Give up my place
renews = This page refreshes automatically.
renews-stop = Turn off
still = This page doesn’t refresh automatically.
still-end = Turn on

## Queue banner on other pages

turn-all = Your queues
turn-before = You’re in the queue. Tickets aren’t on sale yet.
turn-waiting = { $ahead ->
    [0] You’re next in the queue.
   *[other] You’re in the queue, with <b class="num" data-before>{ $ahead }</b> ahead of you.
}
turn-waiting-rough = You’re in the queue, with up to <b class="num" data-before>{ $ahead }</b> ahead of you.
turn-unknown = We can’t reach one of your queues right now. Your place is safe.
turn-more = You’re in more queues than we can show here, so we can’t tell you about all your turns.
turn-more-see = View all
turn-paused = The queue is paused.
turn-full = No tickets are available right now.
turn-called = It’s your turn. { $time } left to start
turn-start = Start now
turn-notify = { $title }: start choosing tickets within { $time }.
turn-inside = You have { $time } left to choose tickets.
turn-holds = Your tickets are held for { $time }.
turn-missed = Your turn has ended. You can rejoin the queue.
turn-see = View queue
turn-continue = Continue

## Where a buyer stands, on other pages

buyer-status-queued = You’re in the queue.
buyer-status-called = It’s your turn.
buyer-status-choosing = You can choose your tickets now.
buyer-status-waitlisted = You’re number { $position } on the waiting list.
buyer-status-offered = We’re holding tickets for you until { $when }.
buyer-status-basket = { $count ->
    [one] You have { $count } ticket in your basket.
   *[other] You have { $count } tickets in your basket.
}
buyer-status-see-waitlist = View details
buyer-status-see-offer = View offer
buyer-status-buy-more = Buy more tickets
notice-basket_empty = Your basket is empty.

## Moving a queue position to another device

place-head = Continue on this device
place-text = Your place and your tickets for this event will be available on both devices.
place-button = Continue here
place-ends = The link expires on { $when }.

## Form results

notice-left = You’ve left the queue.
notice-not_called_yet = { $ahead ->
    [one] It’s not your turn yet: { $ahead } person is ahead of you.
   *[other] It’s not your turn yet: { $ahead } people are ahead of you.
}
notice-not_called_yet-next = You still have your place.
notice-not_admitted = Your time has run out.
notice-not_admitted-next = You haven’t been charged. You can rejoin the queue.
notice-line_full = The queue is full.
notice-line_full-next = Please try again in a few minutes.
notice-awaits_randomness = The draw is waiting for its public random number.
notice-awaits_randomness-next = The queue will open automatically once it’s published.
notice-draw_announced = The draw was announced for a later time.
notice-draw_announced-next = Buyers who rely on that time would miss it. To draw earlier, change the on-sale time so that everyone can see it has moved.
wait-minutes = { $from } to { $to } minutes
wait-hours = { $from } to { $to } hours

## Review and exclusion in a tour

touts-notice = To keep touts out, the organiser stores coded forms of your network, email provider and payment card, and any rating from its bot protection. Nobody is excluded automatically. The data about your card is deleted 28 days after the last performance, and the rest 90 days after the sale opens.
your-reference = Your reference:
excluded-head = The organiser has excluded you from this sale
excluded-reason = Reason:
excluded-refund-at = Your unused tickets will be cancelled and refunded on { $when }, unless the organiser reverses this decision.
excluded-refunded = Your unused tickets are cancelled, and you get back what you paid for them.
excluded-contest = A person made this decision. If you think that it’s a mistake, contact:
excluded-link-head = The organiser will cancel these tickets on { $when }.
excluded-link-contact = The buyer gets back what they paid for unused tickets. If you have questions, contact:
notice-excluded = You can’t take part in this sale with these details.
notice-excluded-next = If you think that this is a mistake, please contact the organiser.
