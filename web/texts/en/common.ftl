### Texts are HTML. What is put into them is escaped.

## Every page

house = Vestibule
skip = Skip to the content
my-tickets = My tickets
tickets-by = Tickets by { $house }
aside = Good to know
comma = ,{" "}
try-now = Try now
try-again = Try again
all = All
total = Total
price = Price
price-group = Price group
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
    [0] No seats are left.
    [one] { $count } seat is left.
   *[other] { $count } seats are left.
}
only-accessible = Only wheelchair spaces and companion seats are left.
seat-name = { $section }, row{"\u00A0"}{ $row }, seat{"\u00A0"}{ $seat }
places = { $quantity ->
    [one] { $quantity } place, { $area }
   *[other] { $quantity } places, { $area }
}
choose-seats = Choose seats
other-evenings = Other evenings
other-evenings-see = See other evenings
home-see = See what is on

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

## How a form went

notice-canceled = The order is cancelled. Nothing was charged.
notice-not_open = This is not possible just now: the sale is not open.
notice-not_open-next = Nothing was changed.
notice-order_over = This order can no longer be changed.
notice-order_over-next = It was paid, cancelled or ended before. Below you see how it stands.
notice-busy = Very many people are here just now.
notice-busy-next = Nothing was changed. Please press the button again in a moment.
notice-unknown = No answer came in time.
notice-unknown-next = Please press the button again. It will not happen twice.
notice-as_of = This is how it stood at { $when }.
notice-as_of-next = The sale of this show gives no answer just now. Nobody loses their place, and this page tries again by itself.
notice-incomplete = Some of your tickets may be missing here.
notice-incomplete-next = They are not lost: a part of the box office gives no answer just now. Please open this page again in a few minutes.
notice-other = That did not work.
notice-other-next = Nothing was changed. Please try again.
notice-short_of_memory = There is no room for anything new just now.
notice-short_of_memory-next = Nothing was changed, and what is on sale sells on. The servers are short of memory: please tell whoever runs them.
