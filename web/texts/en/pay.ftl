## The checkout

seats-kept-for = Tickets held for
pay-head = Checkout
pay-who = Your details
pay-name = Name
pay-email = Email address
pay-email-hint = We’ll only use this to contact you about your order. Your tickets will appear here after payment, not by email.
pay-how = Payment method
pay-sandbox = Test mode: you won’t be charged.
card-pays = Test card (accepted)
card-declines = Test card (declined)
card-missing = Choose a payment method
card-wrong = We don’t recognise this card. Choose another one.
name-missing = Enter your name. It appears on your tickets.
name-missing-short = Enter your name
name-wrong = This name contains a character we can’t use. Please type it again.
name-wrong-short = Check your name
name-too_long = This name is too long.
name-too_long-short = The name is too long
buyer-email-missing = Enter your email address.
buyer-email-missing-short = Enter your email address
buyer-email-no_at = This email address is missing an @.
buyer-email-no_at-short = The email address is missing an @
buyer-email-wrong = Enter an email address like name@example.com.
buyer-email-wrong-short = Check your email address
buyer-email-too_long = This email address is too long.
buyer-email-too_long-short = The email address is too long
buyer-email-meant = Did you mean { $email }?
buyer-email-insist = If your email is correct, just continue.
buyer-email-use = Use { $email }
pay-wrong = Please check your details
pay-wrong-title = Please check your details
pay-amount = Pay { $amount }
pay-later = Place order
pay-free = Get free tickets
pay-busy = Processing…
pay-unanswered = This is taking longer than usual. Please don’t pay again.
pay-trying = Keep this page open: we’ll keep trying, and you won’t be charged twice.
pay-given-up = We still can’t connect. Once you’re back online, try again or check “My tickets”. You won’t be charged twice.
returns-none = Tickets are non-refundable unless the event is cancelled or the organiser offers returns.
back-to-seats = Change selection
pay-what = Order summary
all-fees = Includes all fees

## Seats that are no longer held, and tickets that were bought

seats-not-kept = Your reservation has expired
loss-time = Your tickets were released because time ran out.
loss-removed = These seats are no longer in your basket. You may have removed them in another tab.
loss-cookies = We can’t find your basket.
loss-next = You haven’t been charged. You can choose seats again.
loss-cookies-next = Your cookies were deleted or are blocked. Allow cookies for this site, then choose your seats again.
retake-free = They’re still available, so you can reserve them again. You haven’t been charged.
retake-taken = They’re no longer all available. You haven’t been charged, and we’ve saved your details.
retake-outside = Your turn has ended, too. You haven’t been charged, and we’ve saved your details.
retake-short = Reserve again
retake-free-button = Reserve these seats again
retake-taken-button = Choose other seats
retake-outside-button = Back to event
bought = { $count ->
    [one] You have { $count } ticket for this date.
   *[other] You have { $count } tickets for this date.
}
bought-see = { $count ->
    [one] View ticket
   *[other] View tickets
}

## An order that is not paid yet

order-to_pay-title = Complete your payment
order-to_pay-head = Complete your payment
order-cancel = Cancel this order
order-cancel-lost = Your tickets will go back on sale.
order-cancel-button = Cancel order
order-email-change = Change email
order-email-hint = Links in earlier emails about this order will stop working.
order-email-save = Save email
order-email-saved = We’ve changed your email for this order.
order-email-refused = To change the email for this order, please contact the organiser.
order-email-limit = This order would take that email address over the ticket limit.
unpaid-order = Your { $amount } order is awaiting payment.
unpaid-for = Tickets held for { $time }.
unpaid-until = Due by { $when }.
unpaid-view = View order

## Form results

notice-extended = We’ve extended your reservation.
notice-hold_gone = Your reservation has expired.
notice-hold_gone-next = Time ran out, or you removed the seats in another tab. You haven’t been charged and can choose again.
notice-no_more_time = We can’t hold your seats any longer.
notice-no_more_time-next = Please pay before time runs out.
notice-address_limit = { $max ->
    [one] The limit is { $max } ticket per email address, and this one already has { $taken }.
   *[other] The limit is { $max } tickets per email address, and this one already has { $taken }.
}
notice-address_limit-next = The limit covers all orders with this email. You haven’t been charged, and we’re still holding your tickets.
notice-hold_changed = Your seats have changed in another tab.
notice-hold_changed-next = You haven’t been charged. Please check them before you pay.
notice-card_declined = Your bank declined the card.
notice-card_declined-next = You haven’t been charged, and we’re still holding your tickets. Please try another card.
notice-payment_in_progress = A payment for this order is already in progress.
notice-payment_in_progress-next = You won’t be charged twice. The result will appear here shortly.

## Ticket types and promo codes

reduced-available = Reduced prices available
reduced-at-checkout = Reduced prices are applied at checkout.
choices-head = Your tickets
choices-place = { $area }, ticket { $number }
choices-full-price = Full price
choices-update = Update total
promo-ask = Have a promo code?
promo-label = Promo code
promo-apply = Apply
promo-applied = We’ve applied your code.
promo-unused = Your code is valid. Any ticket type that it unlocks is listed above.
promo-remove = Change or remove it to continue.
discount = Discount
discount-code = Discount ({ $code })

## Refusals of ticket types and promo codes, by problem code. `$max` is the problem's `max`.

pricing-promo_code_unknown = We don’t recognise this promo code.
pricing-promo_code_expired = This promo code has expired.
pricing-promo_code_used_up = This promo code has been used up.
pricing-too_many_tries = You or others on your network have tried too many codes. Please wait a few minutes, or sign in.
pricing-ticket_type_not_available = A ticket type that you chose isn’t available for this seat.
pricing-ticket_type_limit = { $max ->
    [one] You can order only one ticket of this type.
   *[other] You can order up to { $max } tickets of this type.
}
pricing-wheelchair_space_required = Each companion ticket needs a wheelchair space in the same order.
pricing-amount_changed = The total has changed. Please check it before you continue.
pay-email-consent = We need it for your order and your tickets.
promo-new-total = Code applied. Your new total is { $amount }.
email-discount = Discount included ({ $code })
