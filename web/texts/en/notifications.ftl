## Buyer texts for sites that send email

pay-email-mailed = We’ll send your tickets to this email, and only use it for this order.
order-show-door = Show your tickets at the door, on your phone or printed.
order-mailed = We’ve emailed your tickets to { $email }.
order-transfer-mailed = We’ll email your tickets once we’ve received your payment. Your order number is { $number }.
order-pdf = Download PDF
order-calendar = Add to calendar
contact-offer = Need to step away?
contact-by-mail = Notify me by email
contact-by-sms = Notify me by text
contact-by-both = Notify me by email or text
contact-head = Get notified when it’s your turn
contact-why = We’ll send you a link that works on any device. We’ll only use your details for this, and delete them a day after the event.
contact-phone = Mobile number
contact-phone-hint = Include the country code, such as +44. Texts may not reach numbers abroad.
contact-button = Notify me
contact-change = Save changes
contact-remove = Turn off notification
contact-saved = We’ll notify you at { $ways } when it’s your turn.
contact-abroad = Texts may not reach numbers abroad.
contact-saved-next = You won’t lose your place if you close this page. Messages can be delayed, so leave the queue open if you can.
contact-removed = We won’t notify you. You’re still in the queue.
contact-back = Back to the queue
form-error-mobile = Enter the number with its country code, such as +44 7700 900123.
form-error-own-email = Enter an email address such as name@example.com.

## Organisers: email

notifications-mail = Emails
notifications-webhooks = Webhooks
mails-head = Emails
mails-lead = Customers get these emails automatically, in the language of their order. You can edit each subject and introduction.
mails-which = Email
mails-words = Template
mails-own = Custom: { $languages }
mails-usual = Default
mails-messages = To email all attendees, open a performance and go to Messages.
mails-look = Sender and branding
mails-colour-button = Edit branding
mails-sender = Emails are sent in your organisation’s name. Replies go to the support email under Organisation.
mails-all = Emails
mail-stalled = Emails are delayed.
mail-stalled-next = Tickets and other emails will go out once sending resumes. Please tell your system administrator.
mail-unsent = Email isn’t set up yet.
mail-unsent-next = Contact your system administrator.
mail-kind-turn = Your turn
mail-when-turn = When a customer who asked to be notified reaches the front of the queue
mail-kind-transfer = Bank details
mail-when-transfer = When a customer chooses to pay by bank transfer
mail-kind-lapsed = Order expired
mail-when-lapsed = When a bank transfer doesn’t arrive in time
mail-kind-tickets = Order confirmation
mail-when-tickets = When an order is paid
mail-kind-reminder = Reminder
mail-when-reminder = 24 hours before the performance
mail-kind-moved = Event rescheduled
mail-when-moved = When you change the date or time
mail-kind-canceled = Event cancelled
mail-when-canceled = When you cancel a performance
mail-kind-refund = Refund
mail-when-refund = When an order is refunded
mail-languages = Email language
mail-in-en = English
mail-in-de = German
mail-subject = Subject
mail-text = Message
mail-placeholders = Placeholders:
mail-is-name = customer’s name
mail-is-order = order number
mail-is-show = event
mail-is-date = date and time
mail-is-venue = venue
mail-is-house = organiser
form-error-placeholder = This text has a placeholder that we can’t fill in. Use only those listed below, in single curly brackets.
mail-save = Save changes
mail-preview = Preview
mail-reset = Reset to default
mail-preview-title = Email preview
form-done-wording = Template saved.
form-done-reset = We’ve restored the default template.
mail-test = Send a test email
form-to = Your email address
form-to-hint = The test uses the saved template and sample tickets. You can send up to 30 an hour.
mail-test-button = Send test
form-done-trial = Your test email is on its way. If it doesn’t arrive within a minute, check your spam folder.
org-part-messages = Messages
messages-head = Email attendees
messages-lead = { $count ->
    [0] There are no ticket holders yet.
    [one] We’ll email the ticket holders of { $count } order.
   *[other] We’ll email the ticket holders of { $count } orders.
}
messages-no-adverts = Customers with a pending bank transfer will get it too, but anyone who has unsubscribed won’t. Use this for event information only, not for marketing.
messages-next = Review message
messages-sure = { $count ->
    [one] Email the ticket holders of { $count } order?
   *[other] Email the ticket holders of { $count } orders?
}
messages-sure-next = Customers with a pending bank transfer will get it too. This cannot be undone.
messages-send = Send email
messages-edit = Edit
messages-sent = Sent messages
messages-recipients = { $count ->
    [one] { $count } recipient
   *[other] { $count } recipients
}
messages-none-left = You’ve reached the limit of 20 messages for this performance.
form-done-message = Your message is on its way.
form-move-mailed = We’ll email the new date to all ticket holders straight away, and to customers who haven’t paid yet.
form-sure-mailed = We’ll email every customer with your reason. If you need the attendee list, download it first, as it will be empty afterwards.
bulk-refund-mailed = Every customer with an email address is told about the cancellation.
office-resend = Resend tickets
office-resent = The tickets are on their way to { $email }.
office-resend-bank-details = Resend bank details
office-resent-bank-details = The bank details are on their way to { $email }.
office-note-resent-bank-details = Bank details resent to { $before }
office-bounced = Our email to { $email } bounced.
office-bounced-next = Check the email address with the customer, correct it and resend the tickets. The mail server replied:
office-note-bounced = Email to { $before } bounced
office-note-resent = Tickets resent to { $before }

## Organisers: webhooks

webhook-lead = Webhooks notify your other systems, such as your website or accounting software, about orders, refunds and more.
webhook-docs = API reference
webhook-unsent = Webhooks aren’t set up yet.
webhook-none = No endpoints yet
webhook-add = New endpoint
webhook-add-button = Add endpoint
webhook-full = You’ve reached the endpoint limit. Remove one to add another.
form-url = Endpoint URL
form-url-hint = Must be public and start with https://
form-error-url = Enter a public URL that starts with https:// and contains no password.
webhook-events = Events
form-error-events = Select at least one.
webhook-type-all = All events
webhook-type-orders = Orders
webhook-type-payments = Payments and refunds
webhook-type-showtimes = Rescheduling and cancellations
webhook-type-inventory = Seats
webhook-type-queue = Queue
webhook-type-waitlist = Waiting list
webhook-type-passes = Check-ins, ticket transfers and returns
webhook-single = Individual events
webhook-on = Enabled
webhook-off = Disabled
webhook-all = Webhooks
webhook-secret = Signing secret
webhook-secret-now = Copy the signing secret now. You won’t see it again, and your system needs it to verify webhooks.
webhook-off-byHand = You’ve disabled this endpoint.
webhook-off-gone = We’ve disabled this endpoint because it returned HTTP 410 (Gone).
webhook-off-failing = We’ve disabled this endpoint because deliveries kept failing.
webhook-off-next = Events that occur while it is disabled won’t be delivered.
webhook-switch-on = Enable endpoint
webhook-switch-off = Disable endpoint
webhook-waiting = { $count ->
    [one] { $count } event is waiting for this endpoint.
   *[other] { $count } events are waiting for this endpoint.
}
webhook-next = Next attempt: { $when }.
webhook-drop = Discard pending events
webhook-log = Recent deliveries
webhook-log-empty = No deliveries yet.
webhook-test = Send test event
webhook-event = Event
webhook-result = Result
webhook-arrived = Delivered
webhook-failed = Failed
webhook-replay = Resend
webhook-settings = Settings
webhook-ordering = Delivery order
webhook-ordering-showtime = A performance’s events are delivered in sequence, one at a time. They can fall behind during a large on-sale.
webhook-ordering-order = The events of each order arrive in sequence, and different orders arrive in parallel.
webhook-use-showtime = Deliver one at a time
webhook-use-order = Deliver orders in parallel
webhook-renew = Rotate signing secret
webhook-renew-how = Webhooks will carry both signatures for 24 hours, so your system can switch without missing any.
webhook-leaked = Revoke the old secret immediately
webhook-former = The old secret is valid until { $when }.
webhook-remove = Remove endpoint
webhook-remove-lost = Pending events won’t be delivered. This cannot be undone.
form-done-removed = Endpoint removed.
webhook-done-saved = Changes saved.
webhook-done-tested = The test was delivered.
webhook-done-failed = The test failed. See the delivery below for details.
webhook-done-pending = The test is still in progress. Reload this page in a moment.
webhook-done-sending = We’re sending it now. Reload this page in a moment to see the result.
webhook-done-dropped = Pending events discarded.

## Operators

deliveries = Deliveries
deliveries-head = { $count ->
    [one] { $count } delivery has failed
   *[other] { $count } deliveries have failed
}
deliveries-head-well = Everything is being delivered
deliveries-head-late = Deliveries are delayed
deliveries-head-none = No relay has run yet
deliveries-start = Emails, webhooks and events for brokers are sent by
deliveries-late = Events are waiting for { $sinks }. Either no relay serves them, or the receiver is slow.
deliveries-silent = { $count ->
    [one] One group didn’t respond and is missing from these figures.
   *[other] { $count } groups didn’t respond and are missing from these figures.
}
deliveries-sink = Sink
deliveries-delay = Delay
deliveries-dead-lettered = Dead letters
deliveries-given-up = Abandoned
deliveries-do = Actions
deliveries-why = Reason
deliveries-dead-letters = Dead letters
deliveries-dead-letters-hint = Each row is a failed delivery and those queued behind it. Up to 50 rows are shown for each sink.
deliveries-retry = Retry now
deliveries-retry-all = Retry all
deliveries-drop = Discard
deliveries-drop-all = Discard all
deliveries-skip = Discard the first only
deliveries-drop-lost = Discarded deliveries will never be sent.
deliveries-drop-sure = Discard { $count } permanently
deliveries-remove = Remove sink
deliveries-remove-lost = Remove a sink only if no relay should serve it any more. Its pending deliveries will never be sent.
deliveries-done-retried = We’re retrying now. Reload this page in a moment.
deliveries-done-dropped = Discarded: { $count }.
deliveries-done-removed = Sink removed.

## The mailbox of the demo

mailbox = Mailbox
mailbox-lead = This demo doesn’t send real email. The last 500 emails to all recipients appear here.
mailbox-again = Refresh
mailbox-instead = In this demo, emails go to a mailbox in your browser.
mailbox-open = Open mailbox
mailbox-from-to = From { $from } to { $to }
mailbox-text = View plain text
mailbox-empty = No emails yet.
mailbox-buy = Buy a ticket
messages-essential = This is an essential notice
messages-essential-hint = It also reaches people who have unsubscribed. Use it only for changes to their visit, such as another entrance.
