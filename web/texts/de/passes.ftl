## Ein Ticket weitergeben

pass-send = Weitergeben
pass-send-head = Dieses Ticket weitergeben
pass-send-how = Wir senden einen Link per E-Mail. Wer das Ticket annimmt, erhält es mit einem neuen Einlasscode.
pass-send-email = E-Mail-Adresse der anderen Person
pass-send-warning = Ihr bisheriger Einlasscode wird sofort ungültig, auch auf Ausdrucken. Bis das Ticket angenommen ist, können Sie es zurückholen.
pass-send-button = Ticket senden
pass-sent-pending = An { $email } gesendet. Noch nicht angenommen.
pass-sent-erased = An eine Person weitergegeben, deren Daten gelöscht wurden.
pass-sent-accepted = Von { $email } angenommen.
pass-take-back = Zurückholen
pass-scanned = Eingecheckt
pass-back = Zurück zu meinen Tickets
pass-done-sent = Wir senden das Ticket per E-Mail.
pass-done-sent-next = Ihr alter Einlasscode dafür gilt nicht mehr.
pass-done-taken-back = Das Ticket gehört wieder Ihnen und hat einen neuen Einlasscode.
pass-done-taken-back-next = Bitte verwenden Sie den Code auf dieser Seite. Frühere Ausdrucke und E-Mails mit diesem Ticket gelten nicht mehr.
pass-done-accepted = Sie haben das Ticket angenommen.
pass-done-accepted-next = Mit dem Link in Ihrer E-Mail können Sie es jederzeit wieder öffnen.
pass-done-returned = Ihre Rückgabe ist bestätigt.
pass-done-returned-next = Die zurückgegebenen Tickets gelten nicht mehr.

## Warum ein Ticket nicht weitergegeben, zurückgeholt oder zurückgegeben werden kann

pass-refusal-pass_not_valid = Dieses Ticket gilt nicht mehr.
pass-refusal-pass_transferred = Dieses Ticket gehört jetzt der Person, die es angenommen hat.
pass-refusal-pass_used = Dieses Ticket wurde schon am Einlass gescannt.
pass-refusal-transfer_pending = Sie haben dieses Ticket weitergegeben. Bitte holen Sie es zuerst zurück.
pass-refusal-transfer_accepted = Das Ticket wurde schon angenommen und lässt sich nicht mehr zurückholen. Die andere Person kann es Ihnen zurücksenden.
pass-refusal-too_many_transfers = Dieses Ticket wurde schon zehnmal gesendet. Öfter ist das nicht möglich.
pass-refusal-too_many_requests = In der letzten Stunde wurden zu viele Tickets dieser Bestellung gesendet. Bitte versuchen Sie es später noch einmal.
pass-refusal-not_relayed = In diesem Shop lassen sich Tickets nicht weitergeben.
pass-refusal-returns_not_allowed = Der Veranstalter nimmt für diese Veranstaltung keine Tickets zurück.
pass-refusal-returns_closed = Die Rückgabefrist ist abgelaufen.
pass-refusal-nobody_waiting = Sie können dieses Ticket nur zurückgeben, solange jemand auf der Warteliste seine Preiskategorie sucht. Bitte versuchen Sie es später noch einmal.
pass-refusal-nothing_chosen = Bitte wählen Sie mindestens ein Ticket.
pass-refusal-amount_changed = Der Erstattungsbetrag hat sich geändert, deshalb wurde nichts zurückgegeben. Bitte prüfen Sie den neuen Betrag.

## Ein Ticket erhalten

received-pending-head = Jemand hat Ihnen ein Ticket gesendet
received-pending-text = Nehmen Sie das Ticket an, um Ihren Einlasscode zu erhalten. Das ist kostenlos, und Sie brauchen kein Konto.
received-accept = Ticket annehmen
received-accepted-head = Ihr Ticket
received-accepted-text = Zeigen Sie dieses Ticket am Einlass auf dem Handy oder ausgedruckt. Wer den Link zu dieser Seite hat, kann es benutzen.
received-code = Einlasscode
received-forwarded-head = Sie haben dieses Ticket weitergegeben
received-taken-back-head = Dieses Ticket wurde zurückgeholt
received-taken-back-text = Das Ticket wurde zurückgeholt, bevor Sie es angenommen haben. Wird es Ihnen noch einmal gesendet, erhalten Sie einen neuen Link.
received-void-head = Dieses Ticket gilt nicht mehr
received-void-text = Eine Erstattung geht an die Person, die bestellt hat.

## Tickets zurückgeben

return-offer = Sie können nicht kommen?
return-or-send = Sie können Ihre Tickets kostenlos weitergeben.
return-head = Tickets zurückgeben
return-until = Sie können Tickets bis { $when } zurückgeben.
return-choose = Welche Tickets möchten Sie zurückgeben?
return-nothing = Zu dieser Bestellung gibt es keine gültigen Tickets.
return-next = Weiter
return-confirm-head = { $count ->
    [one] Dieses Ticket zurückgeben?
   *[other] Diese { $count } Tickets zurückgeben?
}
return-amount = Wir erstatten Ihnen { $amount }.
return-provider = Der Betrag geht auf Ihr ursprüngliches Zahlungsmittel zurück. Das kann einige Tage dauern.
return-manual = Der Veranstalter überweist den Betrag. Das kann einige Tage dauern.
return-no-refund = Es gibt nichts zu erstatten.
return-final = Zurückgegebene Tickets werden sofort ungültig und gehen zurück in den Verkauf. Das lässt sich nicht rückgängig machen.
return-confirm = { $count ->
    [one] Ticket zurückgeben
   *[other] Tickets zurückgeben
}

## Für Veranstalter

terms-returns = Rückgabe
terms-returns-on = Tickets können bis zum Ende der Frist zurückgegeben werden.
terms-returns-off = Die Rückgabe ist deaktiviert.
terms-returns-how = Bei einer Rückgabe werden die Tickets voll erstattet und gehen an die Warteliste oder zurück in den Verkauf. Überweisungen erstatten Sie manuell.
terms-returns-until = Ende der Rückgabefrist ({ $zone })
terms-returns-waitlist = Nur solange jemand auf der Warteliste die Preiskategorie des Tickets sucht
terms-returns-allow = Rückgabe erlauben
terms-returns-save = Rückgabe-Einstellungen speichern
terms-returns-stop = Keine Rückgabe mehr erlauben
form-done-returns = Rückgabe-Einstellungen gespeichert.
form-error-returns-until = Bitte wählen Sie einen Zeitpunkt in der Zukunft, spätestens den Beginn des Termins.
guests-sent = { $count } weitergegeben: Einlass nur mit QR-Code
office-passes = Weitergabe und Einlass
office-pass-inside = Eingecheckt: { $door }, { $when }.
office-pass-left = Ausgecheckt.
office-note-returned = Vom Kunden zurückgegeben

## E-Mails, als reiner Text

email-pass-seat = Ticket: { $seat }
email-pass-from = Gesendet von: { $name }
email-pass-accept = Ticket ansehen und annehmen
email-pass-invitation-subject = Ein Ticket für Sie: { $show }, { $date }
email-pass-invitation-head = Jemand hat Ihnen ein Ticket gesendet
email-pass-invitation-text = Nehmen Sie das Ticket an, um Ihren Einlasscode zu erhalten. Das ist kostenlos. Wenn Sie kein Ticket erwarten, ignorieren Sie diese E-Mail.
email-pass-received-subject = Ihr Ticket für { $show }, { $date }
email-pass-received-head = Hier ist Ihr Ticket
email-pass-received-text = Zeigen Sie dieses Ticket am Einlass auf dem Handy oder ausgedruckt.
email-pass-taken-back-subject = Das Ticket für { $show } wurde zurückgeholt
email-pass-taken-back-head = Das Ticket wurde zurückgeholt
email-pass-taken-back-text = Dieses Ticket wurde zurückgeholt, bevor Sie es angenommen haben. Sie müssen nichts tun.
email-pass-accepted-subject = Ihr Ticket für { $show } wurde angenommen
email-pass-accepted-head = Ihr Ticket wurde angenommen
email-pass-accepted-text = Das Ticket, das Sie weitergegeben haben, hat einen neuen Einlasscode. Ihr alter Code dafür gilt nicht mehr.
email-pass-accepted-by = { $email } hat jetzt das Ticket: { $seat }
email-pass-new-code-subject = Ihr neuer Einlasscode für { $show }, { $date }
email-pass-new-code-head = Ihr Ticket hat einen neuen Code
email-pass-new-code-text = Sie haben ein Ticket zurückgeholt. Bitte verwenden Sie den Code in dieser E-Mail: Frühere Ausdrucke und E-Mails mit diesem Ticket gelten nicht mehr.
email-pass-new-code-for = Der neue Code gilt für: { $seat }
email-pass-voided-subject = Ihr Ticket gilt nicht mehr: { $show }, { $date }
email-pass-voided-head = Ihr Ticket wurde storniert
email-pass-voided-text = { $house } hat das Ticket storniert, das Ihnen gesendet wurde. Eine Erstattung geht an die Person, die es gekauft hat.
email-pass-canceled-subject = Abgesagt: { $show }, { $date }
email-pass-canceled-head = Die Veranstaltung wurde abgesagt
email-pass-canceled-text = Die Veranstaltung wurde leider abgesagt. Das Ticket, das Ihnen gesendet wurde, gilt nicht mehr. Eine Erstattung geht an die Person, die es gekauft hat.
email-pass-moved-subject = Neuer Termin für { $show }: { $date }
email-pass-moved-head = Die Veranstaltung wurde verschoben
email-pass-moved-text = Wir bitten um Entschuldigung. Das Ticket, das Ihnen gesendet wurde, gilt für den neuen Termin.
email-returned-subject = Ihre Rückgabe für { $show }, { $date }
email-returned-head = Ihre Rückgabe ist bestätigt
email-returned-text = Sie haben Tickets aus Ihrer Bestellung { $order } zurückgegeben. Die zurückgegebenen Tickets gelten nicht mehr.
email-tickets-left-sent = Ihre Bestellung enthält weiterhin gültige Tickets. Tickets, die Sie weitergegeben haben, stehen nicht in dieser E-Mail.
pass-received-list = An Sie gesendete Tickets
pass-received-list-pending = Noch nicht angenommen
email-pass-unpaid-subject = Ihr Ticket ist zurzeit nicht gültig: { $show }, { $date }
email-pass-unpaid-head = Ihr Ticket ist zurzeit nicht gültig
email-pass-unpaid-text = Die Zahlung für das Ticket, das Sie erhalten haben, wurde storniert. Bitte wenden Sie sich an die Person, die es gekauft hat. Wir schreiben Ihnen, falls das Ticket wieder gültig wird.
email-pass-restored-subject = Ihr Ticket ist wieder gültig: { $show }, { $date }
email-pass-restored-head = Ihr Ticket ist wieder gültig
email-pass-restored-text = Das Ticket, das Sie erhalten haben, ist jetzt bezahlt.
email-pass-number = Ticket { $number }
pass-return = Zurückgeben
received-from = { $name } hat Ihnen ein Ticket gesendet
wallet-swipe = { $count } Tickets. Wischen Sie zum nächsten.
return-until-waitlist = Sie können Tickets bis { $when } zurückgeben, wenn jemand auf der Warteliste sie sucht.
returns-never = Tickets werden nur erstattet, wenn die Veranstaltung ausfällt.
email-tickets-void = Nicht mehr gültig: { $seats }. Die folgenden Tickets bleiben gültig.
office-print-tickets = Tickets drucken
office-codes-withheld = Die Einlasscodes werden bis kurz vor der Veranstaltung zurückgehalten. Danach können Sie die Tickets drucken.
office-codes-withheld-until = Die Einlasscodes werden bis { $when } zurückgehalten. Danach können Sie die Tickets drucken.
office-erased = Personendaten gelöscht
pass-refusal-wheelchair_space_required = Bitte geben Sie das Begleitticket zusammen mit dem Rollstuhlplatz zurück. Hat Ihre Begleitung es schon angenommen, wenden Sie sich an den Veranstalter.
