## Moving, repricing and cancelling

org-part-change = Change or cancel
amend-move = Move to another date or time
amend-move-text = Tickets stay valid. Buyers see the new date on their tickets. Anyone who cannot come needs a refund from you.
amend-starts = New start ({ $zone })
amend-why = Reason for the move (optional)
amend-why-hint = Buyers will read this.
amend-alongside = Both shows take place
amend-move-button = Move the show
amend-done-move = The show has moved. Tickets now carry the new date.
amend-prices = Change prices
amend-prices-text = Baskets and orders keep the prices they started with, and refunds use those.
amend-price = { $name } ({ $currency })
amend-prices-button = Save prices
amend-done-prices = The new prices apply from now on.
amend-cancel = Cancel this date
amend-cancel-text = { $count ->
    [0] The sale stops. Nobody has bought tickets yet.
    [one] The sale stops, and { $count } order is refunded: { $amount }.
   *[other] The sale stops, and { $count } orders are refunded: { $amount } in total.
}
amend-cancel-final = You cannot undo this.
amend-reason = Reason for cancelling
amend-reason-hint = Buyers will read this on their tickets and on the show’s page.
amend-cancel-button = Cancel { $when }…
amend-sure = Cancel the show on { $when }?
amend-sure-tell = No email is sent, so you need to tell your buyers yourself. Download the guest list with their addresses first: it is empty afterwards.
amend-sure-guests = Open the guest list
amend-sure-yes = Yes, cancel and refund everyone
amend-sure-no = No, keep the date
amend-move-end = The sale ends on { $when }; that moves with the show.
org-part-refunds = Refunds
repay-head = This date is cancelled
repay-all = { $count ->
    [0] There was nothing to refund
    [one] The only order has been refunded
   *[other] All { $count } orders have been refunded
}
repay-some = Orders refunded: { $done } of { $count }
repay-returned = Refunded
repay-outstanding = Still to refund
repay-under-way = Orders in progress
repay-failed = Failed
repay-by-hand = The payment provider cannot send refunds, so you need to pay these amounts back yourself.
repay-again = Refunds carry on if you close this page. It updates in { $time }.
repay-stop = Stop updating
repay-told = Buyers see the cancellation when they open their tickets. No email is sent.
repay-orders = See their orders and addresses
repay-failures = { $count ->
    [one] { $count } refund failed
   *[other] { $count } refunds failed
}
repay-failures-text = The payment provider refused these. We keep trying, at least once a day. If one stays here, contact the buyer.

## Public event details

org-part-about = Show details
amend-look = See the page as buyers do
amend-show = The show, on all its dates
amend-title = Title
amend-category = Type
amend-performers = Performers
amend-performers-hint = One name per row.
amend-description = Description
amend-picture = Picture
amend-picture-hint = JPEG, PNG or WebP, up to 5 MB. Landscape works best. Use only pictures you have the rights to.
amend-picture-remove = Remove the picture
amend-pictureText = What the picture shows
amend-pictureText-hint = Read aloud to people who cannot see it.
amend-lengthMinutes = Running time
amend-lengthMinutes-hint = Minutes, including the interval.
amend-intervalMinutes = Interval
amend-intervalMinutes-hint = Minutes. 0 if there is none.
amend-doorsMinutes = Doors open
amend-doorsMinutes-hint = Minutes before the start.
amend-ageMin = Minimum age
amend-ageMin-hint = 0 for all ages.
amend-show-button = Save the show
amend-done-show = The show is saved.
amend-venue = The venue, for all shows there
amend-name = Name of the venue
amend-address = Street and number
amend-city = Town or city
amend-timeZone = Time zone
amend-timeZone-hint = Changing it shifts the clock time of every show here. Check their times afterwards.
amend-access = Access for disabled visitors
amend-access-hint = Steps, lifts, toilets, hearing loop.
amend-venue-button = Save the venue
amend-done-venue = The venue is saved.
amend-seller = Your contact details and terms
amend-email = Email for buyers’ questions
amend-phone = Telephone
amend-returns = Can tickets be returned?
amend-returns-hint = One sentence, shown above the order button. If you leave it empty, buyers read that they cannot.
amend-termsUrl = Link to your terms
amend-imprintUrl = Link to your legal notice
amend-privacyUrl = Link to your privacy notice
amend-accessibilityUrl = Link to your accessibility statement
amend-seller-button = Save contact details
amend-done-seller = Your contact details are saved.

## Validation errors

amend-wrong-needed = Please fill this in.
amend-wrong-text = This is too long, or contains a character that cannot be shown.
amend-wrong-number = Enter a whole number of a sensible size.
amend-wrong-email = Enter an address such as tickets@example.org.
amend-wrong-phone = Enter a telephone number, using digits.
amend-wrong-link = Enter the full address, starting with https://
amend-wrong-time = Enter a date and time that occurs once at the venue. Clocks may change that night.
amend-wrong-passed = Choose a time in the future, after the sale opens.
amend-wrong-taken = The venue has another show within an hour of this time. Choose another time, or tick the box below.
amend-wrong-price = Enter a price such as 45 or 45.50.
amend-wrong-no-picture = This is not a JPEG, PNG or WebP picture, or the file is damaged.
amend-wrong-large = This picture is larger than 5 MB or 25 megapixels.
amend-wrong-small = This picture is too small. Each side needs at least 100 pixels.
amend-wrong-quota = There is no room for more pictures. Remove those of past shows first.
amend-wrong-same = This is the current start. Enter the new one.
