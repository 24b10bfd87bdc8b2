# Review, exclusion and support, for organisers.

## Review

review-tab = Review
review-lead = Find queue places and orders that belong together, and exclude a tout. Nobody is excluded automatically: you decide.
review-is-off = Review is off
review-stores = With review on, we store coded forms of each buyer’s network, mail domain and payment card, and of any label that your CDN gives their request. You never see an IP address or a card number. Buyers are told before they join.
review-retention = Networks, mail domains and labels are deleted 90 days after their round opens. Cards and the people of an exclusion are deleted 28 days after the last date.
review-from-now = Places and orders from before you switch it on form no groups.
review-switch-on = Switch review on
review-stored = Stored data and switching review off
review-switch-off = Switch review off
review-switch-off-next = If you switch review off, nothing more is collected, and excluded people’s cards are no longer recognised. Otherwise, exclusions stay in force, and the stored data is deleted at the same times.
form-done-review-on = Review is on.
form-done-review-off = Review is off.
review-groups = Largest groups
review-by = Group by
review-by-network = Network
review-by-mailDomain = Mail domain
review-by-card = Card
review-by-label = Label
review-within = Only within
review-everybody = Show everybody
review-places = Queue places
review-orders = Orders
review-tickets = Tickets
review-cards = Cards
review-actions = Actions
review-members = Members
review-narrow = Narrow down
review-strangers-network = A large group proves nothing by itself. Strangers share the network of a mobile carrier, a university, an office or a VPN.
review-strangers-mailDomain = A large group proves nothing by itself. Strangers share a mail provider, an employer or a university.
review-strangers-card = A large group proves nothing by itself. One person may pay for relatives or friends who have their own places.
review-strangers-label = A large group proves nothing by itself. Your CDN gives the same label to many strangers, and it can be wrong.
review-no-groups = There is no group of two or more.
review-needs-network = If this list is always empty, ask your system administrator to set the gateway’s trusted proxies. Networks are unknown without them.
review-needs-mailDomain = Only buyers who are signed in with a verified email address have a mail domain. You can require that under “Presale and access”.
review-needs-card = Cards are only known for paid orders, and only if the payment provider identifies them, as Stripe and Mollie do.
review-needs-label = Labels are only known if your system administrator has named the header in which your CDN sends them, such as its bot score.
review-counted = Counted on { $when }, without people who are excluded. Places include those that have ended.
review-of-total = of { $total }
review-totals = The totals include people who are in no listed group, but only if this signal is known for them.
review-counting = We’re still counting. With millions of places, this can take a minute.
review-count-again = Check again
review-members-head = Members of the group
review-members-none = This group has no more members who aren’t excluded.
plan-look-for-touts = Look for touts
plan-look-for-touts-hint = We store coded forms of each buyer’s network, mail domain and payment card, so that you can see groups and exclude a tout. Buyers are told before they join, and the data is deleted after the sale. { $count ->
    [one] Dates that you add later share this date’s queue.
   *[other] These dates then share one queue.
}
plan-look-for-touts-access = The sale keeps who can buy. Each phase that changes this becomes a round with its own draw. After publishing, enter the shared access code and the message to the queue again.
plan-joined-review-on = Review for touts is on in the sale that is already published, and also covers the dates that you add to it.
plan-joined-review-off = Review for touts is off in the sale that is already published. You can switch it on there, under “Review”.

## Exclusions

exclude-group = Exclude…
exclude-list = Exclude a list
form-people = People to exclude
form-people-hint = Paste up to 10,000 references, order numbers or email addresses, one on each line. You’ll see a preview first.
form-error-exclude-people = Enter 1 to 10,000 references, order numbers or email addresses that match at most 10,000 people.
form-error-exclude-entries = Please correct or remove the entries that are listed below this field. Each must be a reference from this sale, an order number or an email address.
form-error-exclude-group = This group can’t be excluded at once, because it has more than 250,000 people. Narrow it down first.
exclude-preview = Preview
exclude-preview-head = Preview of the exclusion
exclude-places = Queue places that end
exclude-tickets = Tickets to refund
exclude-in-orders = { $count ->
    [one] in one order
   *[other] in { $count } orders
}
exclude-amount = Amount to refund
exclude-not-yet = Nobody has been excluded yet.
exclude-nobody = There is nobody to exclude.
exclude-already = { $count ->
    [one] One person is already excluded, and isn’t counted.
   *[other] { $count } people are already excluded, and aren’t counted.
}
exclude-unmatched = { $count ->
    [one] One entry matches nobody in this sale, and is skipped
   *[other] { $count } entries match nobody in this sale, and are skipped
}
exclude-matched = People on the list
exclude-matched-check = Check that you mean these people. A mistyped order number can belong to somebody else.
exclude-matched-some = Only { $shown } of { $total } people are shown. To check them all, preview the list in parts.
exclude-change-list = Change the list
exclude-effects = What happens
exclude-effect-places = Their places, baskets and waiting list entries end at once. They can’t return with the same account, email address or access code. While review is on, their cards are refused too.
exclude-effect-unpaid = { $count ->
    [one] One unpaid order is cancelled.
   *[other] { $count } unpaid orders are cancelled.
}
exclude-effect-told = They see your reason and your contact on the sale’s page, and get an email if we have their address.
exclude-effect-refunds = After the delay, their tickets are refunded and go to the next people in drawn order. Your payment provider may keep its fees.
exclude-effect-transferred = { $count ->
    [one] One ticket has been passed on. Its recipient loses it, and is told.
   *[other] { $count } tickets have been passed on. Their recipients lose them, and are told.
}
exclude-effect-used = { $count ->
    [one] One ticket has been used, and isn’t refunded.
   *[other] { $count } tickets have been used, and aren’t refunded.
}
exclude-effect-undo = You can undo this for one person or for everybody. They get their place back, but tickets that were refunded stay refunded.
exclude-cutoff = People who join the group after this preview aren’t excluded.
exclude-check-members = Check the members
exclude-decide = Your decision
form-exclude-reason = Reason
form-exclude-reason-hint = The excluded people read this. Say which term of the sale they have broken.
form-exclude-contact = Contact for objections
form-exclude-contact-hint = An email address, a phone number or a web page where they can reach you.
form-exclude-delay = Hours until the refunds
form-exclude-delay-hint = From 0 to 168. Until then, you can readmit somebody and they keep their tickets. Other fans get the seats only afterwards, so choose a short delay if they are waiting now.
form-error-exclude-delay = Enter 0 to 168 hours.
form-error-exclude-outdated = The preview was out of date, so nobody was excluded. Please check this new one.
form-error-exclude-limit = This sale has reached its limit of 1,000 exclusions, so nobody was excluded.
exclude-now = { $count ->
    [one] Exclude one person
   *[other] Exclude { $count } people
}
exclude-needs-money = An exclusion refunds tickets, so only somebody who may issue refunds can confirm it.
exclude-all = Exclusions
exclude-one = Exclusion
exclude-number = Exclusion { $number }
exclude-by-list = List
exclude-count-people = People
exclude-count-places = Places ended
exclude-count-refunded_tickets = Tickets refunded
exclude-count-readmitted = Readmitted
exclude-stage-barring = Ending places
exclude-stage-barring-next = We’re ending these people’s places. Nothing is refunded before all have ended.
exclude-stage-waiting = Waiting to refund
exclude-stage-waiting-next = All places have ended. The tickets will be refunded from { $when }. Anybody whom you readmit before then keeps theirs.
exclude-stage-refunding = Refunding
exclude-stage-refunding-next = We’re refunding the tickets. Their seats go to the next people in drawn order.
exclude-stage-finished = Finished
exclude-stage-finished-next = All unused tickets have been taken back, and these people stay excluded. Any refund that you must pay yourself is listed under “Finance”.
exclude-stage-undoing = Undoing
exclude-stage-undoing-next = The refunds have stopped, and we’re readmitting everybody.
exclude-stage-undone = Undone
exclude-stage-undone-next = Everybody has been readmitted.
exclude-update = This continues if you close the page. Next update in { $time }.
exclude-erased = The sale is over, so the people, the reason and the contact have been deleted.
exclude-selected-by = Selected by
exclude-no-values = An exclusion doesn’t keep the network, mail domain, card or label of its group, so that these are deleted on time.
exclude-decided = Decided
exclude-refunds-from = Refunds from
exclude-undo = Undo for everybody
exclude-undo-next = No more tickets are refunded. Everybody gets their place back, or a turn if the queue has passed it, and is told. Tickets that were already refunded stay refunded.
exclude-undo-now = Readmit everybody
exclude-readmit = Readmit
exclude-readmitted = Readmitted
exclude-again = Now in exclusion { $number }

## Support

support-tab = Support
support-lead = See what happened to a buyer’s place, and give a turn back. Buyers find their reference on the queue page and in their emails.
support-q = Reference, order number or email address
form-error-support-q = This isn’t a reference from this sale, an order number or an email address. Please check it for typing mistakes.
support-nobody = Nobody in this sale matches
support-nobody-next = A guest who hasn’t given an email address can only be found by their reference, which looks like B-8F3K2-7Q.
support-from-order = See this buyer’s places in the queue
office-buyer-excluded = This buyer was excluded from the sale on { $when }.
office-buyer-excluded-refund = This order’s unused tickets will be refunded from { $when }, unless the buyer is readmitted before then.
support-person = Buyer
support-status = Status
support-no-email = No email address
support-no-orders = No orders
support-no-places = This buyer has had no place in a queue.
support-excluded = Excluded on { $when }.
support-readmitted = Readmitted on { $when }.
support-refunded = { $count ->
    [one] One ticket was refunded.
   *[other] { $count } tickets were refunded.
}
support-refund-due = Their tickets will be refunded from { $when }.
support-ask-to-readmit = An organiser or an admin can readmit this buyer.
form-done-support-readmitted = We’ve readmitted this buyer.
support-round = Round
support-position = Position
support-at-position = position { $position }
support-no-position = None yet
support-reached = Reached by the queue
support-seats = Seats
support-seats-chosen = Chosen
support-seats-none = Not chosen
support-restored = Turn given back
support-state-prequeue = Joined
support-state-waiting = Waiting
support-state-called = Called
support-state-shopping = Choosing tickets
support-state-done = Bought
support-state-left = Left
support-state-removed = Removed
support-state-expired = Expired
support-state-closed = Queue closed
support-ending-givenUp = This place was given up before its call. That also happens when a buyer signs in to an account with a better place, or their access code is used elsewhere.
support-ending-turnGivenUp = The buyer ended their turn.
support-ending-missedCall = The buyer was called, but didn’t start their turn in time.
support-ending-timedOut = The time to choose seats ran out.
support-ending-bought = The turn ended with a purchase.
support-ending-excluded = An exclusion ended this place.
support-ending-roundEnded = The round ended before this place was called.
support-restore = Give the turn back
support-reason = Reason, for the audit log
support-restore-next = The place keeps its position. If the queue has passed it, the buyer is called as soon as there are seats. Any later place of theirs in this round ends.
form-done-support-restored = We’ve given the turn back.
form-error-support-obstacle = We couldn’t give the turn back, because something has changed. The place below says why.
support-obstacle-roundEnded = This round has ended, so the turn can’t be given back.
support-obstacle-notEnded = This place hasn’t ended, so there is no turn to give back.
support-obstacle-excluded = The turn can’t be given back while the buyer is excluded.
support-obstacle-notEligible = The turn can’t be given back, because the buyer has lost their access code, or has closed the account with which they entered.
support-obstacle-hasBetterPlace = The turn can’t be given back, because the buyer has a turn or a better place in this round.
support-obstacle-hadOtherEntry = The turn can’t be given back, because the buyer gave this place up and had another entry in the draw.
support-obstacle-atLimit = The turn can’t be given back, because the buyer has reached the ticket limit.
support-obstacle-tooOften = The turn can’t be given back more than ten times.

## A ballot’s entrants

entrants-head = Entrants
entrants-all = Entrants of the ballots
entrants-see = See the entrants
entrants-reference = Reference
entrants-closed = Closed account
entrants-excluded = Excluded
entrants-state-called = Invited
entrants-state-left = Withdrawn
entrants-order = Entries are listed in the order in which they arrived, including withdrawn ones. Exports are recorded in the audit log.
entrants-none = Nobody has entered yet.
office-note-payment-barred = Payment not accepted, because an exclusion blocks its card, address or buyer
