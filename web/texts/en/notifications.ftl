## Buyer texts for sites that send email

pay-email-mailed = We’ll email your tickets to this address.
order-show-door = Show your tickets at the door, on your phone or printed.
order-mailed = We’ve emailed your tickets to { $email }.
order-transfer-mailed = We’ll email your tickets once we’ve received your payment. Your order number is { $number }.
order-pdf = Download PDF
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
form-error-mobile = Enter the number with its country code, such as +44 7700 900123.
form-error-own-email = Enter an address like name@example.com.

## Organisers: email

notifications-mail = Email
notifications-webhooks = Webhooks
mails-head = Emails to buyers
mails-lead = Buyers get these automatically, in the language they ordered in. You can change the subject and the opening of each.
mails-which = Email
mails-words = Wording
mails-own = Your own: { $languages }
mails-usual = Standard
mails-messages = To write to everyone who has tickets, open a show and choose “Messages”.
mails-look = Your look
mails-colour-button = Edit branding
mails-sender = Emails carry your name. Replies go to your email address for buyers’ questions, which you set on a show’s details page.
mails-all = All emails
mail-stalled = Emails are not being sent at the moment.
mail-stalled-next = Tickets and other emails will go out once sending resumes. Please tell the site operator.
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
form-error-placeholder = This text has a placeholder that we can’t fill in. Use only those listed below, in single curly brackets.
mail-save = Save
mail-preview = Preview
mail-reset = Use the standard text
mail-preview-title = Preview of the email
form-done-wording = Saved. Buyers get this text from now on.
form-done-reset = Buyers get the standard text again.
mail-test = Send yourself a test
form-to = Your email address
form-to-hint = You get the saved text with sample tickets. Up to 30 tests an hour are sent.
mail-test-button = Send a test
form-done-trial = The test is on its way. If it hasn’t come in a minute, look in your spam folder.
org-part-messages = Messages
messages-head = Write to ticket holders
messages-lead = { $count ->
    [one] Your message goes to the one order that has tickets for this date.
   *[other] Your message goes to all { $count } orders that have tickets for this date.
}
messages-no-adverts = Use it for what they need to know, not for advertising. Ticket holders who have unsubscribed don’t get it.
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
form-done-message = Your message is on its way.
form-move-mailed = We email the new date to everyone who has tickets.
form-sure-mailed = We email every buyer, with your reason. If you need their addresses, download the guest list first: it is empty afterwards.
bulk-refund-mailed = Every buyer gets an email about the cancellation.
office-resend = Email the tickets again
office-resent = The tickets are on their way to { $email }.
office-bounced = Our email to { $email } did not arrive.
office-bounced-next = Check the address with the buyer, change it below, and email the tickets again. The mail server said:
office-note-bounced = Email to { $before } did not arrive
office-note-resent = Tickets emailed again to { $before }

## Organisers: webhooks

webhook-lead = A webhook tells another system of yours, such as a shop or your accounts, the moment something is sold or refunded. That system’s administrator gives you the address.
webhook-docs = Details for programmers
webhook-unsent = No webhooks are sent yet.
webhook-none = You have no endpoints yet.
webhook-add = Add an endpoint
webhook-add-button = Add the endpoint
webhook-full = You have as many endpoints as you can. Remove one to add another.
form-url = Address
form-url-hint = It starts with https:// and is on the public internet.
form-error-url = Enter an address on the public internet that starts with https://, without a password in it.
webhook-events = What it is told
form-error-events = Tick at least one.
webhook-type-all = Everything
webhook-type-orders = Orders
webhook-type-payments = Payments and refunds
webhook-type-showtimes = Shows that move or are cancelled
webhook-type-inventory = Seats
webhook-type-queue = The queue
webhook-type-waitlist = The waitlist
webhook-type-passes = Check-ins, ticket transfers and returns
webhook-single = Single events
webhook-on = On
webhook-off = Off
webhook-all = All endpoints
webhook-secret = Secret
webhook-secret-now = Copy the secret now: it is shown only once. Your system needs it to check that a webhook comes from us.
webhook-off-byHand = You have switched this endpoint off.
webhook-off-gone = We switched this endpoint off, because it answered that it is gone (410).
webhook-off-failing = We switched this endpoint off, because it kept failing.
webhook-off-next = It misses whatever happens while it is off.
webhook-switch-on = Switch on
webhook-switch-off = Switch off
webhook-waiting = { $count ->
    [one] { $count } event is waiting for this endpoint.
   *[other] { $count } events are waiting for this endpoint.
}
webhook-next = Next try: { $when }.
webhook-drop = Drop what is waiting
webhook-log = Latest deliveries
webhook-log-empty = Nothing has been sent yet.
webhook-test = Send a test
webhook-event = Event
webhook-result = Result
webhook-arrived = Delivered
webhook-failed = Failed
webhook-replay = Send again
webhook-settings = Settings
webhook-ordering = Delivery sequence
webhook-ordering-showtime = All events of a date arrive in sequence, one at a time. During a large sale they can fall behind.
webhook-ordering-order = The events of each order arrive in sequence, and different orders arrive in parallel.
webhook-use-showtime = Deliver one at a time
webhook-use-order = Deliver orders in parallel
webhook-renew = Make a new secret
webhook-renew-how = For 24 hours webhooks carry both signatures, so your system can change over without missing any.
webhook-leaked = The old one has leaked: stop using it now
webhook-former = The old secret also signs until { $when }.
webhook-remove = Remove the endpoint
webhook-remove-lost = It gets nothing more, not even what is waiting. This can’t be undone.
form-done-removed = The endpoint is removed.
webhook-done-saved = Saved.
webhook-done-tested = The test was delivered.
webhook-done-failed = The test failed. The list below says why.
webhook-done-pending = The test has no result yet. Reload this page in a moment.
webhook-done-sending = We are sending it now. Reload this page in a moment to see the result.
webhook-done-dropped = What was waiting is dropped.

## Operators

deliveries = Deliveries
deliveries-head = { $count ->
    [one] { $count } delivery is parked
   *[other] { $count } deliveries are parked
}
deliveries-head-well = Everything is being delivered
deliveries-head-late = Deliveries are late
deliveries-head-none = No relay has run yet
deliveries-start = Mail, webhooks and events for brokers are sent by
deliveries-late = Events are waiting for { $sinks }. Either no relay serves them, or the receiver is slow.
deliveries-silent = { $count ->
    [one] One group gave no answer, and is missing from these figures.
   *[other] { $count } groups gave no answer, and are missing from these figures.
}
deliveries-sink = Sink
deliveries-delay = Delay
deliveries-dead-lettered = Parked
deliveries-given-up = Given up
deliveries-do = Actions
deliveries-why = Why
deliveries-dead-letters = Dead letters
deliveries-dead-letters-hint = Each row is a delivery that failed, with those that wait behind it. Up to 50 rows are shown for each sink.
deliveries-retry = Try now
deliveries-retry-all = Try all now
deliveries-drop = Drop
deliveries-drop-all = Drop all
deliveries-skip = Drop only the first
deliveries-drop-lost = What is dropped is never sent.
deliveries-drop-sure = Drop { $count } for good
deliveries-remove = Remove the sink
deliveries-remove-lost = Only if no relay is to serve it any more. What waits for it is never sent.
deliveries-done-retried = They are being tried now. Reload this page in a moment.
deliveries-done-dropped = Dropped: { $count }.
deliveries-done-removed = The sink is removed.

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
