# Verlosungen.

## E-Mails

email-ballot-invitation-subject = Sie können Tickets für { $show } kaufen
email-ballot-invitation-head = Sie wurden gezogen
email-ballot-invitation-text = Sie können jetzt Tickets kaufen. Je früher Sie wählen, desto größer ist die Auswahl an Terminen und Plätzen.
email-ballot-invitation-button = Tickets wählen
email-ballot-by = Wählen Sie Ihre Tickets bis { $when }.
email-ballot-missed = Danach geht Ihre Einladung an die nächste Person.
email-ballot-sign-in = Möglicherweise müssen Sie sich mit dieser E-Mail-Adresse anmelden.
email-ballot-over-subject = Die Verlosung für { $show } ist beendet
email-ballot-over-head = Die Verlosung ist beendet
email-ballot-over-text = Danke für Ihre Teilnahme. Es werden keine weiteren Einladungen verschickt.
email-ballot-view = Teilnahme ansehen
email-ballot-sale-ends = Zu diesem Zeitpunkt endet der Verkauf.
email-ballot-entered-subject = Sie nehmen an der Verlosung für { $show } teil
email-ballot-entered-head = Sie nehmen an der Verlosung teil
email-ballot-entered-text = Wir haben Ihre Teilnahme erhalten. Wir schreiben Ihnen, wenn Sie zum Kauf eingeladen werden und wenn die Verlosung endet.
email-ballot-draw-at = Die Ziehung findet am { $when } statt.
email-ballot-draw-undated = Der Zeitpunkt der Ziehung steht noch nicht fest.
email-ballot-moved-subject = Die Ziehung für { $show } wurde verlegt
email-ballot-moved-head = Die Ziehung wurde verlegt
email-ballot-moved-text = Ihre Teilnahme gilt weiterhin. Sie müssen nichts tun.
email-ballot-cancelled-subject = Absage: { $show }
email-ballot-cancelled-head = Ein Termin wurde abgesagt
email-ballot-cancelled-text = Sie nehmen an der Verlosung für { $show } teil. Leider müssen wir Ihnen eine Absage mitteilen.
email-ballot-date-cancelled = Die Vorstellung am { $when } ({ $venue }) findet nicht statt.
email-ballot-other-dates = Ihre Teilnahme oder Einladung gilt weiterhin für die anderen Termine.
email-ballot-no-dates = Kein anderer Termin ist im Verkauf.
email-ballot-all-cancelled = Alle Termine wurden abgesagt. Es gibt daher keine Tickets zu kaufen.
email-ballot-still-invited = Ihre Einladung gilt weiterhin.
email-ballot-turn-over = Bereits gekaufte Tickets bleiben gültig.
email-ballot-next-named = Die Verkaufsrunde „{ $name }“
email-ballot-next-unnamed = Die nächste Verkaufsrunde
email-ballot-next-open = { $round } hat bereits begonnen:
email-ballot-next-opens = { $round } beginnt am { $when }:
email-ballot-next-draw = { $round } ist eine weitere Verlosung. Teilnahmeschluss ist am { $when }:
email-ballot-next-undated = { $round } folgt, ihr Beginn steht aber noch nicht fest:
email-ballot-not-invited = Leider konnten wir Ihnen diesmal keine Tickets anbieten.
## Kundschaft

ballot-not-yet = Die Tickets werden verlost
ballot-opens = Sie können ab { $when } teilnehmen.
ballot-open = An der Verlosung teilnehmen
ballot-closes = Teilnahmeschluss ist am { $when }.
ballot-equal = Alle haben dieselbe Chance, egal wie früh sie teilnehmen.
ballot-enter = Jetzt teilnehmen
ballot-drawn = Die Teilnahme ist geschlossen
ballot-drawn-next = Wir laden die Teilnehmenden in der gezogenen Reihenfolge zum Kauf ein.
ballot-over = Die Verlosung ist beendet
ballot-over-next = Es werden keine weiteren Einladungen verschickt.
ballot-entered = Sie nehmen an der Verlosung teil
ballot-entered-next = Sie können diese Seite schließen. Wir schreiben Ihnen, wenn Sie zum Kauf eingeladen werden und wenn die Verlosung endet.
ballot-waiting = Sie wurden noch nicht eingeladen
ballot-waiting-next = Ungenutzte Einladungen und zurückgegebene Tickets gehen an die Nächsten auf der Liste. Wir schreiben Ihnen, wenn Sie an der Reihe sind.
ballot-invited = Sie können jetzt Tickets kaufen
ballot-used = Sie haben Ihre Einladung genutzt
ballot-used-next = Für jede Teilnahme gibt es eine Einladung.
ballot-left = Sie haben die Verlosung verlassen
ballot-left-next = Gekaufte Tickets bleiben gültig.
ballot-sign-in = Anmelden und Teilnahme oder Einladung ansehen
ballot-winners-only = Nur wer in der Verlosung gezogen wurde, kann kaufen.
ballot-expired = Ihre Einladung ist abgelaufen
ballot-expired-next = Für jede Teilnahme gibt es eine Einladung. Sie lässt sich nicht erneuern.
ballot-not-invited = Die Verlosung ist beendet
ballot-not-invited-next = Leider konnten wir Ihnen diesmal keine Tickets anbieten.
ballot-place = Ihr Platz in der Ziehung ist { $place } von { $entries }.
ballot-invited-count = { $count ->
    [one] Eine Person wurde eingeladen.
   *[other] { $count } Personen wurden eingeladen.
}
ballot-entered-before = Schon teilgenommen?
ballot-how = So funktioniert es
ballot-how-enter = Teilnehmen
ballot-how-enter-text = Das ist kostenlos. Sie brauchen ein Konto mit bestätigter E-Mail-Adresse.
ballot-how-draw = Die Ziehung
ballot-how-draw-text = Das Los bestimmt die Reihenfolge aller Teilnehmenden.
ballot-how-buy = Wenn Sie eingeladen werden
ballot-how-buy-text = Sie bekommen eine E-Mail und haben { $turn } Zeit, Ihre Tickets zu wählen.
ballot-verify = Alle können die Ziehung prüfen.
ballot-verify-see = So geht es
ballot-withdraw = Teilnahme zurückziehen
ballot-withdraw-next = Nach dem Teilnahmeschluss können Sie nicht erneut teilnehmen.
ballot-withdrawn = Sie haben Ihre Teilnahme zurückgezogen.
ballot-awaiting-draw = Die Teilnahme ist geschlossen
ballot-awaiting-draw-next = Die Ziehung hat noch nicht stattgefunden. Wer zum Kauf eingeladen wird, bekommt eine E-Mail.
ballot-no-dates = Kein Termin ist im Verkauf
ballot-no-dates-next = Es gibt keine Tickets zu kaufen, und niemand kann teilnehmen. Möglicherweise wurden Termine abgesagt, oder ihr Verkauf ist beendet.
ballot-finish-next = Gekaufte Tickets behalten Sie. Ihre Einladung endet endgültig, und Sie können damit keine weiteren kaufen.
ballot-draw-withdrawn = { $count ->
    [one] Eine weitere Teilnahme wurde zurückgezogen. Ihr gezogener Platz wird übersprungen.
   *[other] { $count } weitere Teilnahmen wurden zurückgezogen. Ihre gezogenen Plätze werden übersprungen.
}
turn-until = Wählen Sie Ihre Tickets bis { $when }.

## Veranstalter

ballot = Verlosung
ballot-entries = Teilnahmen
ballot-invitations = Eingeladen
ballot-purchases = Käufe
ballot-undeliverable = Unzustellbare E-Mails
ballot-unsent = { $count ->
    [one] Eine Einladung wartet auf den Versand. Ihre Frist läuft so lange nicht ab.
   *[other] { $count } Einladungen warten auf den Versand. Ihre Frist läuft so lange nicht ab.
}
ballot-uninvited-yet = Noch nicht eingeladen
ballot-uninvited = Nicht eingeladen
ballot-inviting = Ausgelost
ballot-controls = Einladungen
ballot-pause = Einladungen pausieren
ballot-resume = Einladungen fortsetzen
ballot-write = E-Mail an die Teilnehmenden
ballot-write-to = Empfänger
ballot-write-everybody = Alle Teilnehmenden
ballot-write-waiting = Teilnehmende ohne Einladung
ballot-write-invited = Teilnehmende mit gültiger Einladung
ballot-write-hint = Aus { $show } wird der Titel der Veranstaltung, aus { $house } der Name Ihrer Organisation. Wer sich abgemeldet hat, wird übersprungen. Eine E-Mail lässt sich nicht zurückholen.
ballot-write-send = E-Mail senden
form-error-entrants-limit = Diese Verlosung hat ihre 20 Nachrichten verschickt. Veröffentlichen Sie stattdessen eine Mitteilung.
form-error-entrants-no-email = Diese Website kann gerade keine E-Mails senden. Es wurde nichts verschickt.
plan-ballot-no-draw = Die Ziehung könnte derzeit nicht stattfinden, weil diese Website ihre Quelle für öffentlichen Zufall (drand) nicht erreicht. Sobald jemand teilnimmt, lässt sich das nicht mehr abschalten.
plan-ballot-private = Ohne öffentlichen Zufall ziehen. Die Teilnehmenden müssen dann dem Betreiber dieser Website vertrauen.
plan-ballot-no-email = Diese Website sendet keine E-Mails. Niemand könnte eine Adresse bestätigen, und Gezogene bekämen keine Einladung.
ballot-stop = Nicht mehr auf E-Mails warten
ballot-stop-next = Wartende Einladungen gelten als unzustellbar, und ihre Frist beginnt zu laufen. Wir verschicken sie trotzdem, falls das rechtzeitig wieder möglich ist.
ballot-end = Verlosung beenden
ballot-end-next = Das lässt sich nicht rückgängig machen. Es wird niemand mehr eingeladen, und alle Teilnehmenden bekommen eine E-Mail. Noch gültige Einladungen bleiben nutzbar.
ballot-ended = Diese Verlosung ist beendet.
ballot-add = Verlosung hinzufügen
ballot-add-hint = Man nimmt mit bestätigter E-Mail-Adresse teil und schließt die Seite. Wer gezogen wird, bekommt eine E-Mail und hat Tage Zeit zum Kauf.
ballot-needs-limit = Eine Verlosung braucht ein Ticketlimit. Legen Sie es zuerst unten fest.
ballot-keeps-limit = Eine Verlosung braucht ein Ticketlimit. Sie können es daher nicht entfernen.
round-times-refused = Nichts wurde geändert. Prüfen Sie die Zeiten: Eine vergangene lässt sich nicht ändern. Sobald sich jemand angestellt hat, steht die Art der Auslosung fest, bei öffentlichem Zufall auch ihre Zeit.
form-error-ballot-gate = Eine Verlosung braucht bestätigte E-Mail-Adressen, an die sie die Einladungen schickt.
ballot-draw-at = Teilnahmeschluss und Ziehung ({ $zone })
ballot-enter-from = Teilnahme möglich ab (optional)
ballot-ends-at = Verlosung endet (falls leer, mit Beginn des letzten Termins)
ballot-hours = Stunden, die Gezogene zum Kauf haben
ballot-public = Mit öffentlichem Zufall (drand) ziehen, damit Ihnen niemand vertrauen muss
form-error-ballot-hours = Geben Sie 1 bis 168 Stunden ein.
form-error-ballot-ends = Wählen Sie eine Zeit nach der Ziehung.
plan-ballot = Tickets verlosen
plan-ballot-hint = Man nimmt ab sofort bis zum Verkaufsstart mit bestätigter E-Mail-Adresse teil. Wer in der öffentlichen Ziehung gewinnt, bekommt eine E-Mail und hat 48 Stunden, um insgesamt bis zu { $max } zu kaufen. Die Zeiten ändern Sie unter „Runden und Limit“.
plan-ballot-enter = Die Teilnahme an der Verlosung ist sofort möglich.
plan-ballot-draw = Die Ziehung findet zum Verkaufsstart statt. Wer gewinnt, wird per E-Mail eingeladen und hat 48 Stunden Zeit für den Kauf.
plan-ballot-wrong = Eine Verlosung braucht einen Verkaufsstart in der Zukunft und kann nicht mit einem Vorverkauf beginnen. Weitere Runden können Sie nach dem Veröffentlichen hinzufügen.
