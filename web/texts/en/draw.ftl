## How the queue is drawn

draw-title = The draw
draw-open-head = The draw hasn’t taken place yet
draw-open-lead = Everyone who joins before tickets go on sale will get a random queue position. It doesn’t matter who arrives first.
draw-open-lead-lots = Everyone who joins in the first minute will get a random queue position, ahead of those who join later.
draw-moved = This draw was originally scheduled for { $from }. The time was changed on { $at }.
draw-fixed-head = { $count ->
    [one] One person is in the draw
   *[other] { $count } people are in the draw
}
draw-fixed-lead = Entries have closed. Queue positions will be assigned as soon as the public random number is published.
draw-drawn-head = { $count ->
    [one] One person took part
   *[other] { $count } people took part
}
draw-drawn-lead = Queue positions were assigned at random. Anyone who joined later is behind them.
draw-number = Entry number: { $number }
draw-place = Your drawn position
draw-late = You joined after entries closed, so you’re behind everyone who took part.
draw-how = Technical details
draw-how-first = Before entries open
draw-how-opening = When entries close
draw-how-then = After entries close
draw-how-last = The draw
draw-fingerprint = Hash of the entry list
draw-how-secret = A secret random seed is generated, and its hash is published.
draw-how-list = The entry list is closed and its hash is published, so any later change would show.
draw-how-drand = Round { $round } of <a href="https://drand.love" rel="noreferrer">drand</a> is published: a random number generated jointly by many independent organisations. None of them can choose it or know it in advance.
draw-how-other = A public random number is added: round { $round } of { $source }.
draw-how-nothing = This draw uses no public random number. The site’s operator knows the seed, and could influence the order by adding entries before the list closes.
draw-how-order = The seed is published. These values determine the order, and anyone can recalculate it.
draw-check = Verify the draw
draw-check-files = Download the draw, then run this command on your own computer:
draw-check-files-mine = Download the draw and your receipt, then run this command on your own computer:
draw-check-early = Download a copy before the draw, too: the hash of the entry list must stay the same.
draw-save = Download draw
draw-save-receipt = Download receipt
draw-cannot = This check can’t prove that every entry belongs to a different person.
draw-back = Back to the queue
