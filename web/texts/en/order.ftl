## An order

order = Order
order-paid-title = Your tickets
order-paid-head = See you on { $day }
order-can = What you can do
order-show = Your tickets are on this page and under “My tickets” on this device. Keep the link to this page: no e-mail is sent. At the door, show this page or bring it on paper.
order-what = What you paid
print = Print
pass-name = Name
pass-when = When
pass-place = One place
pass-code = Entry code for { $seat }
pass-count = Code { $index } of { $count }
pass-used = Used
pass-void = No longer valid
passes-soon = Your order is paid. The codes for the door will be here in a moment.
order-canceled-title = Order cancelled
order-canceled-head = This order is cancelled
order-canceled-lead = Its seats are free again. If anything was charged, it goes back to you by itself.
order-expired-title = Order not paid in time
order-expired-head = Your seats are free again
order-expired-lead = The order was not paid in time. Nothing was charged.
order-expired-late = The order was not paid in time.
order-again = Choose again
order-refunded-title = Money returned
order-refunded-head = { $amount } went back to you
order-refunded-lead = Your bank may need a few days to show it.
order-refunding-head = { $amount } go back to you
order-refunding-lead = You need not do anything.
order-back-done = { $amount } went back to you. Your bank may need a few days to show it.
order-back-soon = { $amount } go back to you. You need not do anything.

## All orders

tickets-places = Where you stand in line
tickets-bought = What you bought
tickets-none = No tickets yet
tickets-none-why = What you buy on this device shows here. Tickets bought on another device are under “My tickets” there.
order-waits = Not paid yet
order-money-back = Money back
