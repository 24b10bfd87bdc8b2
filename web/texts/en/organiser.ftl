## Signing in

sign-in = Sign in
sign-in-head = Sign in
sign-in-lead = This link signs you in on this device. It works only once.
sign-in-over = This link has expired or was already used
sign-in-how = Ask your administrator for a sign-in link. This command creates one:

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

org-showtimes = Shows
org-as-buyer = Shop
org-sign-out = Sign out
org-which = Which shows
org-coming = Upcoming
org-past = Past
org-none = No shows are planned yet.
org-none-past = There are no past shows.
org-show = Show
org-sale = Sale
org-sold = Sold
org-of = Capacity
org-silent = Figures are unavailable right now. We keep trying.
org-soon = Not on sale yet
org-opens = On sale from { $when }
org-selling = On sale
org-selling-waiting = On sale, { $count ->
    [one] { $count } person waiting
   *[other] { $count } people waiting
}
org-paused = Paused
org-sold_out = Sold out
org-closed = Sale ended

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

terms-done = Your changes are saved.
terms-done-all = The limits now apply to all upcoming dates.
terms-all = { $count ->
    [one] Use these limits for the other upcoming date too
   *[other] Use these limits for the { $count } other upcoming dates too
}
terms-failed = We could not confirm the new limits for these dates:
terms-failed-next = All other dates are saved. Save again to retry.
terms-fixed = This can no longer be changed.
terms-opens-hint = Leave empty to open the sale yourself. If you move this time, the queue’s opening moves with it.
terms-each-hint = Buyers who already have seats keep them, and keep the time they were given.
terms-choose = Minutes to choose seats
terms-save = Save changes
terms-rush = A rush at the opening
terms-rush-off = If you expect 10,000 people or more, this sale can have a share of the servers to itself. Then no other show slows it down.
terms-rush-on = This sale has a share of the servers to itself until { $when }.
terms-rush-others = { $count ->
    [one] One other show was there before, and stays.
   *[other] { $count } other shows were there before, and stay.
}
terms-rush-moves = Its page gets a new address for that. The old address and your access codes keep working.
terms-rush-live = It is too late for that: buyers have come already.
terms-rush-not-selling = That is not possible while the sale is paused or closed.
terms-rush-other-plan = That is not possible, because the seating plan has changed since this sale was published.
terms-rush-none-left = No share is free at the moment. The site operator can add more.
terms-rush-begin = Prepare for a rush
terms-rush-stop = We no longer expect a rush
terms-rush-moved = This sale is prepared for a rush.
terms-rush-moved-next = Its page has a new address. The old address and your access codes keep working.
terms-rush-page = Open its new page
terms-addresses = Limit per email address
terms-addresses-off = The seat limit applies per account and per browser. Someone who uses several can buy more with the same email address.
terms-addresses-on = The seat limit also applies across all orders with the same email address.
terms-addresses-count = Also limit by email address
terms-addresses-ignore = Stop limiting by email address
