## Payment methods

payment-method-page = Card or other online payment
payment-method-page-hint = You’ll be redirected to pay securely.
payment-method-transfer = Bank transfer
payment-method-transfer-hint = We’ll hold your seats until { $when }. You’ll get your tickets once we’ve received your payment.
payment-method-test = Test mode: online payments and test cards won’t be charged.
payment-method-none = No payment methods are available right now. Please contact the organiser.

## Pending payments

order-leaving-title = Redirecting to payment
order-leaving-head = Redirecting to payment
order-leaving-lead = You’ll pay { $amount } on our payment provider’s secure page, then return here for your tickets.
order-leaving-go = Continue to payment
order-leaving-back = Back to order
order-checking-title = Checking your payment
order-checking-head = We’re checking your payment
order-checking-lead = We haven’t had confirmation of your { $amount } payment yet. If you’ve paid, please don’t pay again.
order-checking-go = I haven’t paid yet
order-unpaid-head = This order is awaiting payment
order-unpaid-lead = Your tickets will appear here once we’ve received your payment. To pay, use the device you ordered on.
order-pending-title = Waiting for your bank
order-pending-head = We’re waiting for your bank
order-pending-lead = Your payment of { $amount } is being processed. Please don’t pay again. Your tickets will appear here and under “My tickets” once it’s confirmed.
order-awaited-until = We’ll hold your seats for another { $time }. If your payment arrives later, you’ll get them if they’re still available; otherwise we’ll refund you.
order-awaited-again = This page will refresh in { $time }.
order-awaited-look = Check again
order-cancel-money = If your payment arrives later, we’ll refund it.
order-may-arrive = If you’ve paid, please don’t pay again.
order-may-arrive-next = Your payment may still be on its way. When it arrives, you’ll get these seats if they’re still available; otherwise we’ll refund you.
order-mismatch = Your payment didn’t match your order total, so we’ll refund it. Your order is still unpaid.
order-unbought-late = Order { $number } wasn’t completed: we didn’t receive the full amount while the seats were available.
order-unbought-barred = Order { $number } wasn’t completed, because the organiser has blocked its card, email address or account for this sale. That can also happen if somebody else has used the same card or address.
order-barred-contact = If you think that this is a mistake, contact:
order-unbought-canceled = Order { $number } wasn’t completed because it was cancelled.
order-back-pending = Your refund is being processed.
order-back-failed = The refund didn’t go through, so we’ll try again. If your card or bank account has changed, please contact the organiser.
order-back-by_hand = The organiser will send this refund manually to the account you paid from, which can take a few days longer. If you paid at the box office, please collect it there.
notice-payment_unfinished = You haven’t finished paying.
notice-payment_unfinished-next = You haven’t been charged, and we’re still holding your tickets. Try again or choose another payment method.
notice-provider_down = We can’t reach our payment provider.
notice-provider_down-next = You haven’t been charged, and we’re still holding your tickets. Please try again in a moment.
notice-provider_refuses = We couldn’t process this payment.
notice-provider_refuses-next = You haven’t been charged. Please choose another payment method or contact the organiser.

## Back in another browser

elsewhere-paid = Payment received
elsewhere-paid-lead = To see your order, open “My tickets” in the browser you ordered from.
elsewhere-paid-mailed = Check your email for your confirmation and tickets. You can close this page.
elsewhere-pending = Your payment isn’t confirmed yet
elsewhere-pending-lead = Please don’t pay again. To check its status, open “My tickets” in the browser you ordered from.
elsewhere-pending-mailed = Please don’t pay again. We’ll email your tickets once it’s confirmed.
elsewhere-unpaid = Payment not completed
elsewhere-unpaid-lead = You haven’t been charged. To try again, open “My tickets” in the browser you ordered from.
elsewhere-why = Your order number is { $number }.

## Bank transfer

order-transfer-title = Pay by bank transfer
order-transfer-head = Please transfer { $amount }
order-transfer-lead = We’ll hold your seats until <b>{ $when }</b>. Your payment must reach us by then, so please send it today.
order-transfer-part = We’ve received { $arrived } of { $total }.
order-transfer-part-next = Please send the rest with the same reference. If it doesn’t arrive in time, we’ll refund you.
order-transfer-then = Once we’ve received your payment, your tickets will appear on this page and under “My tickets” in this browser. We won’t send an email. Your order number is { $number }.
transfer-accountHolder = Account holder
transfer-iban = IBAN
transfer-bic = BIC
transfer-reference = Reference
transfer-reference-why = Use this exact reference so we can match your payment.
transfer-copy = Copy
transfer-copied = Copied
transfer-code = QR code for this bank transfer
transfer-code-how = Scan with your banking app
transfer-no-account = Our bank details aren’t available right now. Please contact the organiser.
transfer-other = Pay another way
transfer-other-text = Pay the full amount now to get your tickets straight away. We’ll refund anything you’ve already sent.
invoice = Pro forma invoice
pro-forma-due = Payment is due by { $when }. This is not a tax invoice. The tickets follow the payment.
invoice-from = From
invoice-to = To
invoice-date = Date

## The sandbox

sandbox = Test payment
sandbox-open = Pay { $amount }
sandbox-open-lead = This is a test payment for order { $number }. Choose an outcome; you won’t be charged.
sandbox-pay = Pay now
sandbox-do-bank = Pay with 3-D Secure
sandbox-do-later = Pay with a 20-second delay
sandbox-do-decline = Decline payment
sandbox-back = Cancel and go back
sandbox-bank = Verify your payment
sandbox-bank-lead = Do you approve a payment of { $amount } for order { $number }?
sandbox-approve = Approve
sandbox-refuse = Deny
sandbox-over = This payment is closed
sandbox-over-lead = The test payment for order { $number } has ended.
sandbox-return = Back to order
sandbox-faults = Simulate a failure
sandbox-stay = Don’t redirect back to the order
sandbox-notices = Webhook delivery
sandbox-notices-atOnce = Immediately
sandbox-notices-late = After 8 seconds
sandbox-notices-twice = Twice
sandbox-notices-outOfOrder = Out of order
sandbox-notices-never = Never
sandbox-refunds = First refund
sandbox-refunds-arrive = Succeeds
sandbox-refunds-hang = Stays pending for 2 minutes
sandbox-refunds-fail = Fails
sandbox-refunds-bounce = Is returned by the bank
