## Buyer texts for sites that send email

pay-email-mailed = We send your tickets here, and write to you only about this order.
order-show-door = At the door, show these codes on your phone or on paper.
order-mailed = We also email them to { $email }.
order-transfer-mailed = We email you these details, and your tickets once we have booked the money. The box office finds your order by its number, { $number }.
order-pdf = Download as PDF
order-calendar = Add to calendar
contact-offer = Don’t want to keep watching?
contact-by-mail = Get an email when it’s your turn
contact-by-sms = Get a text when it’s your turn
contact-by-both = Get an email or text when it’s your turn
contact-head = Hear when it’s your turn
contact-why = We send you a link that opens your place on any device. We use your details for nothing else, and delete them a day after the show.
contact-phone = Mobile number
contact-phone-hint = With the country code, such as +44. Texts may not reach numbers abroad.
contact-button = Tell me when it’s my turn
contact-change = Save the change
contact-remove = Don’t tell me
contact-saved = We’ll write to { $ways } when it’s your turn.
contact-abroad = Texts may not reach numbers abroad.
contact-saved-next = You keep your place if you close the page. Messages can be late: to be sure, leave the queue open as well.
contact-removed = We won’t write to you. You keep your place.
contact-back = Back to the queue
amend-wrong-mobile = Enter the number with its country code, such as +44 7700 900123.
amend-wrong-own-email = Enter an address like name@example.com.

## Organisers: email

post = Sending
post-mail = Email
post-webhooks = Webhooks
mails-head = Emails to buyers
mails-lead = Buyers get these automatically, in the language they ordered in. You can change the subject and the opening of each.
mails-which = Email
mails-words = Wording
mails-own = Your own: { $languages }
mails-usual = Standard
mails-messages = To write to everyone who has tickets, open a show and choose “Messages”.
mails-look = Your look
amend-colour = Colour
amend-colour-hint = For emails and PDF tickets. Text on it turns black or white, whichever reads better.
mails-colour-button = Save the colour
amend-done-colour = The colour is saved.
mails-sender = Emails carry your name. Replies go to your email address for buyers’ questions, which you set on a show’s details page.
mails-all = All emails
mail-unsent = No emails are sent yet.
mail-unsent-next = Ask the site operator to set that up.
mail-kind-turn = Your turn
mail-when-turn = When someone who left an address reaches the front of the queue
mail-kind-transfer = Bank details
mail-when-transfer = When someone chooses to pay by bank transfer
mail-kind-lapsed = Reservation ended
mail-when-lapsed = When a transfer has not arrived in time
mail-kind-tickets = Tickets
mail-when-tickets = When an order is paid
mail-kind-reminder = Reminder
mail-when-reminder = 24 hours before the show
mail-kind-moved = Show moved
mail-when-moved = When you change the date or time
mail-kind-canceled = Show cancelled
mail-when-canceled = When you cancel a show
mail-kind-refund = Refund
mail-when-refund = When money goes back to a buyer
mail-languages = Language of the email
mail-in-en = In English
mail-in-de = In German
mail-subject = Subject
mail-text = Text
mail-placeholders = We fill these in for each buyer:
mail-is-name = their name
mail-is-order = the order number
mail-is-show = the title
mail-is-date = the date and time
mail-is-venue = the venue
mail-is-house = your name
amend-wrong-placeholder = A word in curly brackets is not one we can fill in. Use only those listed below.
mail-save = Save
mail-preview = Preview
mail-reset = Use the standard text
mail-preview-title = Preview of the email
amend-done-wording = Saved. Buyers get this text from now on.
amend-done-reset = Buyers get the standard text again.
mail-test = Send yourself a test
amend-to = Your email address
amend-to-hint = You get the saved text with sample tickets. Up to 30 tests an hour are sent.
mail-test-button = Send a test
amend-done-trial = The test is on its way. If it hasn’t come in a minute, look in your spam folder.
org-part-messages = Messages
messages-head = Write to ticket holders
messages-lead = { $count ->
    [one] Your message goes to the one order that has tickets for this date.
   *[other] Your message goes to all { $count } orders that have tickets for this date.
}
messages-no-adverts = Use it for what they need to know. They can’t unsubscribe, so it is not for advertising.
messages-next = Continue
messages-sure = { $count ->
    [one] Send this to { $count } order?
   *[other] Send this to { $count } orders?
}
messages-sure-next = You can’t call it back.
messages-send = Send now
messages-edit = Change it
messages-sent = Sent before
messages-none-left = No more messages can be sent for this date: it has had 20.
amend-done-message = Your message is on its way.
amend-move-mailed = We email the new date to everyone who has tickets.
amend-sure-mailed = We email every buyer, with your reason. If you need their addresses, download the guest list first: it is empty afterwards.
repay-mailed = Every buyer gets an email about the cancellation.
office-resend = Email the tickets again
office-resent = The tickets are on their way to { $email }.
office-bounced = Our email to { $email } did not arrive.
office-bounced-next = Check the address with the buyer, change it below, and email the tickets again. The mail server said:
office-note-bounced = Email to { $before } did not arrive
office-note-resent = Tickets emailed again to { $before }

## Organisers: webhooks

hook-lead = A webhook tells another system of yours, such as a shop or your accounts, the moment something is sold or refunded. That system’s administrator gives you the address.
hook-docs = Details for programmers
hook-unsent = No webhooks are sent yet.
hook-none = You have no endpoints yet.
hook-add = Add an endpoint
hook-add-button = Add the endpoint
hook-full = You have as many endpoints as you can. Remove one to add another.
amend-url = Address
amend-url-hint = It starts with https:// and is on the public internet.
amend-wrong-url = Enter an address on the public internet that starts with https://, without a password in it.
hook-events = What it is told
amend-wrong-events = Tick at least one.
hook-type-all = Everything
hook-type-orders = Orders
hook-type-payments = Payments and refunds
hook-type-showtimes = Shows that move or are cancelled
hook-type-inventory = Seats
hook-type-queue = The queue
hook-type-waitlist = The waiting list
hook-single = Single events
hook-on = On
hook-off = Off
hook-all = All endpoints
hook-secret = Secret
hook-secret-now = Copy the secret now: it is shown only once. Your system needs it to check that a webhook comes from us.
hook-off-byHand = You have switched this endpoint off.
hook-off-gone = We switched this endpoint off, because it answered that it is gone (410).
hook-off-failing = We switched this endpoint off, because it kept failing.
hook-off-next = It misses whatever happens while it is off.
hook-switch-on = Switch on
hook-switch-off = Switch off
hook-waiting = { $count ->
    [one] { $count } event is waiting for this endpoint.
   *[other] { $count } events are waiting for this endpoint.
}
hook-next = Next try: { $when }.
hook-drop = Drop what is waiting
hook-log = Latest deliveries
hook-log-empty = Nothing has been sent yet.
hook-test = Send a test
hook-event = Event
hook-result = Result
hook-arrived = Delivered
hook-failed = Failed
hook-replay = Send again
hook-settings = Settings
hook-renew = Make a new secret
hook-renew-how = For 24 hours webhooks carry both signatures, so your system can change over without missing any.
hook-leaked = The old one has leaked: stop using it now
hook-former = The old secret also signs until { $when }.
hook-remove = Remove the endpoint
hook-remove-lost = It gets nothing more, not even what is waiting. This can’t be undone.
amend-done-removed = The endpoint is removed.
hook-done-saved = Saved.
hook-done-tested = The test was delivered.
hook-done-failed = The test failed. The list below says why.
hook-done-pending = The test has no result yet. Reload this page in a moment.
hook-done-sending = We are sending it now. Reload this page in a moment to see the result.
hook-done-dropped = What was waiting is dropped.

## Operators

dead = Deliveries
dead-head = { $count ->
    [one] { $count } delivery is parked
   *[other] { $count } deliveries are parked
}
dead-head-well = Everything is being delivered
dead-head-late = Deliveries are late
dead-head-none = No relay has run yet
dead-start = Mail, webhooks and events for brokers are sent by
dead-late = Events are waiting for { $sinks }. Either no relay serves them, or the receiver is slow.
dead-silent = { $count ->
    [one] One group gave no answer, and is missing from these figures.
   *[other] { $count } groups gave no answer, and are missing from these figures.
}
dead-sink = Sink
dead-delay = Delay
dead-parked = Parked
dead-given-up = Given up
dead-do = Actions
dead-why = Why
dead-letters = Dead letters
dead-letters-what = Each row is a delivery that failed, with those that wait behind it. Up to 50 rows are shown for each sink.
dead-retry = Try now
dead-retry-all = Try all now
dead-drop = Drop
dead-drop-all = Drop all
dead-skip = Drop only the first
dead-drop-lost = What is dropped is never sent.
dead-drop-sure = Drop { $count } for good
dead-remove = Remove the sink
dead-remove-lost = Only if no relay is to serve it any more. What waits for it is never sent.
dead-done-retried = They are being tried now. Reload this page in a moment.
dead-done-dropped = Dropped: { $count }.
dead-done-removed = The sink is removed.

## The mailbox of the demo

mailbox = Mailbox
mailbox-lead = This demo sends no email. It keeps the last 500 here, for all recipients.
mailbox-again = Check for new mail
mailbox-instead = In this demo, emails go to a mailbox in your browser.
mailbox-open = Open the mailbox
mailbox-from-to = From { $from } to { $to }
mailbox-text = As plain text
mailbox-empty = No mail yet.
mailbox-buy = Buy a ticket
