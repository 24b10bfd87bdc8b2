## Event list

home-head = What’s on
home-q = Show, artist or venue
home-filters = Place, date, type
home-city = Place
home-any-city = Anywhere
home-category = Type
home-any-category = All types
home-from = From
home-to = To
home-search = Search
home-more = { $count ->
    [one] and { $count } more date
   *[other] and { $count } more dates
}
home-no-date = Dates to be announced
home-next = Show more
home-nothing = Nothing found
home-nothing-filters = Try fewer words, or a different date or place.
home-all = Show everything
home-nothing-yet = Nothing is on sale yet. Please come back later.

## One event

event-choose = Choose a date
event-no-dates = There are no dates yet.
event-when = When
event-tickets = Get tickets
event-where = Where
event-category = Type
sale-soon = Tickets are not on sale yet.
sale-soon-at = Tickets go on sale on { $day } at { $clock }.
sale-open = On sale
sale-paused = On sale. The queue is paused.
sale-sold_out = Sold out
sale-closed = The sale has ended.
sale-canceled = Cancelled
event-tickets-row = Tickets
event-sold-out = Returned tickets go back on sale here, so it is worth checking again.
event-others = See what else is on
fact-length = Running time
fact-interval = Interval
fact-interval-of = { $count ->
    [0] None
    [one] { $count } minute
   *[other] { $count } minutes
}
fact-doors = Doors open
fact-doors-before = { $count ->
    [one] { $count } minute before
   *[other] { $count } minutes before
}
fact-age = Age
fact-age-from = { $count ->
    [0] All ages
   *[other] { $count } and over
}
directions-map = Show on a map
directions-access = Access
seller-ask = Questions?
seller-is = Tickets are sold by { $name }.
seller-terms = Terms
seller-imprint = Legal notice
seller-privacy = Privacy
seller-accessibility = Accessibility

## A date that is cancelled or moved

canceled-head = The show on { $day } is cancelled
canceled-money = If you bought tickets, you get your money back. You do not need to do anything.
change-reason = Reason: { $reason }
moved-head = This show has moved to { $when }
moved-from = It was planned for { $when }. Tickets stay valid for the new date. If you have tickets and can’t come, ask the seller for a refund.
moved-short = Moved from { $when }.
moved-just-now = This show has just been moved to { $when }.
moved-just-now-next = You haven’t been charged. If the new date suits you, order again.

## Types

kind-none = Not chosen
kind-concert = Concert
kind-theatre = Theatre
kind-musical = Musical
kind-opera = Opera
kind-dance = Dance
kind-comedy = Comedy
kind-family = Family
kind-festival = Festival
kind-sport = Sport
kind-talk = Talks and readings
kind-film = Film
kind-exhibition = Exhibition
