## Payment methods

payment-method-page = Pay online now
payment-method-page-hint = On the page of our payment provider.
payment-method-transfer = Bank transfer
payment-method-transfer-hint = We keep your seats until { $when }. You get your tickets once the money has arrived.
payment-method-test = Paying online or by test card is only a test: you won’t be charged.
payment-method-none = There is no way to pay here at the moment. Please contact the box office.

## Pending payments

order-leaving-title = On to the payment
order-leaving-head = On to the payment
order-leaving-lead = You pay { $amount } on the page of our payment provider. Then you come back here for your tickets.
order-leaving-go = Go to the payment page
order-leaving-back = Back to your order
order-checking-title = Checking your payment
order-checking-head = We’re checking your payment
order-checking-lead = Our payment provider hasn’t told us yet whether you paid { $amount }. If you did, please don’t pay again.
order-checking-go = I haven’t paid yet
order-unpaid-head = This order is not paid yet
order-unpaid-lead = Your tickets appear here once the payment arrives. If you have not paid yet, do so on the device on which you ordered.
order-pending-title = Waiting for your bank
order-pending-head = We’re waiting for your bank
order-pending-lead = Your payment of { $amount } is on its way. Please don’t pay again. Your tickets appear here and under “My tickets” once it is confirmed.
order-awaited-until = We keep your seats for another { $time }. If the money arrives later, you get them if they are still free, or else your money back.
order-awaited-again = This page updates in { $time }.
order-awaited-look = Check again
order-cancel-money = If your money still arrives, you get it back.
order-may-arrive = If you have paid, please don’t pay again.
order-may-arrive-next = Your money may still be on its way. When it arrives, you get these seats if they are still free, or else your money back.
order-mismatch = A payment arrived with another amount or currency than your order has, so you get it back. The order is still to be paid.
order-unbought-late = Order { $number } has no tickets: the full amount did not reach us while its seats were available.
order-unbought-canceled = Order { $number } has no tickets: it was cancelled.
order-back-pending = Our payment provider has accepted the refund. It is still on its way.
order-back-failed = Our last attempt to send it failed, so we’ll try again. If your card or account has changed, please tell the box office.
order-back-by_hand = The box office sends this refund by hand, to the account you paid from. That can take a few days longer.
notice-payment_unfinished = You haven’t finished paying.
notice-payment_unfinished-next = You haven’t been charged, and we’re still keeping your seats. You can continue, or pay another way.
notice-provider_down = We can’t reach our payment provider.
notice-provider_down-next = You haven’t been charged, and we’re still keeping your seats. Please try again in a moment.
notice-provider_refuses = Our payment provider can’t take this payment.
notice-provider_refuses-next = You haven’t been charged. Please pay another way, or contact the box office.

## Back in another browser

elsewhere-paid = Your payment has arrived
elsewhere-paid-lead = To see your order, go back to the browser in which you ordered, and open “My tickets” there.
elsewhere-pending = Your payment isn’t confirmed yet
elsewhere-pending-lead = Please don’t pay again. To follow it, go back to the browser in which you ordered, and open “My tickets” there.
elsewhere-unpaid = This payment wasn’t made
elsewhere-unpaid-lead = You haven’t been charged for it. To try again, go back to the browser in which you ordered, and open “My tickets” there.
elsewhere-why = This browser doesn’t know your order. Banking apps often open another one. The box office finds your order by its number, { $number }.

## Bank transfer

order-transfer-title = Pay by bank transfer
order-transfer-head = Please transfer { $amount }
order-transfer-lead = We keep your seats until <b>{ $when }</b>. The money has to reach us by then, so please send it today.
order-transfer-part = We have received { $arrived } of { $total }.
order-transfer-part-next = Please send the rest with the same reference. If it doesn’t arrive in time, you get your money back.
order-transfer-then = Once we have booked the money, your tickets appear on this page and under “My tickets” in this browser. We don’t send an email. The box office finds your order by its number, { $number }.
transfer-accountHolder = Account holder
transfer-iban = IBAN
transfer-bic = BIC
transfer-reference = Reference
transfer-reference-why = Please give exactly this reference. It tells us that the money is yours.
transfer-copy = Copy
transfer-copied = Copied
transfer-code = QR code of this transfer
transfer-code-how = Or scan this with your banking app.
transfer-no-account = We can’t show the bank account at the moment. Please contact the box office.
transfer-other = Pay another way
transfer-other-text = You pay the whole price, and get your tickets straight away. Whatever you have transferred, you get back.
invoice = Pro forma invoice
invoice-from = From
invoice-to = To
invoice-date = Date

## The sandbox

sandbox = Test payment
sandbox-open = Pay { $amount }
sandbox-open-lead = This page stands in for a payment provider, and moves no money. Choose what happens to order { $number }.
sandbox-pay = Pay
sandbox-do-bank = Ask my bank first (3-D Secure)
sandbox-do-later = Pay, confirmed in 20 seconds
sandbox-do-decline = Decline the card
sandbox-back = Go back without paying
sandbox-bank = Your bank asks
sandbox-bank-lead = Do you approve a payment of { $amount } for order { $number }?
sandbox-approve = Approve
sandbox-refuse = Refuse
sandbox-over = This payment is closed
sandbox-over-lead = Nothing more can be chosen for order { $number } here.
sandbox-return = Back to your order
sandbox-faults = Make something go wrong
sandbox-stay = Don’t go back to the order afterwards
sandbox-notices = The shop is told
sandbox-notices-atOnce = at once
sandbox-notices-late = 8 seconds late
sandbox-notices-twice = twice
sandbox-notices-outOfOrder = out of order
sandbox-notices-never = never
sandbox-refunds = The first refund
sandbox-refunds-arrive = arrives
sandbox-refunds-hang = hangs for 2 minutes
sandbox-refunds-fail = fails
sandbox-refunds-bounce = comes back
