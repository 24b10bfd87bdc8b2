# Bedingungen, die den Weiterverkauf erschweren.

## E-Mails

email-codes-at = Ihre Einlasscodes erscheinen am { $when }. Wir schicken sie Ihnen dann per E-Mail.
email-codes-later = Ihre Einlasscodes erscheinen kurz vor der Veranstaltung. Wir schicken sie Ihnen dann per E-Mail.
email-codes-subject = Ihre Einlasscodes für { $show }, { $date }
email-codes-head = Ihre Tickets sind bereit
email-codes-text = Zeigen Sie diese Tickets am Einlass vor, auf dem Handy oder ausgedruckt.
## Kundschaft

pass-terms-vary = Die Bedingungen hängen vom Termin ab. Die Ihres Termins sehen Sie vor dem Bezahlen. Dazu gehören:
pass-terms-transfers-never = Tickets können nicht weitergegeben werden.
pass-terms-transfers-from = { $hours ->
    [one] Sie können Tickets ab einer Stunde vor Beginn weitergeben.
   *[other] Sie können Tickets ab { $hours } Stunden vor Beginn weitergeben.
}
pass-terms-codes = { $hours ->
    [one] Die Einlasscodes erscheinen eine Stunde vor Beginn.
   *[other] Die Einlasscodes erscheinen { $hours } Stunden vor Beginn.
}
pass-terms-names = Die in der Bestellung genannte Person muss mit der Gruppe kommen und einen Lichtbildausweis zeigen.
pay-name-checked = Name der buchenden Person, wie im Lichtbildausweis
pass-withheld = Ihr Einlasscode erscheint kurz vor der Veranstaltung.
pass-withheld-until = Ihr Einlasscode erscheint am { $when }.
pass-withheld-next = Ihr Ticket ist gültig. Öffnen Sie diese Seite erneut, sobald der Code erschienen ist.
pass-refusal-transfers_not_allowed = Der Veranstalter erlaubt zurzeit nicht, dieses Ticket weiterzugeben.

## Veranstalter

org-part-resale = Weiterverkauf
resale-lead = Erschweren Sie den Weiterverkauf. Die Kundschaft sieht diese Bedingungen vor der Warteschlange und vor dem Bezahlen. Nach der ersten Bestellung lassen sie sich nur noch lockern.
resale-returns = Für den Weiterverkauf zum Originalpreis erlauben Sie Rückgaben und bieten eine Warteliste an.
resale-transfers = Tickets dürfen weitergegeben werden
resale-transfers-always = Jederzeit
resale-transfers-from = Ab einigen Stunden vor Beginn
resale-transfers-never = Nie
resale-names = Namen der buchenden Person am Einlass prüfen
resale-names-hint = Die Scanner bekommen dann die Namen, auch offline. Nur diese Bedingung verhindert, dass jemand seinen Ticketlink verkauft.
form-transfer-hours = Weitergabe erlauben ab (Stunden vor Beginn)
form-code-hours = Einlasscodes zeigen ab (Stunden vor Beginn)
form-code-hours-hint = Bleibt das Feld leer, gibt es die Codes sofort. Tickets von der Kasse haben ihren Code immer.
form-done-resale = Wir haben die Bedingungen gespeichert.
form-error-resale-hours = Geben Sie 1 bis 8.760 Stunden ein.
form-error-resale-names = Namen lassen sich nur prüfen, wenn die Weitergabe nie erlaubt ist.
form-error-resale-stricter = Es gibt schon Bestellungen. Diese Bedingung lässt sich nur noch lockern.
resale-late = Die E-Mails mit den Codes kommen möglicherweise erst nach Einlassbeginn an.
resale-late-daily = Das Tageslimit des Mailservers reicht möglicherweise nur für { $max } dieser E-Mails pro Tag.
resale-late-next = Ist dieser Termin ausverkauft, verschicken wir etwa { $emails } E-Mails, { $rate } pro Minute. Zeigen Sie die Codes mindestens { $hours } Stunden vor Beginn. Auf der Ticketseite erscheinen sie in jedem Fall pünktlich.
