# Terms that make tickets hard to resell.

## Emails

email-codes-at = Your entry codes will appear on { $when }. We’ll email them to you then.
email-codes-later = Your entry codes will appear shortly before the event. We’ll email them to you then.
email-codes-subject = Your entry codes for { $show }, { $date }
email-codes-head = Your tickets are ready
email-codes-text = Show these tickets at the door, on your phone or printed.
## Buyers

pass-terms-vary = The terms differ by date. You’ll see those of your date before you pay. They include:
pass-terms-transfers-never = Tickets can’t be passed on to somebody else.
pass-terms-transfers-from = { $hours ->
    [one] You can send tickets to somebody else from one hour before the start.
   *[other] You can send tickets to somebody else from { $hours } hours before the start.
}
pass-terms-codes = { $hours ->
    [one] Entry codes appear one hour before the start.
   *[other] Entry codes appear { $hours } hours before the start.
}
pass-terms-names = The person named on the order must come with the group and show photo ID.
pay-name-checked = Lead booker’s name, as on their photo ID
pass-withheld = Your entry code appears shortly before the event.
pass-withheld-until = Your entry code appears on { $when }.
pass-withheld-next = Your ticket is valid. Open this page again once the code has appeared.
pass-refusal-transfers_not_allowed = The organiser doesn’t allow this ticket to be sent at the moment.

## Organisers

org-part-resale = Resale
resale-lead = Make tickets hard to resell. Buyers see these terms before they queue and before they pay. After the first order, you can only relax them.
resale-returns = To let people resell at face value, allow returns and offer a waiting list.
resale-transfers = Buyers can send tickets to somebody else
resale-transfers-always = At any time
resale-transfers-from = From some hours before the start
resale-transfers-never = Never
resale-names = Check the lead booker’s name at the door
resale-names-hint = Scanners then get the buyers’ names, also offline. This is the only term that stops somebody from selling their ticket link.
form-transfer-hours = Allow transfers from (hours before the start)
form-code-hours = Show entry codes from (hours before the start)
form-code-hours-hint = If it’s empty, buyers get their codes at once. Box office tickets always have theirs.
form-done-resale = We’ve saved the terms.
form-error-resale-hours = Enter 1 to 8,760 hours.
form-error-resale-names = To check names, transfers must never be allowed.
form-error-resale-stricter = There are already orders, so this term can only be relaxed.
resale-late = The emails with the codes may arrive after the doors open.
resale-late-daily = The mail server’s daily limit may leave room for only { $max } of these emails a day.
resale-late-next = If this date sells out, we send about { $emails } emails, at { $rate } a minute. Show the codes at least { $hours } hours before the start. They appear on the ticket page on time either way.
