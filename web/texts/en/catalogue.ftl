## Event list

home-head = What’s on
home-q = Search by event, artist or venue
home-filters = Filters
home-apply = Apply filters
home-city = Location
home-any-city = All locations
home-category = Category
home-any-category = All categories
home-from = From
home-to = To
home-search = Search
home-more = { $count ->
    [one] and { $count } more date
   *[other] and { $count } more dates
}
home-no-date = Dates to be announced
home-next = Show more events
home-nothing = No events found
home-nothing-filters = Try a different search, date or location.
home-all = Clear filters
home-nothing-yet = Nothing is on sale yet. Check back soon.

## One event

event-choose = Choose a date
event-no-dates = Dates will be announced soon.
event-when = Tickets
event-about = About this event
event-tickets = Get tickets
event-where = Venue
event-category = Category
sale-soon = On sale soon
sale-soon-at = Tickets go on sale on { $day } at { $clock }.
sale-open = On sale
sale-paused = Queue paused
sale-sold_out = Sold out
sale-closed = Sales ended
event-left = { $count ->
    [one] Only { $count } ticket left
   *[other] Only { $count } tickets left
}
sale-canceled = Cancelled
event-tickets-row = Tickets
event-sold-out = More tickets may be released, so check back later.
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
directions-map = View map
directions-access = Accessibility
seller-ask = Questions?
seller-is = Contact the organiser, { $name }.
seller-terms = Terms
seller-imprint = Company details
seller-privacy = Privacy
seller-accessibility = Accessibility

## A date that is cancelled or moved

canceled-head = The event on { $day } has been cancelled
canceled-money = If you bought tickets, we’ll refund you. You don’t need to do anything.
change-reason = Reason: { $reason }
moved-head = This event has been rescheduled to { $when }
moved-from = Originally scheduled for { $when }. Tickets remain valid for the new date. If you can’t make it, contact the organiser for a refund.
moved-short = Rescheduled from { $when }.
moved-just-now = This event has just been rescheduled to { $when }.
moved-just-now-next = You haven’t been charged. If the new date suits you, place your order again.

## Types

kind-none = No category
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
