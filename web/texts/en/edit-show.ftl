## Moving, repricing and cancelling

org-part-change = Prices and date
form-move = Reschedule
form-move-lead = You’ll see who is affected before anything changes.
form-move-text = Tickets stay valid and show the new date. You’ll need to refund anyone who can’t attend.
form-starts = New date and time ({ $zone })
form-why = Reason (optional)
form-why-hint = Customers will see this.
form-alongside = Keep both performances
form-move-button = Review change
confirm-move-head = Reschedule this performance?
confirm-old-date = Current date
confirm-new-date = New date
confirm-move-orders = { $count ->
    [0] There are no ticket holders yet.
    [one] This affects { $count } paid order.
   *[other] This affects { $count } paid orders.
}
confirm-move-unmailed = Email isn’t set up, so you’ll need to tell your customers yourself.
confirm-move-transfers = Any bank transfer deadlines are adjusted to the new date.
confirm-move-button = Reschedule performance
form-done-move = We’ve rescheduled this performance. Tickets now show the new date.
form-prices = Prices
form-prices-text = New prices apply straight away. Existing baskets, orders and their refunds aren’t affected.
confirm-prices-head = Change these prices?
confirm-prices-lead = At least one price changes by more than 25%. Please check the amounts.
confirm-old-price = Current price
confirm-new-price = New price
confirm-prices-button = Change prices
form-price = { $name } ({ $currency })
form-prices-button = Save prices
form-done-prices = We’ve updated the prices.
form-cancel = Cancel performance
form-cancel-text = { $count ->
    [0] Tickets will go off sale. There are no ticket holders yet.
    [one] Tickets will go off sale, and { $count } order will be refunded: { $amount }.
   *[other] Tickets will go off sale, and { $count } orders will be refunded: { $amount } in total.
}
form-cancel-final = This cannot be undone.
form-reason = Reason for cancelling
form-reason-hint = Customers will see this on their tickets and on the event page.
form-cancel-button = Review cancellation
form-sure = Cancel the performance on { $when }?
form-sure-tell = Email isn’t set up, so you’ll need to tell your customers yourself. Download the attendee list first, as it will be empty afterwards.
form-sure-guests = Open attendee list
form-sure-yes = Cancel and refund all orders
form-sure-no = Keep performance
org-part-refunds = Refunds
bulk-refund-head = This performance is cancelled
bulk-refund-all = { $count ->
    [0] There was nothing to refund
    [one] The only order has been refunded
   *[other] All { $count } orders have been refunded
}
bulk-refund-some = Orders refunded: { $done } of { $count }
bulk-refund-returned = Refunded
bulk-refund-outstanding = Outstanding
bulk-refund-under-way = Refunds pending
bulk-refund-failed = Failed
bulk-refund-by-hand = Your payment provider can’t send refunds, so you’ll need to refund these orders manually.
bulk-refund-again = Online refunds continue if you close this page. Next update in { $time }.
bulk-refund-stop = Stop updating
bulk-refund-told = Customers see the cancellation when they open their tickets. No email is sent.
bulk-refund-orders = View orders
bulk-refund-failures = { $count ->
    [one] { $count } refund failed
   *[other] { $count } refunds failed
}
bulk-refund-failures-text = The payment provider declined these refunds. We’ll retry at least once a day. If one keeps failing, contact the customer.

## Public event details

org-part-about = Event details
form-look = View in shop
form-show = These details apply to all dates.
form-title = Title
form-category = Category
form-performers = Performers
form-performers-hint = One name per line.
form-description = Description
form-picture = Image
form-picture-hint = JPEG, PNG or WebP, up to 5 MB. Landscape works best. Only use images you have the rights to.
form-picture-remove = Remove image
form-pictureText = Alt text
form-pictureText-hint = Describes the image for people who use a screen reader.
form-intervalMinutes = Interval
form-intervalMinutes-hint = Minutes. Enter 0 for no interval.
form-doorsMinutes = Doors open
form-doorsMinutes-hint = Minutes before the start.
form-ageMin = Minimum age
form-ageMin-hint = Enter 0 for all ages.
form-show-button = Save event
form-done-show = Event saved.
form-elsewhere = Related settings:
form-venue = Venue details
form-name = Venue name
form-address = Address
form-city = City
form-timeZone = Time zone
form-timeZone-hint = If you correct the time zone, performances and deadlines keep their local times.
form-access = Accessibility
form-access-hint = For example step-free access, lifts, toilets or a hearing loop.
form-behindStage = Section behind the stage
form-behindStage-hint = For example, choir seats. Seat maps will show this section facing the others, unless the seating plan draws the stage.
form-behindStage-none = None
form-venue-button = Save venue
form-done-venue = Venue saved.
venues-add = Add venue
venues-none = No venues yet
venues-none-next = Add a venue with its seating plan, then use it for any event.
form-seller = Contact details and policies
settings-seller-lead = Customers see these details in the shop and in emails.
form-email = Support email
form-phone = Phone
form-returns = Refund policy
form-returns-hint = One sentence, shown at checkout. If you leave it empty, tickets are shown as non-refundable.
form-termsUrl = Terms and conditions URL
form-imprintUrl = Company information URL
form-privacyUrl = Privacy policy URL
form-accessibilityUrl = Accessibility statement URL
form-seller-button = Save details
form-done-seller = Details saved.
settings-payments = Payments
settings-payments-lead = Your bank account and payment provider are managed under Finance.
settings-payments-link = Edit bank account

## Validation errors

form-error-needed = Please fill this in.
length-limit = Up to { $max } characters
form-error-too-long = This text has { $count } characters. Please shorten it to { $max }.
list-line = Line { $line }:
list-cell = Line { $line }, column { $column }:
list-empty = (empty)
list-lines-head = Lines of the list
list-lines-count = Count
list-lines-numbers = Line numbers
list-lines-read = Read
list-lines-title = Skipped: above the header
list-lines-header = Header
list-lines-sectionheading = Name of a section
list-lines-remark = Skipped: text without seats
list-lines-totals = Skipped: totals
list-lines-duplicate = Skipped: repeats an earlier code
list-lines-hidden = Skipped: hidden or filtered out
list-lines-continuation = Part of a cell in the line above
list-lines-blank = Empty
list-lines-refused = With errors
list-lines-total = All lines
list-error-stray-quote = A quotation mark isn’t closed in this line, so the lines below it would become part of one cell. Please remove it, or add the closing one in the same line.
list-error-extra-cell = This line has more cells than the header. Put any text that contains a comma or semicolon in quotation marks.
list-error-amount = We expected an amount such as 1234.50.
list-error-currency = We expected a currency code such as EUR.
list-error-no-seats = These seats aren’t in the seating plan.
list-error-no-section = The seating plan has no such section.
list-error-no-row = This section has no such row.
list-error-ambiguous-seats = This can mean different seats. Put a comma after the section and after the row.
list-error-seat-columns = We expected three columns: section, row and seats. If your table has others, include its header line.
list-error-seat-lines = You can enter up to 2,000 lines at a time. Please enter the rest separately, or use ranges.
list-error-seat-title = Please remove the lines above the header line.
list-error-seat-exists = This row already has this seat.
list-error-seat-count = You can add up to 100 seats at a time.
list-error-repeated-seats = The same seats are listed too many times.
list-error-seat-numbers = We expected seat numbers in the chosen section and row, such as “13, 14”, “1-12” or “1-9 odd”.
list-error-code-length = A code needs 8 to 100 letters or digits.
list-error-code-text = This line isn’t a single code. Remove any title, name or list number. If your list has a header, title the column with the codes “Code”.
list-error-code-shortened = The spreadsheet has shortened this number. Format the column as text, and enter the codes again.
list-error-code-columns = We can’t tell which column has the codes. Add a header line in which only that column is titled “Code”.
list-error-code-shape = This doesn’t look like the other codes. Remove it, or import it separately if it is a code.
list-error-code-above-header = This looks like a code, but is above the header line. Move the header to the top.
list-error-code-count = You can import up to 10,000 codes at a time. Please import the rest separately, starting with this line.
form-error-text = This is too long, or contains a character that cannot be shown.
form-error-number = Enter a whole number within the allowed range.
form-error-email = Enter an email address such as tickets@example.org.
form-error-phone = Enter a phone number, such as 020 7946 0000.
form-error-link = Enter a full URL, starting with https://
form-error-time = Enter a valid date and time. Avoid the hour in which the clocks change.
form-error-passed = Choose a time in the future, after tickets go on sale.
form-error-taken = The venue has another performance within an hour of this time. Choose another time, or select the option below.
form-error-price = Enter a price such as 45 or 45.50.
form-error-no-picture = This isn’t a JPEG, PNG or WebP image, or the file is damaged.
form-error-large = This image is larger than 5 MB or 25 megapixels.
form-error-small = This image is too small. Each side needs at least 100 pixels.
form-error-quota = Your image storage is full. Remove the images of past events first.
form-error-same = This is the current date and time. Enter a different one.
confirm-move-reset = Admit everybody again
confirm-move-reset-help = Tickets that were already scanned become valid again, and the arrival counts restart at zero. Leave this off if your guests are waiting inside.
