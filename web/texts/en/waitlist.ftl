# The waiting list: buyers' pages

waitlist = Waiting list
waitlist-open = Waiting list open
waitlist-invitation = Join the waiting list for a chance to buy any tickets that become available.
waitlist-before-queue = Released tickets are offered to the waiting list first.
waitlist-see = You’re number { $position }. View details
waitlist-join = Join the waiting list
waitlist-join-lead = If tickets become available, we’ll hold them for you for up to { $span }. It’s free to join, with no obligation to buy.
waitlist-price = Each ticket currently costs { $amount }.
waitlist-together = Seats must be together
waitlist-phone = Mobile number (optional)
waitlist-privacy = We’ll only use your details for this waiting list, and will delete them afterwards.
waitlist-no-contact = We can’t notify you, so please check this page regularly for an offer.
waitlist-accessible = For wheelchair spaces, please contact the organiser.
waitlist-wheelchair-link = Request a wheelchair space
waitlist-wheelchair-lead = Keep your place: you can buy a wheelchair space in your turn. Once the other tickets are gone, we offer the remaining spaces to those who have requested one, and hold each for up to { $span }.
waitlist-wheelchair-privacy = Please request a space only if you or somebody with you needs it. We ask for no proof, and delete the request with your entry.
waitlist-wheelchair-turn = Keep your place: we offer wheelchair spaces only once the other tickets are gone.
waitlist-companions = Companions
waitlist-request-wheelchair = { $count ->
    [one] { $count } wheelchair space
   *[other] { $count } tickets, including a wheelchair space
}
waitlist-dates-lead = Choose a date. You can make one request for each.
waitlist-follows-draw = The list follows the places in the last sale round, so joining early gives no advantage, and your position can change. People without an unused place come last.
waitlist-awaits-draw = You’ll get your position once the order of the last sale round is decided.
waitlist-skipped = You have another offer, a basket or an unpaid order. You keep your position, but get no offer here until that is settled.
waitlist-needs_place-head = Join the queue first
waitlist-needs_place-lead = To request a wheelchair space, you need a place in the queue or the ballot. If the sale has several rounds, join the last one.
waitlist-no_spaces-head = Wheelchair spaces can’t be requested here
waitlist-no_spaces-lead = Please contact the organiser.
waitlist-leave-lead-tour = You’ll get no more offers for this date, and may lose your position.
form-error-waitlist-category = This price is no longer available. Choose another.
form-error-waitlist-address-limit = With the tickets already ordered for this email address, this request would exceed the ticket limit.
waitlist-seats-fit = Good news: matching tickets are available now.
waitlist-back = Back to event
waitlist-waiting-head = You’re on the waiting list
waitlist-position = Your position
waitlist-request = { $count ->
    [one] { $count } ticket
   *[other] { $count } tickets
}
waitlist-request-any = any price
waitlist-request-together = seats together
waitlist-notified = We’ll notify you at { $ways } if tickets become available. You can close this page.
waitlist-first-fit = Offers go out in order, but someone who wants fewer tickets or a different price may get one before you. The list closes when sales end.
waitlist-exists = You’re already on the waiting list. To change your request, leave and join again.
waitlist-address-taken = This email is already on the waiting list for this date. We’ll email you if tickets become available.
waitlist-paused = The organiser has paused the waiting list. You won’t lose your position.
waitlist-change-contact = Change contact details
waitlist-leave = Leave the waiting list
waitlist-leave-lead = You’ll lose your position. If you join again, you’ll start at the back.
waitlist-not_yet-head = The waiting list isn’t open yet
waitlist-not_yet-lead = It will open once all tickets are sold, including those in other customers’ baskets.
waitlist-after_rounds-head = The waiting list isn’t open yet
waitlist-after_rounds-lead = Another sale round is still to come. The list opens after that, once this date has sold out.
waitlist-closed-head = The waiting list isn’t available
waitlist-closed-lead = This date has no waiting list, or sales have ended.
waitlist-left-head = You’ve left the waiting list
waitlist-left-lead = We won’t send you any more offers for this date, and will delete your details within a week.
waitlist-offer_ended-head = This offer is no longer available
waitlist-offer_ended-lead = It has expired or was declined, or its order was cancelled.
waitlist-offer_ended-next = You can join the waiting list again.
waitlist-offer_bought-head = You’ve bought these tickets
waitlist-offer_bought-lead = They’re in your confirmation email. If you can’t find it, we can send it again.
form-error-waitlist-too-many = This request can’t be met here. Choose fewer tickets or another price, or allow separate seats.
waitlist-offer-head = Your waiting list offer
waitlist-offer-until = We’ll hold these tickets for you until { $when }, then offer them to the next person. This offer can’t be changed or extended.
waitlist-decline = Decline offer
waitlist-decline-lead = We’ll offer the tickets to the next person and remove you from the waiting list.
waitlist-decline-button = Yes, decline

# The organiser's page

org-part-waitlist = Waiting list
waitlist-org-open = Customers can join if no available seats match their request.
waitlist-org-not-open = The waiting list is on, but customers can’t join yet: tickets aren’t on sale, or people are still in the queue.
waitlist-org-off = The waiting list is off.
waitlist-org-no-mail = Customers won’t be emailed about their offers.
waitlist-org-waiting = Waiting
waitlist-org-seats = Tickets requested
waitlist-org-offered = Open offers
waitlist-org-wheelchair = Wheelchair requests
waitlist-org-demand = Demand by price band
waitlist-org-empty = Nobody is waiting.
waitlist-org-settings = Settings
waitlist-org-enabled = Turn on the waiting list
waitlist-org-enabled-hint = Released seats are held for the first matching request. If you turn this off, customers stay on the list but get no offers. Wheelchair spaces are still offered.
waitlist-org-open-early = Open before the performance sells out
waitlist-org-open-early-hint = Customers can then join while others wait in the queue, and get released seats before them.
form-offer-seconds = Time to accept an offer
form-offer-seconds-hint = After this time, the seats go to the next person. Changing it doesn’t affect open offers.
form-done-waitlist = Waiting list settings saved.

# The erasure page

privacy-records = The email will also be removed from these records. Its waiting list entries will end, and transferred tickets will stay valid.
privacy-record-entry = Waiting list entry:
privacy-record-transfer = Ticket received:

# The offer's email, SMS and push notification

email-offer-subject = We’re holding tickets for you: { $show }
email-offer-head = We have tickets for you
email-offer-text = You joined the waiting list for this event, and matching tickets are now available.
email-offer-by = Buy them for { $amount } by { $when }. After that, we’ll offer them to the next person.
email-offer-button = Go to checkout
email-offer-decline = If you no longer want the tickets, please open the link and decline the offer.
email-offer-secret = Don’t forward this email: the link gives access to your offer and your other tickets for this event. If you didn’t join this waiting list, you can ignore this email.
email-offer-short = We’re holding tickets for { $show } for you until { $when }: { $link }
email-waitlist-moved-head = This event has a new date
email-waitlist-moved-text = You’re on the waiting list for this event, which has been rescheduled. You keep your place, and any tickets we offer you are for the new date.
email-waitlist-canceled-head = This event has been cancelled
email-waitlist-canceled-text = You were on the waiting list for this event. We’re sorry, the list is now closed, and any offer of tickets has ended.
email-waitlist-button = View event
email-joined-subject = You’re on the waiting list: { $show }, { $date }
email-waitlist-joined-head = You’re on the waiting list
email-waitlist-joined-text = We’ll email you if tickets become available for you. To see your position or leave the list, open the event on the device you joined with.
email-unlisted-subject = You’re no longer on the waiting list: { $show }, { $date }
email-waitlist-unlisted-head = You’re no longer on the waiting list
email-waitlist-left-text = You’ve left the waiting list for this date, or declined its offer. We won’t offer you any more tickets unless you join again.
email-waitlist-expired-text = We held tickets for you, but the offer has expired. You can join the waiting list again.
email-waitlist-closed-text = Sales for this date have ended, so the waiting list has closed. We’re sorry that we couldn’t offer you tickets.
email-waitlist-replaced-text = The organiser has replaced the sale for this date, which has closed its waiting list. Open the event to look for tickets, or to join the new list.
email-waitlist-limit-text = Tickets became available, but with those already bought by you or with this email address, they would exceed the ticket limit. If you can still buy fewer, you can join again.
email-waitlist-revoked-text = The organiser has withdrawn the access code with which you joined the waiting list. Any offer of tickets has ended too.
email-waitlist-excluded-text = The organiser has ended your entry on the waiting list, and any offer of tickets with it.
