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

org-live = Live
org-seats-sold = Seats sold
org-seats-of = of { $seats }, { $held } in baskets
org-orders = { $count ->
    [one] { $count } order
   *[other] { $count } orders
}
org-waiting = In the queue
org-gave-up = { $count } gave up their place
org-let-in = Admitted
org-let-in-max = last minute, limit { $max }
org-let-in-course = Buyers admitted in the last minute: { $count }. Your limit is { $max }.
org-limit = { $max }: your limit
org-inside = Choosing seats
org-inside-max = limit { $max }
org-full-at = Sold out by about
org-full-pace = at this rate
org-full = { $seats }: sold out
org-course = { $sold } of { $seats } sold
org-live-map = Live seating plan
org-area = { $taken } sold or in baskets, { $free } available, { $held } held
org-is-sold = sold
org-is-held = in a basket
org-is-free = available
org-is-blocked = held
org-queue = Queue
org-open = Open the sale now
org-open-hint = Buyers are admitted straight away, ahead of schedule. You can undo this: unpaid seats are then released, and those buyers go first when the sale opens.
org-open-final = Places in the queue are drawn and buyers are admitted straight away. A draw cannot be undone.
org-open-announced = The draw takes place as announced: { $when }. An earlier draw would leave out people who rely on that time.
org-open-move = Change the time
org-wait = Undo early opening
org-wait-until = The sale then opens as planned: { $when }.
org-wait-hint = If you undo the early opening, unpaid seats are released and those buyers go first later. Everyone else keeps their place in the queue.
org-wait-hint-sale = If you undo the early opening, buyers with seats in their basket can still pay.
org-open-again = Reopen the sale
org-pause = Pause the queue
org-pause-sale = Pause the sale
org-resume = Resume the queue
org-resume-sale = Resume the sale
org-pause-hint = Nobody loses their place during a pause, and buyers who are already choosing can finish.
org-close = End the sale
org-close-soon = The sale will not open, and buyers will see that it has ended.
org-close-now = End it before it opens
org-rate = Admit per minute
org-rate-chart = Admitted per minute
org-inside-at-once = Choosing seats at the same time
org-set-pace = Save limits
org-tell = Message to the queue
org-message = Your message
org-show-it = Show message
org-see-as-buyer = View this show in the shop
org-published = Your show is published.
org-published-next = Buyers can find it now, and the sale opens automatically.
org-published-open = Buyers can find it now, and the sale is open.
org-replaced = This sale has been replaced.
org-replaced-next = Tickets sold here stay valid, and their seats will not be sold again.
org-replaced-see = See the new sale
org-replaced-for-good = This sale has ended for good.
org-did-pause = The queue is paused.
org-did-pause-sale = The sale is paused.
org-did-resume = The queue is moving again.
org-did-resume-sale = The sale has resumed.
org-did-open = The sale is open.
org-did-close = The sale has ended.
org-did-wait = The sale will open as planned.
org-did-pace = Now { $rate } a minute, and { $inside } at the same time.
org-did-message = Everyone in the queue can see your message.
org-undo = Undo

## Later changes of a sale

terms-done = Changes saved.
terms-done-all = The limits now apply to all upcoming dates.
terms-all = { $count ->
    [one] Also apply to the other upcoming date
   *[other] Also apply to the { $count } other upcoming dates
}
terms-failed = We couldn’t apply the change to these dates:
terms-failed-next = All other dates are saved. Save again to retry.
terms-fixed = This can no longer be changed.
terms-opens-hint = Leave empty to start sales manually. If you change this time, the queue’s opening time moves with it.
terms-each-hint = Changes don’t affect seats that are already in a basket.
terms-choose = Seat selection time limit (minutes)
terms-save = Save changes
terms-rush = High-demand on-sale
terms-rush-off = If you expect 10,000 buyers or more, give this performance dedicated server capacity so that other events can’t slow it down.
terms-rush-on = This performance has dedicated capacity until { $when }.
terms-rush-others = { $count ->
    [one] It shares this with one performance that was there first.
   *[other] It shares this with { $count } performances that were there first.
}
terms-rush-moves = Its page will get a new URL. The old URL and your access codes will still work.
terms-rush-live = This is no longer available, because buyers have already arrived.
terms-rush-not-selling = This isn’t available while the performance is paused or off sale.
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
