# Ballots.

## Emails

email-ballot-invitation-subject = You can buy tickets for { $show }
email-ballot-invitation-head = Your entry was drawn
email-ballot-invitation-text = You’re invited to buy tickets. Choose soon for the best choice of dates and seats.
email-ballot-invitation-button = Choose tickets
email-ballot-by = Choose your tickets by { $when }.
email-ballot-missed = After that, your invitation passes to the next person.
email-ballot-sign-in = You may be asked to sign in with this email address.
email-ballot-over-subject = The ballot for { $show } has ended
email-ballot-over-head = The ballot has ended
email-ballot-over-text = Thank you for entering. No more invitations will be sent.
email-ballot-view = View your entry
email-ballot-sale-ends = Ticket sales end at that time.
email-ballot-entered-subject = You’re in the ballot for { $show }
email-ballot-entered-head = You’re in the ballot
email-ballot-entered-text = We’ve received your entry. We’ll email you if you’re invited to buy tickets, and when the ballot ends.
email-ballot-draw-at = The draw takes place on { $when }.
email-ballot-draw-undated = The time of the draw hasn’t been set yet.
email-ballot-moved-subject = The draw for { $show } has moved
email-ballot-moved-head = The draw has moved
email-ballot-moved-text = Your entry is still valid, and you don’t need to do anything.
email-ballot-cancelled-subject = Cancellation: { $show }
email-ballot-cancelled-head = A date has been cancelled
email-ballot-cancelled-text = You entered the ballot for { $show }. We’re sorry to tell you of a cancellation.
email-ballot-date-cancelled = The performance on { $when } at { $venue } won’t take place.
email-ballot-other-dates = Your entry or invitation still counts for the other dates.
email-ballot-no-dates = No other date is on sale.
email-ballot-all-cancelled = All dates have been cancelled, so there are no tickets to buy.
email-ballot-still-invited = Your invitation is still valid.
email-ballot-turn-over = Any tickets that you bought remain valid.
email-ballot-next-named = The sale round “{ $name }”
email-ballot-next-unnamed = The next sale round
email-ballot-next-open = { $round } is open now:
email-ballot-next-opens = { $round } opens on { $when }:
email-ballot-next-draw = { $round } is another ballot. Entries close on { $when }:
email-ballot-next-undated = { $round } follows, but its time hasn’t been set yet:
email-ballot-not-invited = We’re sorry, we couldn’t offer you tickets this time.
## Buyers

ballot-not-yet = Tickets will be sold by ballot
ballot-opens = You can enter from { $when }.
ballot-open = Enter the ballot
ballot-closes = Entries close on { $when }.
ballot-equal = Every entry has the same chance, however early you enter.
ballot-enter = Enter now
ballot-drawn = Entries have closed
ballot-drawn-next = We’re inviting entrants to buy tickets, in the order of the draw.
ballot-over = The ballot has ended
ballot-over-next = No more invitations will be sent.
ballot-entered = You’re in the ballot
ballot-entered-next = You can close this page. We’ll email you if you’re invited to buy, and when the ballot ends.
ballot-waiting = You haven’t been invited yet
ballot-waiting-next = Unused invitations and returned tickets pass down the list. We’ll email you if they reach you.
ballot-invited = You’re invited to buy tickets
ballot-used = You’ve used your invitation
ballot-used-next = Each entry gets one invitation.
ballot-left = You’ve left the ballot
ballot-left-next = Any tickets that you bought remain valid.
ballot-sign-in = Sign in to see your entry or invitation
ballot-winners-only = Only people who were drawn in the ballot can buy.
ballot-expired = Your invitation has expired
ballot-expired-next = Each entry gets one invitation, so it can’t be renewed.
ballot-not-invited = The ballot has ended
ballot-not-invited-next = We’re sorry, we couldn’t offer you tickets this time.
ballot-place = Your place in the draw is { $place } of { $entries }.
ballot-invited-count = { $count ->
    [one] One person has been invited.
   *[other] { $count } people have been invited.
}
ballot-entered-before = Already entered?
ballot-how = How it works
ballot-how-enter = Enter
ballot-how-enter-text = It’s free. You need an account with a verified email.
ballot-how-draw = The draw
ballot-how-draw-text = A random draw puts all entries in order.
ballot-how-buy = If you’re invited
ballot-how-buy-text = You get an email, and have { $turn } to choose your tickets.
ballot-verify = Anybody can check the draw.
ballot-verify-see = See how
ballot-withdraw = Withdraw my entry
ballot-withdraw-next = Once entries have closed, you can’t enter again.
ballot-withdrawn = You’ve withdrawn your entry.
ballot-awaiting-draw = Entries have closed
ballot-awaiting-draw-next = The draw hasn’t taken place yet. We’ll email entrants who are invited to buy.
ballot-no-dates = No dates are on sale
ballot-no-dates-next = There are no tickets to buy, and nobody can enter. Dates may have been cancelled, or their sale may have ended.
ballot-finish-next = Tickets that you’ve bought stay yours. Your invitation ends for good, so you can’t buy more with it.
ballot-draw-withdrawn = { $count ->
    [one] One more entry was withdrawn. It has a drawn position, which is skipped.
   *[other] { $count } more entries were withdrawn. They have drawn positions, which are skipped.
}
turn-until = Choose your tickets by { $when }.

## Organisers

ballot = Ballot
ballot-entries = Entries
ballot-invitations = Invited
ballot-purchases = Purchases
ballot-undeliverable = Undeliverable emails
ballot-unsent = { $count ->
    [one] One invitation is waiting to be emailed. Its time doesn’t run out meanwhile.
   *[other] { $count } invitations are waiting to be emailed. Their time doesn’t run out meanwhile.
}
ballot-uninvited-yet = Not invited yet
ballot-uninvited = Not invited
ballot-inviting = Ballot drawn
ballot-controls = Invitations
ballot-pause = Pause invitations
ballot-resume = Resume invitations
ballot-write = Email the entrants
ballot-write-to = Recipients
ballot-write-everybody = All entrants
ballot-write-waiting = Entrants who haven’t been invited
ballot-write-invited = Entrants with a valid invitation
ballot-write-hint = { $show } becomes the event’s title, and { $house } your organisation’s name. People who have unsubscribed are skipped. You can’t take an email back.
ballot-write-send = Send the email
form-error-entrants-limit = This ballot has sent its 20 messages. Post an announcement instead.
form-error-entrants-no-email = This site can’t send emails right now, so nothing was sent.
plan-ballot-no-draw = The ballot’s draw couldn’t take place now, because this site can’t reach its source of public randomness (drand). Once somebody has entered, you can’t switch that off.
plan-ballot-private = Draw without public randomness. Entrants then have to trust this site’s operator.
plan-ballot-no-email = This site isn’t sending emails, so nobody could verify an address to enter, and winners wouldn’t get their invitations.
ballot-stop = Stop waiting for emails
ballot-stop-next = Invitations that are waiting count as undeliverable, and their time starts to run out. We still email them if that becomes possible in time.
ballot-end = End the ballot
ballot-end-next = This can’t be undone. Nobody else is invited, and we email all entrants. Invitations that are still valid can be used.
ballot-ended = This ballot has ended.
ballot-add = Add a ballot
ballot-add-hint = People enter with a verified email and close the page. After the draw, winners get an email and days to buy.
ballot-needs-limit = A ballot needs a ticket limit. Set one below first.
ballot-keeps-limit = A ballot needs a ticket limit, so you can’t remove it.
round-times-refused = Nothing was changed. Check the times: one that has passed can’t be changed. Once people have joined, the kind of draw is fixed, and so is the time of a draw with public randomness.
form-error-ballot-gate = A ballot needs verified email addresses, to which it sends the invitations.
ballot-draw-at = Entries close for the draw ({ $zone })
ballot-enter-from = People can enter from (optional)
ballot-ends-at = Ballot ends (if empty, when the last date starts)
ballot-hours = Hours that winners have to buy
ballot-public = Draw with public randomness (drand), so that nobody has to trust you
form-error-ballot-hours = Enter 1 to 168 hours.
form-error-ballot-ends = Choose a time after the draw.
plan-ballot = Sell by ballot
plan-ballot-hint = People enter from now until the opening time, with a verified email. After a public random draw, winners get an email and 48 hours to buy up to { $max } in total. You can change the times under “Rounds and limit”.
plan-ballot-enter = People can enter the ballot straight away.
plan-ballot-draw = The draw takes place at the opening time. Winners are invited by email, and have 48 hours to buy.
plan-ballot-wrong = A ballot needs an opening time in the future, and can’t start with a presale. You can add other rounds after publishing.
