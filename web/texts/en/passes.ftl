## Sending a ticket

pass-send = Send to a friend
pass-send-head = Send this ticket
pass-send-how = We’ll email your friend a link. When they accept, they’ll get the ticket with a new entry code.
pass-send-email = Your friend’s email address
pass-send-warning = Your copy of this ticket, including any printout, will stop working straight away. You can cancel the transfer until your friend accepts it.
pass-send-button = Send ticket
pass-sent-pending = Sent to { $email }. Not accepted yet.
pass-sent-erased = Sent to someone whose details have been erased.
pass-sent-accepted = Accepted by { $email }.
pass-take-back = Cancel transfer
pass-scanned = Checked in
pass-back = Back to my tickets
pass-done-sent = We’re emailing the ticket to your friend.
pass-done-sent-next = Your old entry code for it no longer works.
pass-done-taken-back = The ticket is yours again, with a new entry code.
pass-done-taken-back-next = Use the code on this page. Earlier printouts and emails of this ticket no longer work.
pass-done-accepted = You’ve accepted the ticket.
pass-done-accepted-next = You can open it again at any time from the link in your email.
pass-done-returned = Your return is confirmed.
pass-done-returned-next = The returned tickets are no longer valid.

## Why a ticket cannot be sent, taken back or returned

pass-refusal-pass_not_valid = This ticket is no longer valid.
pass-refusal-pass_transferred = This ticket now belongs to the person who accepted it.
pass-refusal-pass_used = This ticket has already been scanned at the door.
pass-refusal-transfer_pending = You’ve sent this ticket to someone. Cancel the transfer first.
pass-refusal-transfer_accepted = The ticket has already been accepted, so you can’t cancel the transfer. Ask your friend to send it back.
pass-refusal-too_many_transfers = This ticket has been sent ten times and can’t be sent again.
pass-refusal-too_many_requests = Too many tickets from this order have been sent in the last hour. Please try again later.
pass-refusal-not_relayed = Ticket transfers aren’t available in this shop.
pass-refusal-returns_not_allowed = The organiser doesn’t accept returns for this event.
pass-refusal-returns_closed = The deadline for returns has passed.
pass-refusal-nobody_waiting = You can only return this ticket when someone on the waiting list wants one in its price band. Please try again later.
pass-refusal-nothing_chosen = Choose at least one ticket.
pass-refusal-amount_changed = The refund has changed, so nothing was returned. Please check the new amount.

## Receiving a ticket

received-pending-head = You’ve been sent a ticket
received-pending-text = Accept it to get your entry code. It’s free, and you don’t need an account.
received-accept = Accept ticket
received-accepted-head = Your ticket
received-accepted-text = Show this ticket at the door, on your phone or printed. Anyone with the link to this page can use it.
received-code = Entry code
received-forwarded-head = You’ve sent this ticket to someone else
received-taken-back-head = This transfer was cancelled
received-taken-back-text = The sender cancelled the transfer before you accepted the ticket. If they send it again, you’ll get a new link.
received-void-head = This ticket is no longer valid
received-void-text = Any refund will go to the person who bought the ticket.

## Returning tickets

return-offer = Can’t go?
return-or-send = You can send a ticket to a friend for free.
return-head = Return tickets
return-until = You can return tickets until { $when }.
return-choose = Which tickets do you want to return?
return-nothing = This order has no valid tickets.
return-next = Continue
return-confirm-head = { $count ->
    [one] Return this ticket?
   *[other] Return these { $count } tickets?
}
return-amount = We’ll refund { $amount }.
return-provider = It will go to the original payment method and may take a few days.
return-manual = The organiser will send it by bank transfer, which may take a few days.
return-no-refund = There is nothing to refund.
return-final = Returned tickets will stop working straight away and go back on sale. You can’t undo this.
return-confirm = { $count ->
    [one] Return ticket
   *[other] Return tickets
}

## For organisers

terms-returns = Returns
terms-returns-on = Customers can return tickets until the deadline.
terms-returns-off = Returns are disabled.
terms-returns-how = A returned ticket is refunded in full and goes to the waiting list or back on sale. You’ll need to refund bank transfers manually.
terms-returns-until = Return deadline ({ $zone })
terms-returns-waitlist = Only while someone on the waiting list wants the ticket’s price band
terms-returns-allow = Allow returns
terms-returns-save = Save return settings
terms-returns-stop = Stop accepting returns
form-done-returns = Return settings saved.
form-error-returns-until = Choose a time in the future, no later than the start of the performance.
guests-sent = { $count } transferred: admit by QR code only
office-passes = Transfers and check-ins
office-pass-inside = Checked in at { $door }, { $when }.
office-pass-left = Checked out.
office-note-returned = Returned by the customer

## Emails, in plain text

email-pass-seat = Ticket: { $seat }
email-pass-from = Sent by: { $name }
email-pass-accept = View and accept ticket
email-pass-invitation-subject = You’ve been sent a ticket for { $show }, { $date }
email-pass-invitation-head = You’ve been sent a ticket
email-pass-invitation-text = Accept the ticket to get your entry code. It’s free. If you weren’t expecting it, you can ignore this email.
email-pass-received-subject = Your ticket for { $show }, { $date }
email-pass-received-head = Here is your ticket
email-pass-received-text = Show this ticket at the door, on your phone or printed.
email-pass-taken-back-subject = Ticket transfer cancelled: { $show }
email-pass-taken-back-head = The transfer was cancelled
email-pass-taken-back-text = The sender cancelled the transfer before you accepted the ticket. You don’t need to do anything.
email-pass-accepted-subject = Your ticket for { $show } was accepted
email-pass-accepted-head = Your ticket was accepted
email-pass-accepted-text = The ticket you sent has a new entry code. Your old code for it no longer works.
email-pass-accepted-by = { $email } now has the ticket: { $seat }
email-pass-new-code-subject = Your new entry code for { $show }, { $date }
email-pass-new-code-head = Your ticket has a new code
email-pass-new-code-text = You’ve cancelled a ticket transfer. Use the code in this email: earlier printouts and emails of that ticket no longer work.
email-pass-new-code-for = The new code is for: { $seat }
email-pass-voided-subject = Your ticket is no longer valid: { $show }, { $date }
email-pass-voided-head = Your ticket was cancelled
email-pass-voided-text = { $house } has cancelled the ticket you were sent. Any refund will go to the person who bought it.
email-pass-canceled-subject = Cancelled: { $show }, { $date }
email-pass-canceled-head = This event has been cancelled
email-pass-canceled-text = We’re sorry: this event has been cancelled, so the ticket you were sent is no longer valid. Any refund will go to the person who bought it.
email-pass-moved-subject = New date for { $show }: { $date }
email-pass-moved-head = This event has been rescheduled
email-pass-moved-text = We’re sorry for the change. The ticket you were sent is valid for the new date.
email-returned-subject = Your return for { $show }, { $date }
email-returned-head = Your return is confirmed
email-returned-text = You’ve returned tickets from order { $order }. The returned tickets are no longer valid.
email-tickets-left-sent = Your order still has valid tickets. Any that you’ve sent to other people aren’t shown here.
pass-received-list = Tickets sent to you
pass-received-list-pending = Not accepted yet
email-pass-unpaid-subject = Your ticket isn’t valid at the moment: { $show }, { $date }
email-pass-unpaid-head = Your ticket isn’t valid at the moment
email-pass-unpaid-text = The payment for the ticket you were sent has been reversed. Please contact the person who bought it. We’ll email you if it becomes valid again.
email-pass-restored-subject = Your ticket is valid again: { $show }, { $date }
email-pass-restored-head = Your ticket is valid again
email-pass-restored-text = The ticket you were sent has now been paid for.
email-pass-number = Ticket { $number }
pass-return = Return
received-from = { $name } has sent you a ticket
wallet-swipe = { $count } tickets. Swipe for the next.
return-until-waitlist = You can return tickets until { $when }, if someone on the waiting list wants them.
returns-never = Tickets are non-refundable unless the event is cancelled.
email-tickets-void = No longer valid: { $seats }. The tickets below remain valid.
office-print-tickets = Print tickets
office-codes-withheld = Entry codes are withheld until shortly before the event. You can print the tickets then.
office-codes-withheld-until = Entry codes are withheld until { $when }. You can print the tickets then.
office-erased = Personal data erased
pass-refusal-wheelchair_space_required = Please return the companion’s ticket together with the wheelchair space. If your companion has accepted theirs, contact the organiser.
