## Sending a ticket

pass-send = Send to a friend
pass-send-head = Send this ticket
pass-send-how = We email your friend a link. When they accept, they get the ticket with a new entry code.
pass-send-email = Your friend’s email address
pass-send-warning = Your entry code for this ticket stops working at once, also on paper. You can take the ticket back until your friend accepts it.
pass-send-button = Send ticket
pass-sent-pending = Sent to { $email }. Not accepted yet.
pass-sent-erased = Sent to somebody whose address has been erased.
pass-sent-accepted = Accepted by { $email }.
pass-take-back = Take back
pass-scanned = Scanned at the door
pass-back = Back to my tickets
pass-done-sent = We are emailing the ticket to your friend.
pass-done-sent-next = Your old entry code for it no longer works.
pass-done-taken-back = The ticket is yours again, with a new entry code.
pass-done-taken-back-next = Use the code on this page. Earlier printouts and emails of this ticket no longer work.
pass-done-accepted = You have accepted the ticket.
pass-done-accepted-next = The link in your email opens it again at any time.
pass-done-returned = Your return is confirmed.
pass-done-returned-next = The returned tickets are no longer valid.

## Why a ticket cannot be sent, taken back or returned

pass-refusal-pass_not_valid = This ticket is no longer valid.
pass-refusal-pass_transferred = This ticket now belongs to the person who accepted it.
pass-refusal-pass_used = This ticket has already been scanned at the door.
pass-refusal-transfer_pending = You have sent this ticket to somebody. Take it back first.
pass-refusal-transfer_accepted = The ticket has already been accepted, so you can’t take it back. Ask your friend to send it to you.
pass-refusal-too_many_transfers = This ticket has been sent ten times and can’t be sent again.
pass-refusal-too_many_requests = Too many tickets from this order have been sent in the last hour. Please try again later.
pass-refusal-not_relayed = This shop does not send emails, so tickets can’t be sent.
pass-refusal-returns_not_allowed = The organiser does not accept returns for this show.
pass-refusal-returns_closed = The deadline for returns has passed.
pass-refusal-nobody_waiting = You can return this ticket only while somebody on the waitlist wants its price band. Please try again later.
pass-refusal-nothing_chosen = Choose at least one ticket.
pass-refusal-amount_changed = The refund has changed, so nothing was returned. Please check the new amount.

## Receiving a ticket

received-pending-head = You have been sent a ticket
received-pending-text = Accept it to get your entry code. It costs you nothing, and you don’t need an account.
received-accept = Accept ticket
received-accepted-head = Your ticket
received-accepted-text = At the door, show this code on your phone or on paper. Anyone who has the link to this page can use your ticket.
received-code = Entry code
received-forwarded-head = You have passed this ticket on
received-taken-back-head = This ticket was taken back
received-taken-back-text = The sender took the ticket back before you accepted it. If they send it again, you get a new link.
received-void-head = This ticket is no longer valid
received-void-text = Any refund goes to the person who bought the ticket.

## Returning tickets

return-offer = Can’t come?
return-head = Return tickets
return-until = The deadline for returning tickets is { $when }.
return-choose = Which tickets do you want to return?
return-nothing = This order has no valid tickets.
return-next = Continue
return-confirm-head = { $count ->
    [one] Return this ticket?
   *[other] Return these { $count } tickets?
}
return-amount = The refund is { $amount }.
return-provider = It goes back the way the order was paid, and may take a few days to arrive.
return-manual = The organiser’s staff will pay it by bank transfer, so it does not arrive at once.
return-no-refund = There is nothing to refund.
return-final = Returned tickets stop working at once and go to other buyers. You can’t undo this.
return-confirm = { $count ->
    [one] Return ticket
   *[other] Return tickets
}

## For organisers

terms-returns = Returns
terms-returns-on = Buyers can return tickets until the deadline.
terms-returns-off = Buyers cannot return tickets.
terms-returns-how = A return refunds the full price, and the seat goes to the waitlist or back on sale. You repay bank transfers yourself.
terms-returns-until = Deadline for returns ({ $zone })
terms-returns-waitlist = Only while somebody on the waitlist wants the ticket’s price band
terms-returns-allow = Allow returns
terms-returns-save = Save return settings
terms-returns-stop = Stop accepting returns
form-done-returns = The return settings are saved.
form-error-returns-until = Choose a time in the future, no later than the start of the show.
form-move-returns = The deadline for returns, { $when }, does not move with the show.
form-move-returns-link = Change the deadline
guests-sent = { $count } sent to others: admit by code only
office-passes = Transfers and check-ins
office-pass-inside = Checked in at { $door }, { $when }.
office-pass-left = Checked in, and checked out again.
office-note-returned = Returned by the buyer

## Emails, in plain text

email-pass-seat = Ticket: { $seat }
email-pass-from = Sent by: { $name }
email-pass-accept = See and accept the ticket
email-pass-invitation-subject = You have been sent a ticket for { $show }, { $date }
email-pass-invitation-head = You have been sent a ticket
email-pass-invitation-text = Accept the ticket to get your entry code. It costs you nothing. If you weren’t expecting it, ignore this email.
email-pass-received-subject = Your ticket for { $show }, { $date }
email-pass-received-head = Here is your ticket
email-pass-received-text = At the door, show the code on your phone or on paper.
email-pass-taken-back-subject = The ticket for { $show } was taken back
email-pass-taken-back-head = The ticket was taken back
email-pass-taken-back-text = The sender took this ticket back before you accepted it. You don’t need to do anything.
email-pass-accepted-subject = Your ticket for { $show } was accepted
email-pass-accepted-head = Your ticket was accepted
email-pass-accepted-text = The ticket that you sent has a new entry code. Your old code for it no longer works.
email-pass-accepted-by = { $email } now has the ticket: { $seat }
email-pass-new-code-subject = Your new entry code for { $show }, { $date }
email-pass-new-code-head = Your ticket has a new code
email-pass-new-code-text = You took a ticket back. Use the code in this email: earlier printouts and emails of that ticket no longer work.
email-pass-new-code-for = The new code is for: { $seat }
email-pass-voided-subject = Your ticket is no longer valid: { $show }, { $date }
email-pass-voided-head = Your ticket was cancelled
email-pass-voided-text = { $house } has cancelled the ticket that you were sent. Any refund goes to the person who bought it.
email-pass-canceled-subject = Cancelled: { $show }, { $date }
email-pass-canceled-head = The show is cancelled
email-pass-canceled-text = We’re sorry: the show can’t take place, and the ticket that you were sent is no longer valid. Any refund goes to the person who bought it.
email-pass-moved-subject = New date for { $show }: { $date }
email-pass-moved-head = The show has a new date
email-pass-moved-text = We’re sorry for the change. The ticket that you were sent is valid for the new date.
email-returned-subject = Your return for { $show }, { $date }
email-returned-head = Your return is confirmed
email-returned-text = You have returned tickets from your order { $order }. The returned tickets are no longer valid.
email-tickets-left-sent = Your order still has valid tickets. Those that you have sent to other people are not shown here.
pass-received-list = Tickets sent to you
pass-received-list-pending = Not accepted yet
