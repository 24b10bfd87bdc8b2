## The till

seats-kept-for = Seats kept for
pay-who = Who is buying?
pay-name = Your name
pay-email = Your e-mail
pay-email-hint = It is noted with your order. No e-mail is sent: your tickets show here, and under “My tickets” on this device.
pay-how = How do you want to pay?
pay-sandbox = This is only a test: nothing is charged.
card-pays = Test card that pays
card-declines = Test card that the bank declines
card-missing = Choose a card
card-wrong = This card is not known. Choose another one.
name-missing = Please write your name. It stands on your tickets.
name-missing-short = Your name is missing
name-wrong = This name has a letter in it that cannot be read. Please write it again.
name-wrong-short = The name needs another look
name-too_long = This name is too long.
name-too_long-short = The name is too long
email-missing = Please write your e-mail address. It is noted with your order.
email-missing-short = Your e-mail is missing
email-no_at = There is no @ in this address.
email-no_at-short = The e-mail has no @
email-wrong = This address cannot be right. Please look at it again.
email-wrong-short = The e-mail needs another look
email-too_long = This address is too long.
email-too_long-short = The e-mail is too long
pay-wrong = { $count ->
    [one] One thing needs another look. Nothing was charged, and your seats are still kept.
   *[other] { $count } things need another look. Nothing was charged, and your seats are still kept.
}
pay-wrong-title = Please look again
pay-amount = Pay { $amount }
pay-free = Get the tickets
back-to-seats = Back to the seats
pay-what = What you pay
all-fees = All fees are included.

## An order that is not paid yet

order-to_pay-title = Pay your order
order-to_pay-head = { $amount } to pay
order-to_pay-left = Your seats are kept for { $time }
order-cancel = Cancel this order
order-cancel-lost = Your seats go back on sale. You cannot get them back.
order-cancel-button = Cancel the order
tickets-to = Ordered by { $email }

## How a form went

notice-extended = Your seats are kept longer now.
notice-hold_gone = Your seats are free again.
notice-hold_gone-next = Their time was over, and nothing was charged. You can choose again.
notice-no_more_time = Your seats cannot be kept any longer.
notice-no_more_time-next = Please pay before the time is over.
notice-address_limit = { $max ->
    [one] One e-mail address can have { $max } seat, and this one has { $taken }.
   *[other] One e-mail address can have up to { $max } seats, and this one has { $taken }.
}
notice-address_limit-next = All orders with this address count together. Nothing was charged, and your seats are still kept.
notice-hold_changed = Your seats have changed in another tab.
notice-hold_changed-next = Nothing was paid. Please look at them, then pay.
notice-card_declined = Your bank did not accept the card.
notice-card_declined-next = Nothing was charged, and your seats are still kept. Try another card.
notice-payment_in_progress = This order is being paid already.
notice-payment_in_progress-next = This payment was not made, so nothing is charged twice. In a moment you see here how the other one went.
