# The waitlist: buyers' pages

waitlist = Warteliste
waitlist-open = Warteliste geöffnet
waitlist-invitation = Tragen Sie sich in die Warteliste ein, um eine Chance auf frei werdende Tickets zu haben.
waitlist-before-queue = Frei werdende Tickets bieten wir zuerst der Warteliste an.
waitlist-see = Sie stehen auf Position { $position }. Eintrag ansehen
waitlist-join = In die Warteliste eintragen
waitlist-join-lead = Wenn Tickets frei werden, reservieren wir sie bis zu { $span } für Sie. Der Eintrag ist kostenlos und unverbindlich.
waitlist-price = Ein Ticket kostet derzeit { $amount }.
waitlist-together = Plätze müssen nebeneinander liegen
waitlist-phone = Handynummer (optional)
waitlist-privacy = Wir nutzen Ihre Angaben nur für diese Warteliste und löschen sie danach.
waitlist-no-contact = Wir können Sie nicht benachrichtigen. Bitte sehen Sie regelmäßig auf dieser Seite nach, ob ein Angebot vorliegt.
waitlist-accessible = Für Rollstuhlplätze wenden Sie sich bitte an den Veranstalter.
waitlist-wheelchair-link = Rollstuhlplatz anfragen
waitlist-wheelchair-lead = Behalten Sie Ihren Platz: Wenn Sie an der Reihe sind, können Sie einen Rollstuhlplatz kaufen. Sobald die anderen Tickets vergeben sind, bieten wir die übrigen Rollstuhlplätze denen an, die einen angefragt haben, und reservieren sie bis zu { $span }.
waitlist-wheelchair-privacy = Bitte fragen Sie nur an, wenn Sie oder jemand in Ihrer Begleitung den Platz braucht. Wir verlangen keinen Nachweis und löschen die Anfrage mit Ihrem Eintrag.
waitlist-wheelchair-turn = Behalten Sie Ihren Platz: Rollstuhlplätze bieten wir erst an, wenn die anderen Tickets vergeben sind.
waitlist-companions = Begleitpersonen
waitlist-request-wheelchair = { $count ->
    [one] { $count } Rollstuhlplatz
   *[other] { $count } Tickets, darunter ein Rollstuhlplatz
}
waitlist-dates-lead = Wählen Sie einen Termin. Sie können für jeden eine Anfrage stellen.
waitlist-follows-draw = Die Liste folgt den Plätzen der letzten Verkaufsrunde. Ein früher Eintrag bringt also keinen Vorteil, und Ihre Position kann sich ändern. Wer keinen ungenutzten Platz hat, steht am Ende.
waitlist-awaits-draw = Sie erhalten Ihre Position, sobald die Reihenfolge der letzten Verkaufsrunde feststeht.
waitlist-skipped = Sie haben ein anderes Angebot, einen Warenkorb oder eine unbezahlte Bestellung. Ihre Position bleibt erhalten, aber bis das geklärt ist, erhalten Sie hier kein Angebot.
waitlist-needs_place-head = Bitte stellen Sie sich zuerst an
waitlist-needs_place-lead = Um einen Rollstuhlplatz anzufragen, brauchen Sie einen Platz in der Warteschlange oder in der Verlosung. Bei mehreren Verkaufsrunden zählt die letzte.
waitlist-no_spaces-head = Rollstuhlplätze können hier nicht angefragt werden
waitlist-no_spaces-lead = Bitte wenden Sie sich an den Veranstalter.
waitlist-leave-lead-tour = Sie erhalten keine Angebote mehr für diesen Termin und verlieren möglicherweise Ihre Position.
form-error-waitlist-category = Dieser Preis ist nicht mehr verfügbar. Bitte wählen Sie einen anderen.
form-error-waitlist-address-limit = Mit den Tickets, die für diese E-Mail-Adresse schon bestellt wurden, überschreitet dieser Wunsch das Ticketlimit.
waitlist-seats-fit = Gute Nachricht: Passende Tickets sind gerade verfügbar.
waitlist-back = Zurück zur Veranstaltung
waitlist-waiting-head = Sie stehen auf der Warteliste
waitlist-position = Ihre Position
waitlist-request = { $count ->
    [one] { $count } Ticket
   *[other] { $count } Tickets
}
waitlist-request-any = alle Preise
waitlist-request-together = nebeneinander
waitlist-notified = Wir benachrichtigen Sie unter { $ways }, sobald Tickets frei werden. Sie können diese Seite schließen.
waitlist-first-fit = Wir vergeben Angebote der Reihe nach. Wer weniger Tickets oder einen anderen Preis sucht, kann aber vor Ihnen eines erhalten. Die Warteliste endet mit dem Verkauf.
waitlist-exists = Sie stehen bereits auf der Warteliste. Um Ihren Wunsch zu ändern, tragen Sie sich bitte aus und wieder ein.
waitlist-address-taken = Diese E-Mail-Adresse steht für diesen Termin schon auf der Warteliste. Sie erhalten eine E-Mail, sobald Tickets frei werden.
waitlist-paused = Der Veranstalter hat die Warteliste pausiert. Ihre Position bleibt erhalten.
waitlist-change-contact = Kontaktdaten ändern
waitlist-leave = Warteliste verlassen
waitlist-leave-lead = Sie verlieren Ihre Position. Wenn Sie sich erneut eintragen, stehen Sie am Ende der Liste.
waitlist-not_yet-head = Die Warteliste ist noch nicht geöffnet
waitlist-not_yet-lead = Sie öffnet, sobald alle Tickets verkauft sind, auch die in den Warenkörben anderer.
waitlist-after_rounds-head = Die Warteliste ist noch nicht geöffnet
waitlist-after_rounds-lead = Es folgt noch eine Verkaufsrunde. Die Liste öffnet danach, sobald dieser Termin ausverkauft ist.
waitlist-closed-head = Die Warteliste ist nicht verfügbar
waitlist-closed-lead = Für diesen Termin gibt es keine Warteliste, oder der Verkauf ist beendet.
waitlist-left-head = Sie haben die Warteliste verlassen
waitlist-left-lead = Wir senden Ihnen keine Angebote mehr für diesen Termin und löschen Ihre Angaben innerhalb einer Woche.
waitlist-offer_ended-head = Dieses Angebot gilt nicht mehr
waitlist-offer_ended-lead = Es ist abgelaufen oder wurde abgelehnt, oder die Bestellung wurde storniert.
waitlist-offer_ended-next = Sie können sich wieder auf die Warteliste setzen.
waitlist-offer_bought-head = Sie haben diese Tickets gekauft
waitlist-offer_bought-lead = Sie finden sie in Ihrer Bestätigungs-E-Mail. Falls diese fehlt, senden wir sie noch einmal.
form-error-waitlist-too-many = Dieser Wunsch ist hier nicht erfüllbar. Wählen Sie weniger Tickets oder einen anderen Preis, oder erlauben Sie getrennte Plätze.
waitlist-offer-head = Ihr Angebot von der Warteliste
waitlist-offer-until = Diese Tickets sind bis { $when } für Sie reserviert. Danach gehen sie an die nächste Person. Das Angebot lässt sich weder ändern noch verlängern.
waitlist-decline = Angebot ablehnen
waitlist-decline-lead = Die Tickets gehen an die nächste Person, und Sie verlassen die Warteliste.
waitlist-decline-button = Ja, ablehnen

# The organiser's page

org-part-waitlist = Warteliste
waitlist-org-open = Kunden können sich eintragen, wenn keine freien Plätze zu ihrem Wunsch passen.
waitlist-org-not-open = Die Warteliste ist eingeschaltet, nimmt aber gerade keine Einträge an: Der Verkauf läuft nicht, oder es warten noch Personen in der Warteschlange.
waitlist-org-off = Die Warteliste ist ausgeschaltet.
waitlist-org-no-mail = Kunden erhalten keine E-Mail zu ihren Angeboten.
waitlist-org-waiting = Wartende
waitlist-org-seats = Gewünschte Tickets
waitlist-org-offered = Offene Angebote
waitlist-org-wheelchair = Anfragen für Rollstuhlplätze
waitlist-org-demand = Nachfrage nach Preiskategorie
waitlist-org-empty = Niemand wartet.
waitlist-org-settings = Einstellungen
waitlist-org-enabled = Warteliste einschalten
waitlist-org-enabled-hint = Frei werdende Plätze werden für den ersten passenden Eintrag reserviert. Wenn Sie das ausschalten, behalten Einträge ihre Position, erhalten aber keine Angebote. Rollstuhlplätze werden weiterhin angeboten.
waitlist-org-open-early = Schon öffnen, bevor der Termin ausverkauft ist
waitlist-org-open-early-hint = Kunden können sich dann eintragen, während andere in der Warteschlange stehen, und erhalten frei werdende Plätze vor ihnen.
form-offer-seconds = Frist für ein Angebot
form-offer-seconds-hint = Danach gehen die Plätze an die nächste Person. Offene Angebote behalten ihre Frist.
form-done-waitlist = Einstellungen der Warteliste gespeichert.

# The erasure page

privacy-records = Die E-Mail-Adresse wird auch aus diesen Einträgen entfernt. Zugehörige Wartelisteneinträge enden, und weitergegebene Tickets bleiben gültig.
privacy-record-entry = Wartelisteneintrag:
privacy-record-transfer = Erhaltenes Ticket:

# The offer's email, SMS and push notification

email-offer-subject = Tickets sind für Sie reserviert: { $show }
email-offer-head = Wir haben Tickets für Sie
email-offer-text = Sie stehen auf der Warteliste für diese Veranstaltung, und passende Tickets sind frei geworden.
email-offer-by = Sie können die Tickets bis { $when } für { $amount } kaufen. Danach gehen sie an die nächste Person.
email-offer-button = Zur Kasse
email-offer-decline = Wenn Sie die Tickets nicht mehr möchten, öffnen Sie bitte den Link und lehnen Sie das Angebot ab.
email-offer-secret = Leiten Sie diese E-Mail nicht weiter: Der Link öffnet Ihr Angebot und Ihre weiteren Tickets für diese Veranstaltung. Wenn Sie sich nicht eingetragen haben, können Sie diese E-Mail ignorieren.
email-offer-short = Tickets für { $show } sind bis { $when } für Sie reserviert: { $link }
email-waitlist-moved-head = Die Veranstaltung hat einen neuen Termin
email-waitlist-moved-text = Sie stehen auf der Warteliste für diese Veranstaltung, die verschoben wurde. Sie behalten Ihren Platz, und angebotene Tickets gelten für den neuen Termin.
email-waitlist-canceled-head = Die Veranstaltung wurde abgesagt
email-waitlist-canceled-text = Sie standen auf der Warteliste für diese Veranstaltung. Die Warteliste ist nun leider geschlossen, und offene Angebote gelten nicht mehr.
email-waitlist-button = Veranstaltung ansehen
email-joined-subject = Sie stehen auf der Warteliste: { $show }, { $date }
email-waitlist-joined-head = Sie stehen auf der Warteliste
email-waitlist-joined-text = Wir schreiben Ihnen, wenn Tickets für Sie frei werden. Um Ihre Position zu sehen oder die Liste zu verlassen, öffnen Sie die Veranstaltung auf dem Gerät, mit dem Sie sich eingetragen haben.
email-unlisted-subject = Sie stehen nicht mehr auf der Warteliste: { $show }, { $date }
email-waitlist-unlisted-head = Sie stehen nicht mehr auf der Warteliste
email-waitlist-left-text = Sie haben die Warteliste für diesen Termin verlassen oder das Angebot abgelehnt. Weitere Angebote erhalten Sie nur, wenn Sie sich erneut eintragen.
email-waitlist-expired-text = Wir hatten Tickets für Sie reserviert, aber das Angebot ist abgelaufen. Sie können sich erneut in die Warteliste eintragen.
email-waitlist-closed-text = Der Verkauf für diesen Termin ist beendet, und die Warteliste ist geschlossen. Leider konnten wir Ihnen keine Tickets anbieten.
email-waitlist-replaced-text = Der Veranstalter hat den Verkauf für diesen Termin ersetzt. Die bisherige Warteliste ist damit geschlossen. Öffnen Sie die Veranstaltung, um nach Tickets zu sehen oder sich neu einzutragen.
email-waitlist-limit-text = Es sind Tickets frei geworden. Zusammen mit denen, die von Ihnen oder mit dieser E-Mail-Adresse gekauft wurden, überschreiten sie aber das Ticketlimit. Wenn Sie noch weniger Tickets kaufen dürfen, können Sie sich erneut eintragen.
email-waitlist-revoked-text = Der Veranstalter hat den Zugangscode zurückgezogen, mit dem Sie sich eingetragen haben. Auch offene Angebote gelten nicht mehr.
email-waitlist-excluded-text = Der Veranstalter hat Ihren Eintrag auf der Warteliste beendet. Auch offene Angebote gelten nicht mehr.
