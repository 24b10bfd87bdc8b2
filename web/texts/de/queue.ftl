## Die Warteschlange, in der Reihenfolge, in der man ihre Zustände sieht

queue-outside-head = Der Verkauf läuft
queue-opens-today = Der Verkauf beginnt um { $clock }
queue-opens-later = Der Verkauf beginnt am { $day } um { $clock }
queue-opens-in = Noch { $time }.
time-in = Ortszeit { $city }
time-yours = (bei Ihnen { $time } Uhr)
queue-waiting-now = { $count ->
    [one] { $count } Person ist in der Warteschlange.
   *[other] { $count } Personen sind in der Warteschlange.
}
queue-no-hurry = Keine Eile: Unter allen, die sich bis dahin anstellen, wird die Reihenfolge ausgelost.
queue-lots = Keine Eile: Unter allen, die sich bis { $clock } anstellen, wird die Reihenfolge ausgelost. Wer später kommt, reiht sich dahinter ein.
queue-full = Im Moment sind keine Tickets verfügbar. Es können aber wieder welche frei werden.
queue-joining-head = Sie können sich jetzt anstellen
queue-enter-code = Zugangscode eingeben
queue-join = Warteschlange beitreten

queue-not_yet-head = Die Warteschlange ist noch nicht geöffnet
queue-joins-at = Anstellen können Sie sich ab { $when }.
queue-joins-unknown = Wann sie öffnet, steht noch nicht fest. Bitte schauen Sie später wieder vorbei.
queue-sale-at = Der Verkauf beginnt am { $when }.

queue-before-head = Der Verkauf beginnt bald
queue-number = Ihre Wartenummer
queue-in-draw = Sie nehmen an der Auslosung teil
queue-late-head = Sie sind in der Warteschlange
queue-lot = Zum Verkaufsstart wird Ihre Position ausgelost. Sie müssen die Seite nicht neu laden.
queue-lots-mine = In { $time } wird Ihre Position ausgelost. Sie müssen die Seite nicht neu laden.
queue-late = Die Auslosung ist bereits geschlossen. Sie sind deshalb nach allen Teilnehmenden an der Reihe.
queue-order = Es geht der Reihe nach. Sie müssen die Seite nicht neu laden.
sound-opens = Signalton zum Verkaufsstart
queue-next = So geht es weiter
queue-next-open = Der Verkauf beginnt
queue-next-draw = Sie sehen Ihre Position und die voraussichtliche Wartezeit.
queue-next-order = Die Ersten kommen an die Reihe, und Sie sehen Ihre voraussichtliche Wartezeit.
queue-next-turn = Sie sind an der Reihe
queue-next-turn-text = Sie haben { $claim } Zeit, um zu starten, und können { $max ->
    [one] { $max } Ticket
   *[other] bis zu { $max } Tickets
} wählen.
queue-next-seats = Kasse
queue-here-now = In der Warteschlange
queue-for-seats = { $count ->
    [one] { $count } Ticket geht in den Verkauf.
   *[other] { $count } Tickets gehen in den Verkauf.
}
queue-not-all = Die Nachfrage ist groß, deshalb können wir keine Tickets garantieren.
queue-cheat = Ist die Auslosung fair?
queue-cheat-text = Die Positionen werden zufällig vergeben. Niemand kennt sie vorher, auch nicht der Veranstalter.
queue-cheat-trust = Die Positionen werden zufällig vergeben, und das Ergebnis lässt sich nachprüfen.
queue-draw-see = So wird ausgelost

queue-waiting-title = { $ahead ->
    [0] Gleich sind Sie an der Reihe
   *[other] Noch { $ahead } vor Ihnen
}
queue-waiting-head = { $ahead ->
    [0] Gleich sind Sie an der Reihe
    [one] <span class="number" data-ahead>{ $ahead }</span> Person vor Ihnen
   *[other] <span class="number" data-ahead>{ $ahead }</span> Personen vor Ihnen
}
queue-waiting-title-rough = Höchstens { $ahead } vor Ihnen
queue-waiting-head-rough = Höchstens <span class="number" data-ahead>{ $ahead }</span> Personen vor Ihnen
queue-paused-lead-rough = Vor Ihnen sind <strong>höchstens { $ahead } Personen</strong>.
queue-returned = Personen, die ihren Aufruf verpasst haben, sind zurück. Die Zahl kann deshalb gestiegen sein.
queue-eta = Voraussichtliche Wartezeit: <strong>{ $wait }</strong>
queue-eta-soon = Voraussichtliche Wartezeit: <strong>unter einer Minute</strong>
queue-eta-unknown = Sobald es vorangeht, sehen Sie hier Ihre Wartezeit.
queue-slow = { $room ->
    [one] Es geht langsam voran, weil immer nur eine Person Plätze wählen kann.
   *[other] Es geht langsam voran, weil nur { $room } Personen gleichzeitig Plätze wählen können.
}
queue-still = Die Warteschlange <strong>steht gerade still</strong>.
queue-still-why = Es geht weiter, sobald jemand mit der Platzwahl fertig ist.
queue-still-eta = Mögliche Wartezeit: { $wait }.
queue-on-hold = Warten auf freie Tickets
queue-stands = Im Moment sind keine Tickets verfügbar. Werden welche frei, bieten wir sie den Ersten in der Warteschlange an.
queue-progress = Fortschritt in der Warteschlange
queue-place = Ihre Position
queue-kept = Ihre Position bleibt erhalten, auch wenn Sie die Seite schließen. Sobald Sie an der Reihe sind, haben Sie { $claim } Zeit, um zu starten.
sound-turn = Signalton, wenn ich dran bin
sound-hint = Lassen Sie diese Seite geöffnet. Ein gesperrtes Handy bleibt möglicherweise stumm.
notify-turn = Benachrichtigen, wenn ich dran bin
notify-blocked = Ihr Browser erlaubt dieser Seite keine Benachrichtigungen. Das können Sie in seinen Einstellungen ändern.
queue-drawn = Ihre Position wurde ausgelost.

queue-paused-head = Die Warteschlange ist pausiert
queue-paused-lead = { $ahead ->
    [0] Sie sind als Nächstes an der Reihe.
    [one] Vor Ihnen ist noch <strong>{ $ahead } Person</strong>.
   *[other] Vor Ihnen sind noch <strong>{ $ahead } Personen</strong>.
}
queue-paused-kept = Ihre Position bleibt erhalten. Sobald es weitergeht, sehen Sie hier Ihre Wartezeit.

queue-called-head = Sie sind an der Reihe
queue-come-in = Starten Sie innerhalb von { $time }
queue-inside = { $max ->
    [one] Sie können { $max } Ticket wählen.
   *[other] Sie können bis zu { $max } Tickets wählen.
}
queue-if-not = Falls Sie den Start verpassen, stellen Sie sich einfach wieder an. Sie sind dann als Nächstes an der Reihe.

queue-missed-head = Sie haben den Start verpasst
queue-missed-lead = Sie haben nicht rechtzeitig gestartet, deshalb war die nächste Person an der Reihe.
queue-missed-kept = Ihre Position bleibt erhalten. Stellen Sie sich wieder an, dann sind Sie als Nächstes an der Reihe.
queue-over-head = Ihre Zeit ist abgelaufen
queue-over-lead = Es wurde nichts abgebucht.
queue-rejoin = Sie können sich am Ende der Warteschlange wieder anstellen.
queue-rejoin-empty = Gerade wartet niemand, Sie können also neu beginnen.
queue-join-again = Wieder anstellen
queue-start-again = Neu beginnen

queue-closed-head = Der Verkauf ist beendet
queue-closed-at = Der Online-Verkauf endete am { $when }.
queue-closed-lead = Online sind keine Tickets mehr erhältlich.
queue-closed-kept = Falls der Verkauf weitergeht, behalten Sie Ihre Position in der Warteschlange.
queue-replaced = Tickets für diesen Termin gibt es jetzt auf einer neuen Seite. Bereits gekaufte Tickets bleiben gültig.
queue-replaced-see = Tickets kaufen
queue-have-tickets = Sie haben schon Tickets?
queue-open-tickets = Meine Tickets ansehen

queue-sold_out-head = Ausverkauft
queue-sold_out-lead = Leider sind alle Tickets für diesen Termin verkauft.
queue-sold_out-ahead = { $ahead ->
    [one] Leider wurde das letzte Ticket verkauft, als noch { $ahead } Person vor Ihnen war.
   *[other] Leider wurde das letzte Ticket verkauft, als noch { $ahead } Personen vor Ihnen waren.
}
queue-come-back = Es können wieder Tickets frei werden. Schauen Sie gern später noch einmal vorbei.
queue-returns = Es können wieder Tickets frei werden. Wir bieten sie den Ersten in der Warteschlange an.

queue-lost-head = Ihre Position bleibt erhalten
queue-lost-ahead = { $ahead ->
    [one] <span class="number">{ $ahead }</span> Person war um { $when } vor Ihnen
   *[other] <span class="number">{ $ahead }</span> Personen waren um { $when } vor Ihnen
}
lost-server = Die Warteschlange ist gerade nicht erreichbar. Ihre Position bleibt erhalten.
lost-server-kept = Diese Seite versucht es automatisch erneut.
lost-here = Sie sind offline.
lost-kept = Ihre Position bleibt erhalten.
lost-again = Nächster Versuch in <span class="num" data-left></span>.

## Daneben

queue-message = Nachricht des Veranstalters
queue-left = Verfügbare Tickets
step-on_sale = solange der Vorrat reicht
step-until = bis { $when }, solange der Vorrat reicht
step-sold_out = ausverkauft
step-ended = beendet
step-upcoming = ab { $when }
queue-link = Auf einem anderen Gerät fortfahren
queue-link-scan = Scannen Sie diesen Code mit Ihrem anderen Gerät, oder schicken Sie sich den Link.
queue-link-picture = QR-Code für Ihre Position in der Warteschlange
queue-link-open = Ihr persönlicher Link zur Warteschlange
queue-link-secret = Geben Sie den Link nicht weiter: Wer ihn hat, kann Ihre Position übernehmen.
queue-leave = Warteschlange verlassen
queue-leave-lost = Sie verlieren Ihre Position. Das lässt sich nicht rückgängig machen.
queue-leave-button = Ja, Warteschlange verlassen
renews = Diese Seite aktualisiert sich automatisch.
renews-stop = Ausschalten
still = Diese Seite aktualisiert sich nicht automatisch.
still-end = Einschalten

## Wo man steht, auf allen anderen Seiten

turn-all = Ihre Warteschlangen
turn-before = Sie sind in der Warteschlange. Der Verkauf hat noch nicht begonnen.
turn-waiting = { $ahead ->
    [0] Gleich sind Sie an der Reihe.
   *[other] Sie sind in der Warteschlange, noch <b class="num" data-before>{ $ahead }</b> vor Ihnen.
}
turn-waiting-rough = Sie sind in der Warteschlange, höchstens <b class="num" data-before>{ $ahead }</b> vor Ihnen.
turn-unknown = Eine Ihrer Warteschlangen ist gerade nicht erreichbar. Ihre Position bleibt erhalten.
turn-more = Sie sind in mehr Warteschlangen, als wir hier zeigen können. Nicht jeder Aufruf erscheint hier.
turn-more-see = Alle ansehen
turn-paused = Die Warteschlange ist pausiert.
turn-full = Im Moment sind keine Tickets verfügbar.
turn-called = Sie sind dran. Noch { $time } zum Starten
turn-start = Jetzt starten
turn-notify = { $title }: Bitte starten Sie die Platzwahl innerhalb von { $time }.
turn-inside = Für die Platzwahl bleiben Ihnen noch { $time }.
turn-holds = Ihre Tickets sind noch { $time } reserviert.
turn-missed = Ihre Zeit ist abgelaufen. Sie können sich wieder anstellen.
turn-see = Ansehen
turn-continue = Weiter

## Where a buyer stands, on other pages

buyer-status-queued = Sie sind in der Warteschlange.
buyer-status-called = Sie sind an der Reihe.
buyer-status-choosing = Sie können jetzt Ihre Tickets wählen.
buyer-status-waitlisted = Sie stehen auf Platz { $position } der Warteliste.
buyer-status-offered = Wir reservieren Tickets für Sie bis { $when }.
buyer-status-basket = { $count ->
    [one] Sie haben { $count } Ticket im Warenkorb.
   *[other] Sie haben { $count } Tickets im Warenkorb.
}
buyer-status-see-waitlist = Details ansehen
buyer-status-see-offer = Angebot ansehen
buyer-status-buy-more = Weitere Tickets kaufen
notice-basket_empty = Ihr Warenkorb ist leer.

## Eine Wartenummer, die von einem anderen Gerät kommt

place-head = Auf diesem Gerät fortfahren
place-text = Ihre Position und Ihre Tickets für diese Veranstaltung sind dann auf beiden Geräten verfügbar.
place-button = Hier fortfahren
place-ends = Der Link gilt bis { $when }.

## Form results

notice-left = Sie haben die Warteschlange verlassen.
notice-not_called_yet = { $ahead ->
    [one] Sie sind noch nicht an der Reihe: { $ahead } Person ist vor Ihnen.
   *[other] Sie sind noch nicht an der Reihe: { $ahead } Personen sind vor Ihnen.
}
notice-not_called_yet-next = Ihre Position bleibt erhalten.
notice-not_admitted = Ihre Zeit ist abgelaufen.
notice-not_admitted-next = Es wurde nichts abgebucht. Sie können sich neu anstellen.
notice-line_full = Die Warteschlange ist voll.
notice-line_full-next = Bitte versuchen Sie es in ein paar Minuten noch einmal.
notice-awaits_randomness = Die Auslosung wartet auf ihre öffentliche Zufallszahl.
notice-awaits_randomness-next = Die Warteschlange öffnet automatisch, sobald die Zahl veröffentlicht ist.
notice-draw_announced = Die Auslosung ist für einen späteren Zeitpunkt angekündigt.
notice-draw_announced-next = Wer sich darauf verlässt, käme zu spät. Um früher auszulosen, ändern Sie den Verkaufsstart: Dann sehen alle, dass er verlegt wurde.
wait-minutes = { $from } bis { $to } Minuten
wait-hours = { $from } bis { $to } Stunden

## Prüfung und Ausschluss in einer Tournee

touts-notice = Zum Schutz vor Schwarzhandel speichert der Veranstalter Ihr Netzwerk, Ihren E-Mail-Anbieter und Ihre Zahlungskarte in codierter Form, dazu gegebenenfalls die Bewertung seines Bot-Schutzes. Niemand wird automatisch ausgeschlossen. Die Angaben zu Ihrer Karte werden 28 Tage nach dem letzten Termin gelöscht, alles andere 90 Tage nach dem Verkaufsstart.
your-reference = Ihre Referenz:
excluded-head = Der Veranstalter hat Sie von diesem Verkauf ausgeschlossen
excluded-reason = Begründung:
excluded-refund-at = Ihre ungenutzten Tickets werden am { $when } storniert und erstattet, falls der Veranstalter die Entscheidung nicht zurücknimmt.
excluded-refunded = Ihre ungenutzten Tickets sind storniert, und Sie erhalten den Kaufpreis zurück.
excluded-contest = Diese Entscheidung hat ein Mensch getroffen. Wenn Sie sie für einen Irrtum halten, wenden Sie sich an:
excluded-link-head = Der Veranstalter storniert diese Tickets am { $when }.
excluded-link-contact = Wer sie bestellt hat, erhält den Kaufpreis der ungenutzten Tickets zurück. Bei Fragen wenden Sie sich an:
notice-excluded = Mit diesen Angaben können Sie an diesem Verkauf nicht teilnehmen.
notice-excluded-next = Wenn Sie das für einen Irrtum halten, wenden Sie sich bitte an den Veranstalter.
