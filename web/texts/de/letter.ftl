## Mails and tickets on paper. These are plain text. Subjects and texts are what a house may change.

letter-tickets-subject = Ihre Karten für { $show }, { $date }
letter-tickets-head = Bis { $day }
letter-tickets-text = Vielen Dank für Ihre Bestellung. Zeigen Sie die Codes am Einlass auf dem Handy oder auf Papier.
letter-transfer-subject = Bitte bezahlen Sie Ihre Bestellung { $order }: { $show }
letter-transfer-head = Ihre Plätze sind reserviert
letter-transfer-text = Vielen Dank für Ihre Bestellung. Wir senden Ihre Karten, sobald Ihr Geld eingegangen ist.
letter-lapsed-subject = Ihre Reservierung ist beendet: { $show }
letter-lapsed-head = Ihre Plätze sind nicht mehr reserviert
letter-lapsed-text = Das Geld für Ihre Bestellung { $order } ist leider nicht rechtzeitig bei uns angekommen.
letter-turn-subject = Sie sind an der Reihe: { $show }
letter-turn-head = Sie sind an der Reihe
letter-turn-text = Sie wollten erfahren, wann Sie an der Reihe sind. Sie können jetzt Ihre Plätze wählen.
letter-reminder-subject = Erinnerung: { $show }, { $date }
letter-reminder-head = Bis { $day }
letter-reminder-text = Bald ist es so weit. Hier sind noch einmal Ihre Karten.
letter-moved-subject = Neuer Termin für { $show }: { $date }
letter-moved-head = Die Vorstellung ist verlegt auf { $day }
letter-moved-text = Bitte entschuldigen Sie die Änderung. Ihre Bestellung gilt für den neuen Termin. Wenn Sie nicht kommen können, bitten Sie uns um Erstattung.
letter-canceled-subject = Abgesagt: { $show }, { $date }
letter-canceled-head = Die Vorstellung am { $day } fällt aus
letter-canceled-text = Es tut uns leid: Die Vorstellung kann nicht stattfinden, und Ihre Bestellung ist storniert.
letter-refund-subject = Ihre Erstattung für { $show }
letter-refund-head = Ihre Erstattung ist unterwegs
letter-refund-text = Es geht um Ihre Bestellung { $order }.

## What a house cannot change

letter-doors = Einlass ab { $clock }
letter-reason = Grund: { $reason }
letter-moved-from = Geplant war { $when }.
letter-transfer-by = Bitte überweisen Sie { $amount }. Das Geld muss bis { $when } bei uns sein.
letter-do-not-pay = Bitte bezahlen Sie diese Bestellung nicht. Geld, das Sie schon gesendet haben, erhalten Sie zurück.
letter-still-unpaid = Ihre Bestellung ist noch nicht bezahlt.
letter-turn-by = Kommen Sie bis { $clock } herein (Ortszeit des Spielorts). Wenn es später wird, öffnen Sie den Link trotzdem: Sie können sich vorn wieder einreihen.
letter-turn-short = Sie sind dran: { $show }. Bitte bis { $clock }: { $link }
letter-back = Sie erhalten { $amount } zurück, auf dem Weg Ihrer Zahlung. Bis es auf Ihrem Konto zu sehen ist, können einige Tage vergehen.
letter-tickets-left = Die Karten unten bleiben gültig. Falls die Bestellung weitere hatte, gelten sie nicht mehr.
letter-no-tickets = Zu dieser Bestellung gibt es keine gültigen Karten.
letter-open-tickets = Meine Karten öffnen
letter-open-place = Plätze wählen
letter-place-secret = Wer den Link hat, kann Ihren Platz übernehmen. Wenn Sie nicht in dieser Warteschlange sind, ignorieren Sie diese E-Mail.
letter-attached = Zum Drucken öffnen Sie das angehängte PDF.
letter-code = Einlasscode für { $seat }. Wenn Sie ihn nicht sehen, öffnen Sie Ihre Karten mit dem Link unten.
letter-paid = Bestellung { $number }, { $amount } bezahlt.
letter-questions = Fragen? { $ways }
letter-paper-title = Karten für { $show }, { $date }
letter-paper-how = Zeigen Sie diesen Code am Einlass, auf Papier oder auf dem Handy. Wer eine Kopie hat, kann Ihre Karte nutzen.
letter-file-tickets = karten
letter-file-calendar = termin

## For organisers

letter-trial = [Test]
letter-sample-name = Vorname Nachname
letter-sample-show = Beispielvorstellung
letter-sample-venue = Großer Saal
letter-sample-section = Parkett
letter-sample-reason = der Grund, den Sie angeben
letter-off-subject = Webhooks an { $host } sind abgeschaltet
letter-off-text = Ihr Endpunkt bei { $host } nimmt keine Ereignisse mehr an und erhält darum keine neuen. Schalten Sie ihn wieder ein, sobald er funktioniert: Er erhält dann die Ereignisse, die schon auf ihn gewartet haben.
letter-off-button = Endpunkt öffnen
