## An order

order = Order
order-paid-title = Your tickets
order-no-codes-head = You have no tickets left in this order
order-paid-head = See you on { $day }
order-can = What you can do
order-show = At the door, show these codes on your phone or on paper. We do not send an email, so keep the link below.
order-what = What you paid
print = Print
pass-name = Name
pass-when = When
pass-place = One ticket
pass-code = Entry code for { $seat }
pass-count = Ticket { $index } of { $count }
pass-used = Used
pass-void = No longer valid
passes-soon = Your order is paid. Your entry codes will appear here in a moment.
order-canceled-title = Order cancelled
order-canceled-head = This order is cancelled
order-canceled-lead = The seats have been released. If anything was charged, we refund it automatically.
order-expired-title = Order not paid in time
order-expired-head = Your seats were released
order-expired-lead = The order was not paid in time. Nothing was charged.
order-expired-late = The order was not paid in time.
order-again = Choose again
order-refunded-title = Refunded
order-refunded-head = We refunded { $amount }
order-refunded-lead = It may take a few days to show in your account.
order-refunding-head = We are refunding { $amount }
order-refunding-lead = You do not need to do anything.
order-back-done = We refunded { $amount }. It may take a few days to show in your account.
order-back-soon = You get { $amount } back. You do not need to do anything.

## All orders

tickets-places = Your places in the queue
tickets-bought = Your orders
tickets-none = No tickets yet
tickets-none-why = Tickets you buy or open on this device appear here.
tickets-missing = Missing tickets?
tickets-missing-why = If you bought them on another device, we can email you their links. You only need the email address of your order.
tickets-find-guest = Bought without an account?
tickets-sign-in = Have an account? Sign in
order-waits = Not paid yet
tickets-count = { $count ->
    [one] { $count } ticket
   *[other] { $count } tickets
}
tickets-returned = Refund: { $amount }
tickets-code = Have a ticket code?
tickets-code-hint = It has five groups of four characters, and is not the order number. The box office can read it out to you.
tickets-code-button = Open tickets
tickets-code-wrong = This code does not open any tickets. Please check it character by character.
tickets-code-replaced = This link has been replaced. Ask the buyer or the box office for the new one.

## Tickets on any device

order-void = The tickets in order { $number } are no longer valid.
pass-wheelchair = Wheelchair space
pass-companion = Companion seat
gift-on = Show as a gift, without name or price
gift-off = Show name and price again
link-head = Open on your phone
link-head-other = Open on another device
link-how = Scan this code with the camera, or send yourself the link. It opens your tickets in any browser.
link-picture = QR code of the link to your tickets
link-share = Send or copy the link
link-copied = Link copied
link-code = Or type { $code } under “My tickets”.
link-secret = Anyone who has the link can use and manage your tickets.
link-lost = Did the wrong person get the link?
link-lost-what = The old link stops working, on your own phone too. The entry codes stay the same: if someone may have copied them, tell the box office.
link-renew = Replace the link
link-renewed = This is your new link. The old one no longer works.
offline-kept = Saved on this device: this page opens without a signal.
offline-head = This is the copy saved on your device.
offline-text = We cannot check for changes right now.
