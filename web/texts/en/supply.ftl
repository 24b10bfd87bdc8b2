# What buyers read about the tickets that are left, and about their chances.

## Why no tickets are available, as a notice and beside a date

shortage-inBaskets = The remaining tickets are in other people’s baskets.
shortage-inBaskets-next = Any that aren’t paid for will go back on sale.
shortage-promised = The remaining tickets are being kept for ballot winners.
shortage-promised-next = Any that the winners don’t buy will go on sale here.
shortage-capReached = The presale’s tickets are gone.
shortage-capReached-last = This round’s tickets are gone.
shortage-onlyAccessible-next = If you need one, please contact the organiser.
shortage-outside-head = The queue is open
date-shortage-inBaskets = All in baskets
date-shortage-promised = Kept for ballot winners
date-shortage-capReached = Presale sold out
date-shortage-onlyAccessible = Wheelchair spaces only
tour-ticked-ended = A date you ticked has been cancelled, or is no longer on sale.
round-later = Next round:
round-last = Last round:
round-paused = Paused.
round-gone = No tickets left.
round-for-seats = { $count ->
    [one] { $count } ticket is available at the moment.
   *[other] { $count } tickets are available at the moment.
}
tour-other-basket = { $count ->
    [one] You still have one ticket in your basket for another date.
   *[other] You still have { $count } tickets in your basket for another date.
}
tour-other-basket-see = Go to basket

## Chances

chance = Your chance of tickets:
chance-likely = likely
chance-likely-next = We expect tickets to be left when it’s your turn, but can’t guarantee it.
chance-uncertain = uncertain
chance-uncertain-next = It depends on how many tickets the people ahead of you buy.
chance-tooEarly = too early to say
chance-tooEarly-next = We’ll know more once more people have bought.
chance-veryUnlikely = very unlikely
chance-veryUnlikely-next = We don’t expect any tickets to be left when it’s your turn. You keep your place, in case more go on sale.
chance-veryUnlikely-ballot = We don’t expect any tickets to be left when we reach your entry. It stays in the ballot, in case more go on sale.
chance-contact = We can let you know if your turn comes, so you don’t have to watch this page.
