# The readiness check.

ready-review = Check these points before the sale
ready-published = It’s listed in the shop. Resolve the points below before the sale opens.
ready-failed = We couldn’t check whether this sale is ready. Reload the page to try again.
ready-elsewhere = { $count ->
    [one] On one date:
   *[other] On { $count } dates:
}
ready-on = This affects:
ready-also-on = This also affects:
ready-unchecked = { $count ->
    [one] We couldn’t check whether one other date is ready. Reload the page to try again.
   *[other] We couldn’t check whether { $count } other dates are ready. Reload the page to try again.
}
ready-unchecked-short = Readiness unknown
ready-beacon-value = Published value
ready-beacon-wrong = This isn’t the value that was announced for this draw. Copy all of it.
ready-beacon-draw = Draw now
ready-no_payment_method = Nobody can pay: there is no payment method.
ready-no_payment_method-short = No payment method
ready-no_payment_method-next = Ask your operator to connect a payment provider, or save your bank account and offer bank transfers.
ready-no_payment_method-link = Add a bank account
ready-no_transfers-next = Offer bank transfers with a last date that leaves buyers time to pay, or ask your operator to connect a payment provider.
ready-no_transfers-link = Enable bank transfers
ready-no_access_codes = Nobody can buy in the presale: there are no access codes.
ready-no_access_codes-short = No access codes
ready-no_access_codes-next = Create or import codes, or set a shared one.
ready-no_access_codes-link = Add codes
ready-no_general_sale = No general sale follows the presale.
ready-no_general_sale-short = No general sale
ready-no_general_sale-next = Until you schedule one, only people with a code can buy.
ready-no_general_sale-link = Schedule it
ready-beacon_unreachable = The draw needs public randomness, which we can’t reach.
ready-beacon_unreachable-short = Randomness unreachable
ready-beacon_unreachable-next = Ask your operator to check the gateways’ drand URL. Otherwise you’ll have to enter the random value by hand.
ready-beacon_unreachable-link = See the draw’s settings
ready-draw_overdue = The draw is waiting for its public randomness.
ready-draw_overdue-short = Draw overdue
ready-draw_overdue-next = Nobody can buy until it arrives. Copy the whole published value, and paste it here.
ready-draw_overdue-link = Open the value
ready-timetable_conflict = Some times don’t fit together.
ready-timetable_conflict-short = Times don’t fit
ready-phase_time-next = Check when a sale phase begins.
ready-type_time-next = Check when a ticket type ends.
ready-promo_time-next = Check when a promo code ends.
ready-day_time-next = Check the time of an entry day.
ready-transfers_time-next = Check the last date for bank transfers.
ready-returns_time-next = Check the return deadline.
ready-closing_time-next = Check when the sale closes.
ready-timetable_conflict-link = Correct the time
ready-no_email = This sale needs email, and none is being sent.
ready-no_email-short = No email
ready-no_email-next = Verified addresses, ballots, waiting lists and withheld codes depend on it. Ask your operator to set up or restart email.
ready-late_codes = The emails with the entry codes may arrive after the doors open.
ready-late_codes-short = Entry codes too late
ready-late_codes-next = Show the codes at least { $hours } hours before the start.
ready-late_codes-link = Resale terms
ready-shared_shard = This large sale shares its capacity with other sales.
ready-shared_shard-short = Shared capacity
ready-shared_shard-next = They could slow each other down. Use dedicated capacity, or ask your operator to add a shard if none is free.
ready-shared_shard-link = Capacity
ready-opening_clash = Another large sale opens on the same server at about the same time.
ready-opening_clash-short = Two large openings
ready-opening_clash-next = They could slow each other down. Open at least two hours earlier or later, or ask your operator to add capacity.
ready-opening_clash-link = Change the opening time
ready-above_payment_limit = The admission rate is above your payment provider’s limit.
ready-above_payment_limit-short = Rate too high for payments
ready-above_payment_limit-next = The queue admits up to { $rate } people a minute, but your provider accepts about { $max } payments a minute across all your events.
ready-above_payment_limit-link = Lower the rate
ready-above_daily_email_limit = This ballot has more entrants than can be emailed in a day.
ready-above_daily_email_limit-short = Too many entrants for email
ready-above_daily_email_limit-next = It has { $rate } entries, but only { $max } such emails a day can be sent, so its news would arrive days late. Invitations and tickets go first. Ask your operator to raise the mail server’s limit.
ready-above_email_limit = The admission rate is above the mail server’s limit.
ready-above_email_limit-short = Rate too high for email
ready-above_email_limit-next = The queue admits up to { $rate } people a minute, but only { $max } emails a minute can be sent, so tickets would arrive late.
ready-above_email_limit-link = Lower the rate
