## An order

order = Order
order-paid-title = Your tickets
order-confirmed = Order confirmed
order-pending-transfers-head = { $count ->
    [one] Your ticket is waiting to be accepted
   *[other] Your tickets are waiting to be accepted
}
order-no-codes-head = You have no tickets left in this order
order-paid-head = See you on { $day }!
order-can = Order details
order-show = Show your tickets at the door, on your phone or printed. We won’t email them, so please save your ticket link.
order-what = Order summary
print = Print
pass-name = Name
pass-type = Ticket type
pass-condition = Eligibility
pass-exchanged = Exchanged
pass-when = Date
pass-place = General admission
pass-code = Entry code for { $seat }
pass-number = Ticket number
pass-used = Used
pass-void = No longer valid
passes-soon = Payment received. Your tickets will appear here in a moment.
order-canceled-title = Order cancelled
order-canceled-head = Order cancelled
order-canceled-lead = Your seats have been released. If you were charged, we’ll refund you.
order-expired-title = Order expired
order-expired-head = Your order has expired
order-expired-lead = We didn’t receive your payment in time, so your tickets were released. You haven’t been charged.
order-expired-late = We didn’t receive your payment in time, so your tickets were released.
order-again = Choose new tickets
order-refunded-title = Refunded
order-refunded-head = We’ve refunded { $amount }
order-refunded-lead = It may take a few days to show in your account.
order-refunding-head = We’ll refund { $amount }
order-refunding-lead = You don’t need to do anything.
order-back-done = We’ve refunded { $amount }. It may take a few days to show in your account.
order-back-soon = We’ll refund { $amount }. You don’t need to do anything.

## All orders

tickets-places = In progress
tickets-bought = Your orders
tickets-none = No tickets yet
tickets-none-why = Tickets you buy or open on this device will appear here.
tickets-missing = Missing tickets?
tickets-missing-why = Bought them on another device? We can email you a link to them.
tickets-find-guest = Bought without an account?
tickets-sign-in = Have an account? Sign in
order-waits = Awaiting payment
tickets-count = { $count ->
    [one] { $count } ticket
   *[other] { $count } tickets
}
tickets-returned = Refund: { $amount }
tickets-code = Have a ticket code?
tickets-code-hint = For example, 0070-0001-7Q2M-X9AB-CDEF
tickets-code-button = Open tickets
tickets-code-wrong = We couldn’t find that code. Check it and try again.
tickets-code-replaced = This link has been replaced. Ask the buyer or the organiser for the new one.

## Tickets on any device

order-void = The tickets in order { $number } are no longer valid.
pass-wheelchair = Wheelchair space
pass-companion = Companion seat
pass-restricted = Restricted view
gift-on = Gift version (hides name and price)
gift-off = Show name and price
gift-head = Gift version
gift-how = Print the tickets or download the PDF to give them as a gift. Don’t share the link to this page: it’s for your whole order.
link-head = Open on another device
link-how = This link opens your tickets in any browser.
link-picture = QR code of the link to your tickets
link-share = Share link
link-copied = Link copied
link-code = Or enter { $code } under “My tickets”.
link-secret = Anyone with the link can use and manage your tickets.
link-lost = Shared it by mistake?
link-lost-what = The old link stops working on all devices, and unused tickets get new QR codes. Printouts, PDFs and emails with the old codes stop working.
link-renew = Reset link
link-renewed = This is your new link. The old one no longer works.
offline-kept = Available offline
offline-use-pdf = No signal at the door? Download the PDF, or open this page again in the week before the event.
offline-withheld = This copy has no entry code yet. Once your code is due, connect to the internet and it will appear here.
offline-head = You’re viewing a copy saved on your device.
offline-text = We can’t check for updates right now.
link-keep-codes = Keep the QR codes valid. Anyone who has a copy can still get in with it.
