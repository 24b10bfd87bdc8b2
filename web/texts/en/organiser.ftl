## Signing in

sign-in = Sign in
sign-in-head = Sign in
sign-in-lead = This link signs you in on this device. It works only once.
sign-in-over = This link has expired or was already used
sign-in-how = Ask your system administrator for a sign-in link. They can create one with this command:

## Navigation

org-menu = Back office
org-menu-orders = Orders
org-menu-money = Finance
org-menu-figures = Analytics
org-menu-settings = Settings
org-all-dates = All upcoming dates
org-switch-date = Switch performance:
org-part-orders = Orders
org-part-attendees = Attendees
org-part-reports = Reports
org-part-settings = Settings
settings-organisation = Organisation
settings-branding = Branding
settings-venues = Venues
settings-team = Team
settings-mail = Emails
settings-keys = API keys
settings-webhooks = Webhooks
settings-log = Audit log
settings-privacy = Privacy

## The shows of an organiser

org-showtimes = Events
org-as-buyer = View shop
org-sign-out = Sign out
org-which = Event lists
org-coming = Upcoming
org-past = Past
org-none = No upcoming events
org-none-next = Create an event to start selling tickets.
org-none-past = No past events
org-show = Event
org-sale = Status
org-sold = Sold
org-of = Capacity
org-silent = Sales figures are temporarily unavailable.
org-soon = Not on sale yet
org-opens = On sale from { $when }
org-selling = On sale
org-selling-waiting = On sale, { $count ->
    [one] { $count } person waiting
   *[other] { $count } people waiting
}
org-paused = Paused
org-sold_out = Sold out
org-closed = Off sale

## Sales console

org-live = Dashboard
org-seats-sold = Tickets sold
org-seats-held = plus { $count } on hold
org-seats-of = of { $seats } on sale
org-reserved = Reserved
org-reserved-hint = in baskets or awaiting payment
org-orders = { $count ->
    [one] { $count } order
   *[other] { $count } orders
}
org-waiting = In the queue
org-waiting-hint = waiting for their turn
org-let-in = Admitted
org-let-in-max = in the last minute (limit { $max })
org-let-in-course = Customers admitted in the last minute: { $count }. The limit is { $max }.
org-limit = Limit: { $max }
org-inside = Active shoppers
org-inside-max = out of { $max } allowed
org-full-at = Sell-out forecast
org-full-pace = at the current rate
org-full = { $seats } on sale
org-course = { $sold } of { $seats } sold
org-live-map = Seating plan
org-area = { $taken } sold or reserved, { $free } available, { $held } on hold
org-is-sold = Sold
org-is-held = Reserved
org-is-free = Available
org-is-blocked = On hold
org-queue = Queue
org-open = Put on sale now
org-open-hint = Customers will be admitted straight away, ahead of schedule. If you undo this, unpaid seats are released and those customers go first at the on-sale time.
org-open-final = The queue will be randomised and customers admitted straight away. This cannot be undone.
org-open-announced = The queue will be randomised at the announced time, { $when }, so that nobody misses the draw.
org-open-move = Change on-sale time
org-wait = Undo early on-sale
org-wait-until = Tickets will go on sale as planned, on { $when }.
org-wait-hint = Undoing releases unpaid seats, and those customers will go first later. Everyone else keeps their place in the queue.
org-wait-hint-sale = Customers with tickets in their basket can still pay if you undo this.
org-open-again = Put back on sale
org-pause = Pause queue
org-pause-sale = Pause sales
org-resume = Resume queue
org-resume-sale = Resume sales
org-pause-hint = Nobody loses their place during a pause, and active shoppers can finish their orders.
org-close = End sales
org-close-soon = Tickets won’t go on sale, and the shop will show that sales have ended.
org-close-now = Cancel on-sale
org-rate = Admission rate per minute
org-rate-chart = Admissions per minute
org-inside-at-once = Maximum active shoppers
org-set-pace = Save limits
org-tell = Queue announcement
org-message = Message for everyone waiting
org-show-it = Post announcement
org-see-as-buyer = View in shop
org-published = Your event has been published.
org-published-next = It’s listed in the shop, and tickets will go on sale automatically.
org-published-open = It’s listed in the shop, and tickets are on sale.
org-replaced = This listing has been replaced.
org-replaced-next = Tickets sold here stay valid, and their seats will not be sold again.
org-replaced-see = View the new listing
org-replaced-for-good = Sales have ended permanently.
org-did-pause = The queue is paused.
org-did-pause-sale = Sales are paused.
org-did-resume = The queue has resumed.
org-did-resume-sale = Sales have resumed.
org-did-open = Tickets are on sale.
org-did-close = Sales have ended.
org-did-wait = Tickets will go on sale as planned.
org-did-pace = Limits saved: { $rate } a minute, { $inside } at a time.
org-did-message = The announcement has been updated.
org-undo = Undo

## Later changes of a sale

terms-done = Changes saved.
terms-all = { $count ->
    [one] Then preview this for the other upcoming date
   *[other] Then preview this for the { $count } other upcoming dates
}
terms-fixed = This can no longer be changed.
terms-opens-hint = Leave empty to start sales manually. If you change this time, the queue’s opening time moves with it.
terms-each-hint = Changes don’t affect seats that are already in a basket.
terms-choose = Seat selection time limit (minutes)
terms-returns-deadline = Return deadline
terms-start = Date and time
terms-save = Save changes
terms-rush = High-demand on-sale
terms-rush-off = If you expect 10,000 customers or more, give this performance dedicated server capacity so that other events can’t slow it down.
terms-rush-on = This performance has dedicated capacity until { $when }.
terms-rush-others = { $count ->
    [one] It shares that capacity with one other performance.
   *[other] It shares that capacity with { $count } other performances.
}
terms-rush-moves = Its page will get a new URL. The old URL and your access codes will still work.
terms-rush-live = This is no longer available, because customers have already joined the queue or entered the shop.
terms-rush-not-selling = This isn’t available while the performance is paused or off sale.
terms-rush-former-sales = This sale replaced one that has tickets, and must stay with it so that ticket limits and codes keep counting.
terms-rush-other-plan = This isn’t available, because the seating plan has changed since you published.
terms-rush-none-left = No dedicated capacity is available right now. Your system administrator can add more.
terms-rush-begin = Use dedicated capacity
terms-rush-stop = Release dedicated capacity
terms-rush-moved = This performance now has dedicated capacity.
terms-rush-moved-next = Its page has a new URL. The old URL and your access codes still work.
terms-rush-page = View in shop
terms-addresses = Limit per email address
terms-addresses-off = The ticket limit applies per account and per browser. Someone who uses several browsers can buy more with the same email address.
terms-addresses-on = The ticket limit also applies across all orders with the same email address.
terms-addresses-count = Enable email limit
terms-addresses-ignore = Disable email limit
jobs-head = Some changes are still being applied
jobs-next = They finish automatically. If one seems stuck, tell your system administrator.
jobs-since = since { $when }
jobs-progress = { $done } of { $total } dates done
job-publish = Publication
job-reschedule = New date
job-cancel = Cancellation
job-relocate = Preparation for high demand
job-tax = Tax settings
job-statement = Bank statement (import it again if it was interrupted)
job-erase = Erasure of personal data (this waits until open payments and refunds are settled)
job-other = Other change
