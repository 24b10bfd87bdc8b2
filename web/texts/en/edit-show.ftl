## Moving, repricing and cancelling

org-part-change = Change or cancel
form-move = Move to another date or time
form-move-text = Tickets stay valid. Buyers see the new date on their tickets. Anyone who cannot come needs a refund from you.
form-starts = New start ({ $zone })
form-why = Reason for the move (optional)
form-why-hint = Buyers will read this.
form-alongside = Both shows take place
form-move-button = Move the show
form-done-move = The show has moved. Tickets now carry the new date.
form-prices = Change prices
form-prices-text = Baskets and orders keep the prices they started with, and refunds use those.
form-price = { $name } ({ $currency })
form-prices-button = Save prices
form-done-prices = The new prices apply from now on.
form-cancel = Cancel this date
form-cancel-text = { $count ->
    [0] The sale stops. Nobody has bought tickets yet.
    [one] The sale stops, and { $count } order is refunded: { $amount }.
   *[other] The sale stops, and { $count } orders are refunded: { $amount } in total.
}
form-cancel-final = You cannot undo this.
form-reason = Reason for cancelling
form-reason-hint = Buyers will read this on their tickets and on the show’s page.
form-cancel-button = Cancel { $when }…
form-sure = Cancel the show on { $when }?
form-sure-tell = No email is sent, so you need to tell your buyers yourself. Download the guest list with their addresses first: it is empty afterwards.
form-sure-guests = Open the guest list
form-sure-yes = Yes, cancel and refund everyone
form-sure-no = No, keep the date
form-move-end = The sale ends on { $when }; that moves with the show.
org-part-refunds = Refunds
bulk-refund-head = This date is cancelled
bulk-refund-all = { $count ->
    [0] There was nothing to refund
    [one] The only order has been refunded
   *[other] All { $count } orders have been refunded
}
bulk-refund-some = Orders refunded: { $done } of { $count }
bulk-refund-returned = Refunded
bulk-refund-outstanding = Still to refund
bulk-refund-under-way = Orders in progress
bulk-refund-failed = Failed
bulk-refund-by-hand = The payment provider cannot send refunds, so you need to pay these amounts back yourself.
bulk-refund-again = Refunds carry on if you close this page. It updates in { $time }.
bulk-refund-stop = Stop updating
bulk-refund-told = Buyers see the cancellation when they open their tickets. No email is sent.
bulk-refund-orders = See their orders and addresses
bulk-refund-failures = { $count ->
    [one] { $count } refund failed
   *[other] { $count } refunds failed
}
bulk-refund-failures-text = The payment provider refused these. We keep trying, at least once a day. If one stays here, contact the buyer.

## Public event details

org-part-about = Show details
form-look = See the page as buyers do
form-show = The show, on all its dates
form-title = Title
form-category = Type
form-performers = Performers
form-performers-hint = One name per row.
form-description = Description
form-picture = Picture
form-picture-hint = JPEG, PNG or WebP, up to 5 MB. Landscape works best. Use only pictures you have the rights to.
form-picture-remove = Remove the picture
form-pictureText = What the picture shows
form-pictureText-hint = Read aloud to people who cannot see it.
form-lengthMinutes = Running time
form-lengthMinutes-hint = Minutes, including the interval.
form-intervalMinutes = Interval
form-intervalMinutes-hint = Minutes. 0 if there is none.
form-doorsMinutes = Doors open
form-doorsMinutes-hint = Minutes before the start.
form-ageMin = Minimum age
form-ageMin-hint = 0 for all ages.
form-show-button = Save the show
form-done-show = The show is saved.
form-venue = The venue, for all shows there
form-name = Name of the venue
form-address = Street and number
form-city = Town or city
form-timeZone = Time zone
form-timeZone-hint = Changing it shifts the clock time of every show here. Check their times afterwards.
form-access = Access for disabled visitors
form-access-hint = Steps, lifts, toilets, hearing loop.
form-venue-button = Save the venue
form-done-venue = The venue is saved.
form-seller = Your contact details and terms
form-email = Email for buyers’ questions
form-phone = Telephone
form-returns = Can tickets be returned?
form-returns-hint = One sentence, shown above the order button. If you leave it empty, buyers read that they cannot.
form-termsUrl = Link to your terms
form-imprintUrl = Link to your legal notice
form-privacyUrl = Link to your privacy notice
form-accessibilityUrl = Link to your accessibility statement
form-seller-button = Save contact details
form-done-seller = Your contact details are saved.

## Validation errors

form-error-needed = Please fill this in.
form-error-text = This is too long, or contains a character that cannot be shown.
form-error-number = Enter a whole number of a sensible size.
form-error-email = Enter an address such as tickets@example.org.
form-error-phone = Enter a telephone number, using digits.
form-error-link = Enter the full address, starting with https://
form-error-time = Enter a date and time that occurs once at the venue. Clocks may change that night.
form-error-passed = Choose a time in the future, after the sale opens.
form-error-taken = The venue has another show within an hour of this time. Choose another time, or tick the box below.
form-error-price = Enter a price such as 45 or 45.50.
form-error-no-picture = This is not a JPEG, PNG or WebP picture, or the file is damaged.
form-error-large = This picture is larger than 5 MB or 25 megapixels.
form-error-small = This picture is too small. Each side needs at least 100 pixels.
form-error-quota = There is no room for more pictures. Remove those of past shows first.
form-error-same = This is the current start. Enter the new one.
