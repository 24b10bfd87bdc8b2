## How the queue is drawn

draw-title = The draw
draw-open-head = The draw hasn’t taken place yet
draw-open-lead = Everyone who joins before the sale opens takes part. It doesn’t matter who arrives first.
draw-open-lead-lots = Everyone who joins in the first minute takes part. Anyone who joins later goes behind them.
draw-moved = This draw was announced for { $from }. The time was changed on { $at }.
draw-fixed-head = { $count ->
    [one] One person is in the draw
   *[other] { $count } people are in the draw
}
draw-fixed-lead = Entries have closed. Everyone gets a place as soon as the public random number is published.
draw-drawn-head = { $count ->
    [one] One person took part
   *[other] { $count } people took part
}
draw-drawn-lead = Each was given a random place in the queue. Anyone who joined later is behind them.
draw-number = Your draw ticket (not your place): no. { $number }
draw-place = Your place
draw-late = You joined after entries closed, so you’re behind everyone who took part.
draw-how = How it works
draw-how-first = First
draw-how-opening = When the sale opens
draw-how-then = Only then
draw-how-last = Finally
draw-fingerprint = Fingerprint of the list
draw-how-secret = A secret is sealed, and its fingerprint is published.
draw-how-list = The list of entries is closed, and its fingerprint is published. Any change to the list would change the fingerprint.
draw-how-drand = Round { $round } of <a href="https://drand.love" rel="noreferrer">drand</a> is published: a random number generated jointly by many independent organisations. None of them can choose it or know it in advance.
draw-how-other = A public random number is added: round { $round } of { $source }.
draw-how-nothing = This draw uses no public random number. The operator of the sale knows the secret, and could influence the order by adding entries before the list closes.
draw-how-order = The secret is revealed. Together, these determine the order, and anyone can recalculate it.
draw-check = Check it yourself
draw-check-files = Download the draw. The “vestibule” program checks everything offline, on your own computer:
draw-check-files-mine = Download the draw and your receipt. The “vestibule” program checks everything offline, on your own computer:
draw-check-early = Download them before the places are drawn, too: the fingerprint of the list must stay the same.
draw-save = Download the draw
draw-save-receipt = Download my receipt
draw-cannot = No draw can prove that every entry belongs to a different person.
draw-back = Back to the queue
