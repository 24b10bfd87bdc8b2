## The checkout

seats-kept-for = Seats kept for
pay-head = { $count ->
    [one] Pay for { $count } ticket
   *[other] Pay for { $count } tickets
}
pay-who = Your details
pay-name = Name
pay-email = Email address
pay-email-hint = We use it only to reach you about this order. Your tickets appear here once you have paid, not by email.
pay-how = How would you like to pay?
pay-sandbox = This is only a test: you won’t be charged.
card-pays = Test card (accepted)
card-declines = Test card (declined)
card-missing = Choose how to pay
card-wrong = We don’t recognise this card. Choose another one.
name-missing = Enter your name. It appears on your tickets.
name-missing-short = Enter your name
name-wrong = This name contains a character we can’t use. Please type it again.
name-wrong-short = Check your name
name-too_long = This name is too long.
name-too_long-short = The name is too long
buyer-email-missing = Enter your email address, so that we can reach you about this order.
buyer-email-missing-short = Enter your email address
buyer-email-no_at = This address is missing an @.
buyer-email-no_at-short = The email address is missing an @
buyer-email-wrong = Enter an address like name@example.com.
buyer-email-wrong-short = Check your email address
buyer-email-too_long = This address is too long.
buyer-email-too_long-short = The email address is too long
buyer-email-meant = Did you mean { $email }?
buyer-email-insist = If your address is right as it is, just continue.
buyer-email-use = Use { $email }
pay-wrong = { $count ->
    [one] Please check 1 field
   *[other] Please check { $count } fields
}
pay-wrong-title = Please check your details
pay-amount = Pay { $amount }
pay-free = Get my tickets
pay-busy = One moment…
pay-unanswered = No answer yet. Please don’t pay again.
pay-trying = Keep this page open: we’ll keep trying, and you won’t be charged twice.
pay-given-up = We still can’t get through. Once you’re back online, press “Try now” or look in “My tickets”. You won’t be charged twice.
returns-none = Tickets for a fixed date cannot be returned unless the organiser offers it. If the show is cancelled, you get your money back.
back-to-seats = Back to the seats
pay-what = Your order
all-fees = All fees are included.

## Seats that are no longer held, and tickets that were bought

seats-not-kept = Seats no longer kept
loss-time = Your seats were released because time ran out.
loss-removed = These seats are no longer in your basket. You may have removed them in another tab.
loss-cookies = We no longer recognise this browser.
loss-next = You haven’t been charged for them, and can choose again.
loss-cookies-next = Its cookies were deleted or are blocked, so we can’t tell which seats were yours. Allow cookies for this site, then choose again.
retake-free = They’re still available, so you can take them again. You haven’t been charged, and we’ve kept your details.
retake-taken = They’re no longer all available. You haven’t been charged, and we’ve kept your details.
retake-outside = Your turn has ended, too. You haven’t been charged, and we’ve kept your details.
retake-short = Take them again
retake-free-button = Take these seats again
retake-taken-button = Choose other seats
retake-outside-button = Back to the show
bought = { $count ->
    [one] You have { $count } ticket for this show.
   *[other] You have { $count } tickets for this show.
}
bought-see = { $count ->
    [one] See it
   *[other] See them
}

## An order that is not paid yet

order-to_pay-title = Pay for your order
order-to_pay-head = { $amount } to pay
order-cancel = Cancel this order
order-cancel-lost = Your seats will go back on sale.
order-cancel-button = Cancel the order
tickets-to = Ordered by { $email }

## Form results

notice-extended = We’re keeping your seats for longer.
notice-hold_gone = Your seats are no longer kept for you.
notice-hold_gone-next = Either time ran out, or you removed them in another tab. You haven’t been charged, and can choose again.
notice-no_more_time = We can’t keep your seats any longer.
notice-no_more_time-next = Please pay before time runs out.
notice-address_limit = { $max ->
    [one] The limit is { $max } ticket per email address, and this one already has { $taken }.
   *[other] The limit is { $max } tickets per email address, and this one already has { $taken }.
}
notice-address_limit-next = All orders with this address count towards it. You haven’t been charged, and we’re still keeping your seats.
notice-hold_changed = Your seats have changed in another tab.
notice-hold_changed-next = You haven’t been charged. Please check them before you pay.
notice-card_declined = Your bank declined the card.
notice-card_declined-next = You haven’t been charged, and we’re still keeping your seats. Please try another card.
notice-payment_in_progress = A payment for this order is already under way.
notice-payment_in_progress-next = We haven’t taken this one, so you won’t be charged twice. The result of the first will appear here shortly.
