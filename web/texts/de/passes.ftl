## Eine Karte weitergeben

pass-send = Weitergeben
pass-send-head = Diese Karte weitergeben
pass-send-how = Wir senden einen Link per E-Mail. Wer die Karte annimmt, erhält sie mit einem neuen Einlasscode.
pass-send-email = E-Mail-Adresse der anderen Person
pass-send-warning = Ihr bisheriger Einlasscode wird sofort ungültig, auch auf Ausdrucken. Bis die Karte angenommen ist, können Sie sie zurückholen.
pass-send-button = Karte senden
pass-sent-pending = An { $email } gesendet. Noch nicht angenommen.
pass-sent-erased = An eine Person weitergegeben, deren Daten gelöscht wurden.
pass-sent-accepted = Von { $email } angenommen.
pass-take-back = Zurückholen
pass-scanned = Eingecheckt
pass-back = Zurück zu meinen Karten
pass-done-sent = Wir senden die Karte per E-Mail.
pass-done-sent-next = Ihr alter Einlasscode dafür gilt nicht mehr.
pass-done-taken-back = Die Karte gehört wieder Ihnen und hat einen neuen Einlasscode.
pass-done-taken-back-next = Bitte verwenden Sie den Code auf dieser Seite. Frühere Ausdrucke und E-Mails mit dieser Karte gelten nicht mehr.
pass-done-accepted = Sie haben die Karte angenommen.
pass-done-accepted-next = Mit dem Link in Ihrer E-Mail können Sie sie jederzeit wieder öffnen.
pass-done-returned = Ihre Rückgabe ist bestätigt.
pass-done-returned-next = Die zurückgegebenen Karten gelten nicht mehr.

## Warum eine Karte nicht weitergegeben, zurückgeholt oder zurückgegeben werden kann

pass-refusal-pass_not_valid = Diese Karte gilt nicht mehr.
pass-refusal-pass_transferred = Diese Karte gehört jetzt der Person, die sie angenommen hat.
pass-refusal-pass_used = Diese Karte wurde schon am Einlass gescannt.
pass-refusal-transfer_pending = Sie haben diese Karte weitergegeben. Bitte holen Sie sie zuerst zurück.
pass-refusal-transfer_accepted = Die Karte wurde schon angenommen und lässt sich nicht mehr zurückholen. Die andere Person kann sie Ihnen zurücksenden.
pass-refusal-too_many_transfers = Diese Karte wurde schon zehnmal gesendet. Öfter ist das nicht möglich.
pass-refusal-too_many_requests = In der letzten Stunde wurden zu viele Karten dieser Bestellung gesendet. Bitte versuchen Sie es später noch einmal.
pass-refusal-not_relayed = In diesem Shop lassen sich Karten nicht weitergeben.
pass-refusal-returns_not_allowed = Der Veranstalter nimmt für diese Veranstaltung keine Karten zurück.
pass-refusal-returns_closed = Die Rückgabefrist ist abgelaufen.
pass-refusal-nobody_waiting = Sie können diese Karte nur zurückgeben, solange jemand auf der Warteliste ihre Preiskategorie sucht. Bitte versuchen Sie es später noch einmal.
pass-refusal-nothing_chosen = Bitte wählen Sie mindestens eine Karte.
pass-refusal-amount_changed = Der Erstattungsbetrag hat sich geändert, deshalb wurde nichts zurückgegeben. Bitte prüfen Sie den neuen Betrag.

## Eine Karte erhalten

received-pending-head = Jemand hat Ihnen eine Karte gesendet
received-pending-text = Nehmen Sie die Karte an, um Ihren Einlasscode zu erhalten. Das ist kostenlos, und Sie brauchen kein Konto.
received-accept = Karte annehmen
received-accepted-head = Ihre Karte
received-accepted-text = Zeigen Sie diese Karte am Einlass auf dem Handy oder ausgedruckt. Wer den Link zu dieser Seite hat, kann sie benutzen.
received-code = Einlasscode
received-forwarded-head = Sie haben diese Karte weitergegeben
received-taken-back-head = Diese Karte wurde zurückgeholt
received-taken-back-text = Die Karte wurde zurückgeholt, bevor Sie sie angenommen haben. Wird sie Ihnen noch einmal gesendet, erhalten Sie einen neuen Link.
received-void-head = Diese Karte gilt nicht mehr
received-void-text = Eine Erstattung geht an die Person, die bestellt hat.

## Karten zurückgeben

return-offer = Sie können nicht kommen?
return-or-send = Sie können Ihre Karten kostenlos weitergeben.
return-head = Karten zurückgeben
return-until = Sie können Karten bis { $when } zurückgeben.
return-choose = Welche Karten möchten Sie zurückgeben?
return-nothing = Zu dieser Bestellung gibt es keine gültigen Karten.
return-next = Weiter
return-confirm-head = { $count ->
    [one] Diese Karte zurückgeben?
   *[other] Diese { $count } Karten zurückgeben?
}
return-amount = Wir erstatten Ihnen { $amount }.
return-provider = Der Betrag geht auf Ihr ursprüngliches Zahlungsmittel zurück. Das kann einige Tage dauern.
return-manual = Der Veranstalter überweist den Betrag. Das kann einige Tage dauern.
return-no-refund = Es gibt nichts zu erstatten.
return-final = Zurückgegebene Karten werden sofort ungültig und gehen zurück in den Verkauf. Das lässt sich nicht rückgängig machen.
return-confirm = { $count ->
    [one] Karte zurückgeben
   *[other] Karten zurückgeben
}

## Für Veranstalter

terms-returns = Rückgabe
terms-returns-on = Karten können bis zum Ende der Frist zurückgegeben werden.
terms-returns-off = Die Rückgabe ist deaktiviert.
terms-returns-how = Bei einer Rückgabe werden die Karten voll erstattet und gehen an die Warteliste oder zurück in den Verkauf. Überweisungen erstatten Sie manuell.
terms-returns-until = Ende der Rückgabefrist ({ $zone })
terms-returns-waitlist = Nur solange jemand auf der Warteliste die Preiskategorie der Karte sucht
terms-returns-allow = Rückgabe erlauben
terms-returns-save = Rückgabe-Einstellungen speichern
terms-returns-stop = Keine Rückgabe mehr erlauben
form-done-returns = Rückgabe-Einstellungen gespeichert.
form-error-returns-until = Bitte wählen Sie einen Zeitpunkt in der Zukunft, spätestens den Beginn des Termins.
form-move-returns = Das Ende der Rückgabefrist, { $when }, verschiebt sich entsprechend.
guests-sent = { $count } weitergegeben: Einlass nur mit QR-Code
office-passes = Weitergabe und Einlass
office-pass-inside = Eingecheckt: { $door }, { $when }.
office-pass-left = Ausgecheckt.
office-note-returned = Vom Kunden zurückgegeben

## E-Mails, als reiner Text

email-pass-seat = Karte: { $seat }
email-pass-from = Gesendet von: { $name }
email-pass-accept = Karte ansehen und annehmen
email-pass-invitation-subject = Eine Karte für Sie: { $show }, { $date }
email-pass-invitation-head = Jemand hat Ihnen eine Karte gesendet
email-pass-invitation-text = Nehmen Sie die Karte an, um Ihren Einlasscode zu erhalten. Das ist kostenlos. Wenn Sie keine Karte erwarten, ignorieren Sie diese E-Mail.
email-pass-received-subject = Ihre Karte für { $show }, { $date }
email-pass-received-head = Hier ist Ihre Karte
email-pass-received-text = Zeigen Sie diese Karte am Einlass auf dem Handy oder ausgedruckt.
email-pass-taken-back-subject = Die Karte für { $show } wurde zurückgeholt
email-pass-taken-back-head = Die Karte wurde zurückgeholt
email-pass-taken-back-text = Diese Karte wurde zurückgeholt, bevor Sie sie angenommen haben. Sie müssen nichts tun.
email-pass-accepted-subject = Ihre Karte für { $show } wurde angenommen
email-pass-accepted-head = Ihre Karte wurde angenommen
email-pass-accepted-text = Die Karte, die Sie weitergegeben haben, hat einen neuen Einlasscode. Ihr alter Code dafür gilt nicht mehr.
email-pass-accepted-by = { $email } hat jetzt die Karte: { $seat }
email-pass-new-code-subject = Ihr neuer Einlasscode für { $show }, { $date }
email-pass-new-code-head = Ihre Karte hat einen neuen Code
email-pass-new-code-text = Sie haben eine Karte zurückgeholt. Bitte verwenden Sie den Code in dieser E-Mail: Frühere Ausdrucke und E-Mails mit dieser Karte gelten nicht mehr.
email-pass-new-code-for = Der neue Code gilt für: { $seat }
email-pass-voided-subject = Ihre Karte gilt nicht mehr: { $show }, { $date }
email-pass-voided-head = Ihre Karte wurde storniert
email-pass-voided-text = { $house } hat die Karte storniert, die Ihnen gesendet wurde. Eine Erstattung geht an die Person, die sie gekauft hat.
email-pass-canceled-subject = Abgesagt: { $show }, { $date }
email-pass-canceled-head = Die Veranstaltung wurde abgesagt
email-pass-canceled-text = Die Veranstaltung wurde leider abgesagt. Die Karte, die Ihnen gesendet wurde, gilt nicht mehr. Eine Erstattung geht an die Person, die sie gekauft hat.
email-pass-moved-subject = Neuer Termin für { $show }: { $date }
email-pass-moved-head = Die Veranstaltung wurde verschoben
email-pass-moved-text = Wir bitten um Entschuldigung. Die Karte, die Ihnen gesendet wurde, gilt für den neuen Termin.
email-returned-subject = Ihre Rückgabe für { $show }, { $date }
email-returned-head = Ihre Rückgabe ist bestätigt
email-returned-text = Sie haben Karten aus Ihrer Bestellung { $order } zurückgegeben. Die zurückgegebenen Karten gelten nicht mehr.
email-tickets-left-sent = Ihre Bestellung enthält weiterhin gültige Karten. Karten, die Sie weitergegeben haben, stehen nicht in dieser E-Mail.
pass-received-list = An Sie gesendete Karten
pass-received-list-pending = Noch nicht angenommen
email-pass-unpaid-subject = Ihre Karte ist zurzeit nicht gültig: { $show }, { $date }
email-pass-unpaid-head = Ihre Karte ist zurzeit nicht gültig
email-pass-unpaid-text = Die Zahlung für die Karte, die Sie erhalten haben, wurde storniert. Bitte wenden Sie sich an die Person, die sie gekauft hat. Wir schreiben Ihnen, falls die Karte wieder gültig wird.
email-pass-restored-subject = Ihre Karte ist wieder gültig: { $show }, { $date }
email-pass-restored-head = Ihre Karte ist wieder gültig
email-pass-restored-text = Die Karte, die Sie erhalten haben, ist jetzt bezahlt.
