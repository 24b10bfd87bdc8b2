# The waitlist: buyers' pages

waitlist = Waitlist
waitlist-open = Waitlist open
waitlist-invitation = Tickets sometimes become available again. Join the waitlist, and we’ll reserve them for you when it’s your turn.
waitlist-before-queue = Returned tickets are offered to the waitlist before the queue.
waitlist-see = You are number { $position }. See your entry
waitlist-join = Join the waitlist
waitlist-join-lead = When matching seats become available, we reserve them for you for up to { $span }. Joining is free, and you don’t have to buy.
waitlist-price = Each ticket currently costs { $amount }.
waitlist-together = Only seats next to each other
waitlist-phone = Mobile number (optional)
waitlist-privacy = We use your details only to send you an offer, and delete them when your entry ends.
waitlist-no-contact = We can’t notify you, so please check this page regularly for an offer.
waitlist-accessible = Wheelchair spaces are not offered through the waitlist: please ask the organiser.
waitlist-seats-fit = Matching seats are available now, so you don’t need the waitlist.
waitlist-back = Back to the show
waitlist-waiting-head = You’re on the waitlist
waitlist-position = Your position
waitlist-request = { $count ->
    [one] { $count } ticket
   *[other] { $count } tickets
}
waitlist-request-any = any price
waitlist-request-together = next to each other
waitlist-notified = We’ll write to { $ways } when we have seats for you. You can close this page.
waitlist-first-fit = Seats go to the first entry that they fit. Someone behind you may get an offer sooner if they want fewer seats or another price. Your entry ends when the sale closes.
waitlist-exists = You already have an entry. To ask for other seats, leave the waitlist and join again.
waitlist-address-taken = This email address is already on the waitlist for this show. We’ll write to it when we have seats.
waitlist-paused = The organiser has paused the waitlist. You keep your position, but no offers are made at the moment.
waitlist-change-contact = Change contact details
waitlist-leave = Leave the waitlist
waitlist-leave-lead = You lose your position. If you join again, you start at the end.
waitlist-not_yet-head = The waitlist isn’t open yet
waitlist-not_yet-lead = It opens once the show has sold out. Until then, please buy your tickets in the normal sale.
waitlist-closed-head = There is no waitlist
waitlist-closed-lead = This show has no waitlist, or its sale has ended.
waitlist-left-head = You have left the waitlist
waitlist-left-lead = We have deleted your entry and won’t send you any more offers for this show.
waitlist-offer_ended-head = This offer has ended
waitlist-offer_ended-lead = It has expired, was declined or has already been used.
waitlist-offer_ended-next = If you bought the tickets, you’ll find them in your confirmation email. Otherwise you can join the waitlist again from the show’s page.
waitlist-offer-head = Your offer from the waitlist
waitlist-offer-until = These seats are reserved for you until { $when }. Then they go to the next person. The offer can’t be changed or extended.
waitlist-decline = Decline the offer
waitlist-decline-lead = The seats go to the next person, and you leave the waitlist.
waitlist-decline-button = Yes, decline

# The organiser's page

org-part-waitlist = Waitlist
waitlist-org-open = Buyers can join if no available seats match their request.
waitlist-org-not-open = The waitlist is on, but buyers can’t join now: the sale isn’t open, or people are still waiting in the queue.
waitlist-org-off = The waitlist is off.
waitlist-org-no-mail = Buyers are not emailed about their offers.
waitlist-org-waiting = Waiting
waitlist-org-seats = Seats wanted
waitlist-org-offered = Open offers
waitlist-org-demand = Demand by price band
waitlist-org-empty = Nobody is waiting.
waitlist-org-settings = Settings
waitlist-org-enabled = Use a waitlist
waitlist-org-enabled-hint = Seats that become available are reserved for the first entry that they fit. If you switch this off, entries keep their positions but get no offers.
waitlist-org-open-early = Open before the show sells out
waitlist-org-open-early-hint = Buyers can then join while others wait in the queue, and get released seats before them.
form-offer-seconds = Time to accept an offer
form-offer-seconds-hint = After this time, the seats go to the next person. Open offers keep their deadlines.
form-done-waitlist = The waitlist settings are saved.

# The erasure page

privacy-records = The address is also removed from these records. Its waitlist entries end, and transferred tickets stay valid.
privacy-record-entry = Waitlist entry:
privacy-record-transfer = Ticket received:

# The offer's email, SMS and push notification

email-offer-subject = Tickets are reserved for you: { $show }
email-offer-head = We have tickets for you
email-offer-text = You joined the waitlist for this show, and matching tickets have become available.
email-offer-by = Buy them for { $amount } by { $when }, the venue’s time. Then they go to the next person.
email-offer-button = Go to checkout
email-offer-decline = If you no longer want the tickets, please open the link and decline the offer.
email-offer-secret = Don’t forward this email: the link gives access to your offer and your other tickets for this show. If you didn’t join this waitlist, ignore this email.
email-offer-short = Tickets for { $show } are reserved for you until { $when }: { $link }
