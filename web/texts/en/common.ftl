### Messages are HTML. Their arguments are escaped.

## Every page

product-name = Vestibule
skip = Skip to content
my-tickets = My tickets
tickets-by = Tickets by { $organisation }
aside = Good to know
comma = ,{" "}
try-now = Retry now
try-again = Try again
all = All
total = Total
price = Price
price-group = Price band
left = Left
price-from = from { $price }
price-range = { $low } to { $high }
people = { $count ->
    [one] { $count } person
   *[other] { $count } people
}
seats = { $count ->
    [0] No seats
    [one] { $count } seat
   *[other] { $count } seats
}
seats-left = { $count ->
    [0] No seats left.
    [one] { $count } seat left.
   *[other] { $count } seats left.
}
only-accessible = Only wheelchair spaces and companion seats are left.
section-numbered = Section{"\u00A0"}{ $section }
seat-name = { KIND($section) ->
    [number] { section-numbered }
   *[name] { $section }
}, row{"\u00A0"}{ $row }, seat{"\u00A0"}{ $seat }
places = { $quantity ->
    [one] { $quantity } ticket, { $area }
   *[other] { $quantity } tickets, { $area }
}
choose-seats = Choose seats
other-showtimes = Other dates
other-showtimes-see = See other dates
pager = Pages
pager-range = { $first }–{ $last } of { $total }
pager-previous = Previous
pager-next = Next
pager-date = Go to date
pager-go = Show
pager-beyond-end = The list ends before that date. These are its last dates.
home-see = Browse events

## Times

date = { $weekday } { $day } { $month } { $year }, { $clock }
day = { $weekday } { $day } { $month }
clock = { $time }
clock-utc = { $time } UTC
weekday-1 = Monday
weekday-2 = Tuesday
weekday-3 = Wednesday
weekday-4 = Thursday
weekday-5 = Friday
weekday-6 = Saturday
weekday-7 = Sunday
weekday-short-1 = Mon
weekday-short-2 = Tue
weekday-short-3 = Wed
weekday-short-4 = Thu
weekday-short-5 = Fri
weekday-short-6 = Sat
weekday-short-7 = Sun
month-1 = January
month-2 = February
month-3 = March
month-4 = April
month-5 = May
month-6 = June
month-7 = July
month-8 = August
month-9 = September
month-10 = October
month-11 = November
month-12 = December
list-and = {" "}and{" "}
span-seconds = { $count ->
    [one] { $count } second
   *[other] { $count } seconds
}
span-minutes = { $count ->
    [one] { $count } minute
   *[other] { $count } minutes
}
span-hours = { $count ->
    [one] { $count } hour
   *[other] { $count } hours
}
say-left-120 = 2 minutes left
say-left-60 = 1 minute left
say-left-30 = 30 seconds left

## Form results

notice-canceled = We’ve cancelled the order.
notice-not_open = Tickets aren’t on sale right now.
notice-not_open-next = No changes were made.
notice-order_over = This order can no longer be changed.
notice-order_over-next = It has already been paid or cancelled, or it has expired. You can see its status below.
notice-busy = We’re very busy right now.
notice-busy-next = Please try again in a moment.
notice-unknown = That took longer than expected.
notice-unknown-next = It’s safe to try again.
notice-as_of = Last updated at { $when }.
notice-as_of-next = We’re reconnecting. You won’t lose your place, and this page will update automatically.
notice-incomplete = We couldn’t load all your tickets.
notice-incomplete-next = They’re still valid. Please try again in a few minutes.
notice-other = Something went wrong.
notice-other-next = No changes were made. Please try again.
notice-short_of_memory = We can’t save this right now.
notice-short_of_memory-next = The system is at capacity, but current sales aren’t affected. Please try again later.

edit-conflict = Someone else has changed this since you opened the page
edit-conflict-next = Your entries are still here, and nothing was overwritten. If you save again, they replace the other change.
edit-conflict-saved = This is saved now:
edit-conflict-on = on
edit-conflict-off = off
