## Die Warteschlange, in der Reihenfolge, in der man ihre Zustände sieht

queue-outside-head = Der Verkauf läuft
queue-opens-today = Der Verkauf beginnt um { $clock }
queue-opens-later = Der Verkauf beginnt am { $day } um { $clock }
queue-opens-in = Das ist in { $time }.
time-in = Ortszeit { $city }
time-yours = (bei Ihnen { $time } Uhr)
queue-waiting-now = { $count ->
    [one] { $count } Person ist in der Warteschlange.
   *[other] { $count } Personen sind in der Warteschlange.
}
queue-no-hurry = Unter allen, die sich bis dahin anstellen, wird die Reihenfolge ausgelost. Sie müssen sich also nicht beeilen.
queue-lots = Unter allen, die sich bis { $clock } anstellen, wird die Reihenfolge ausgelost. Sie müssen sich also nicht beeilen. Wer später kommt, reiht sich dahinter ein.
queue-full = Im Moment sind alle Plätze vergeben, es können aber wieder welche frei werden.
queue-join = In die Warteschlange

queue-not_yet-head = Die Warteschlange ist noch nicht geöffnet
queue-joins-at = Anstellen können Sie sich ab { $when }.
queue-joins-unknown = Der Veranstalter hat noch keinen Termin genannt. Bitte schauen Sie später wieder vorbei.
queue-sale-at = Der Verkauf beginnt am { $when }.

queue-before-head = Der Verkauf beginnt bald
queue-here = Sie sind dabei und müssen nichts weiter tun.
queue-number = Ihre Nummer
queue-in-draw = Sie nehmen an der Auslosung teil
queue-late-head = Sie sind in der Warteschlange
queue-lot = Zum Verkaufsstart wird die Reihenfolge unter allen Wartenden ausgelost. Früher da zu sein oder die Seite neu zu laden bringt keinen Vorteil.
queue-lots-mine = In { $time } wird die Reihenfolge unter allen Wartenden ausgelost. Die Seite neu zu laden bringt keinen Vorteil.
queue-late = Die Auslosung war schon geschlossen, als Sie kamen. Sie sind deshalb nach allen Teilnehmenden an der Reihe. Die Seite neu zu laden bringt keinen Vorteil.
queue-order = Aufgerufen wird in der Reihenfolge der Nummern. Die Seite neu zu laden bringt keinen Vorteil.
sound-opens = Ton abspielen, wenn der Verkauf beginnt
queue-next = So geht es weiter
queue-next-open = Der Verkauf beginnt
queue-next-draw = Die Wartenummern werden ausgelost. Sie sehen Ihre Nummer und die Wartezeit.
queue-next-order = Die Ersten werden aufgerufen. Sie sehen Ihre Wartezeit.
queue-next-turn = Sie sind an der Reihe
queue-next-turn-text = Sie haben { $claim }, um zu starten, und dann { $session }, um { $max ->
    [one] { $max } Platz
   *[other] bis zu { $max } Plätze
} zu wählen.
queue-next-seats = Plätze gewählt
queue-next-seats-text = Sie bleiben reserviert, während Sie bezahlen.
queue-here-now = Es warten gerade
queue-for-seats = { $count ->
    [one] auf { $count } Platz.
   *[other] auf { $count } Plätze.
}
queue-not-all = Nicht alle werden eine Karte bekommen. Das sagen wir Ihnen lieber gleich.
queue-cheat = Ist die Auslosung fair?
queue-cheat-text = Die Reihenfolge hängt von einer öffentlichen Zufallszahl ab, die vorher niemand kennt, auch nicht der Veranstalter. Danach lässt sich jede Wartenummer nachprüfen.
queue-cheat-trust = Andere Wartende können sie nicht beeinflussen, und das Ergebnis lässt sich nachprüfen. Sie verwendet aber keine öffentliche Zufallszahl: Dem Betreiber des Verkaufs müssen Sie also vertrauen.
queue-draw-see = So wird ausgelost

queue-waiting-title = { $ahead ->
    [0] Gleich sind Sie an der Reihe
   *[other] Noch { $ahead } vor Ihnen
}
queue-waiting-head = { $ahead ->
    [0] Gleich sind Sie an der Reihe
    [one] <span class="number" data-ahead>{ $ahead }</span> Person ist vor Ihnen
   *[other] <span class="number" data-ahead>{ $ahead }</span> Personen sind vor Ihnen
}
queue-eta = Ihre Wartezeit beträgt etwa <strong>{ $wait }</strong>.
queue-eta-soon = Ihre Wartezeit beträgt <strong>weniger als eine Minute</strong>.
queue-eta-unknown = Die Warteschlange steht gerade still. Sobald es weitergeht, sehen Sie hier die Wartezeit.
queue-slow = { $room ->
    [one] Es geht langsam voran, weil immer nur eine Person Plätze wählen kann.
   *[other] Es geht langsam voran, weil nur { $room } Personen gleichzeitig Plätze wählen können.
}
queue-still = Die Warteschlange <strong>steht gerade still</strong>.
queue-still-why = Es geht weiter, sobald jemand mit der Platzwahl fertig ist.
queue-still-eta = Rechnen Sie mit { $wait }.
queue-stands = Die Warteschlange steht still, weil im Moment alle Plätze vergeben sind. Werden welche frei, gehen sie an die Ersten in der Warteschlange.
queue-called = Jetzt an der Reihe: Nummer <b class="num" data-called>{ $place }</b>
queue-progress = Aufgerufene Nummern bis zu Ihrer, der { $place }
queue-place = Ihre Wartenummer
queue-kept = Sie bleibt gültig, auch wenn Sie die Seite schließen. Aufrufen können wir Sie aber nur, solange eine unserer Seiten geöffnet ist. Dann haben Sie { $claim }, um zu starten.
sound-turn = Ton abspielen, wenn ich dran bin
notify-turn = Benachrichtigen, wenn ich dran bin
notify-blocked = Ihr Browser erlaubt dieser Seite keine Benachrichtigungen. Das können Sie in seinen Einstellungen ändern.
queue-drawn = Ihre Wartenummer wurde ausgelost. Sie hatten das Los Nr. { $number }.

queue-paused-head = Die Warteschlange ist angehalten
queue-paused-lead = { $ahead ->
    [0] Im Moment wird niemand aufgerufen, alle Wartenummern bleiben gültig. Sie sind als Nächstes an der Reihe.
    [one] Im Moment wird niemand aufgerufen, alle Wartenummern bleiben gültig. Vor Ihnen ist noch { $ahead } Person.
   *[other] Im Moment wird niemand aufgerufen, alle Wartenummern bleiben gültig. Vor Ihnen sind noch { $ahead } Personen.
}
queue-stopped = Angehalten bei Nummer <b class="num" data-called>{ $place }</b>
queue-paused-kept = Sie bleibt gültig. Sobald es weitergeht, sehen Sie hier die Wartezeit.

queue-called-head = Sie sind an der Reihe
queue-come-in = Bitte starten Sie innerhalb von { $time }
queue-inside = { $max ->
    [one] Danach haben Sie { $session }, um { $max } Platz zu wählen.
   *[other] Danach haben Sie { $session }, um bis zu { $max } Plätze zu wählen.
}
queue-if-not = Starten Sie nicht rechtzeitig, ist die nächste Person an der Reihe. Ihre Wartenummer bleibt gültig: Stellen Sie sich wieder an, dann werden Sie als Nächstes aufgerufen.

queue-missed-head = Sie haben Ihren Aufruf verpasst
queue-missed-lead = Sie haben nicht rechtzeitig gestartet, deshalb war die nächste Person an der Reihe. Es wurde nichts abgebucht.
queue-missed-kept = Ihre Wartenummer bleibt gültig. Stellen Sie sich wieder an, dann werden Sie als Nächstes aufgerufen.
queue-over-head = Ihre Zeit für die Platzwahl ist abgelaufen
queue-over-lead = Es wurde nichts abgebucht.
queue-rejoin = Sie können sich am Ende der Warteschlange wieder anstellen.
queue-rejoin-empty = Gerade wartet niemand, Sie können also neu beginnen.
queue-join-again = Wieder anstellen
queue-start-again = Neu beginnen

queue-closed-head = Der Verkauf ist beendet
queue-closed-at = Der Online-Verkauf endete am { $when }.
queue-closed-lead = Hier können keine Plätze mehr gebucht werden.
queue-closed-kept = Ihre Wartenummer bleibt gültig. Geht der Verkauf weiter, sehen Sie es hier.
queue-replaced = Der Veranstalter hat diesen Verkauf durch einen neuen ersetzt. Hier gekaufte Karten bleiben gültig.
queue-replaced-see = Zum neuen Verkauf
queue-have-tickets = Sie haben schon Karten?
queue-open-tickets = Meine Karten öffnen

queue-sold_out-head = Ausverkauft
queue-sold_out-lead = Leider sind alle Plätze verkauft.
queue-sold_out-ahead = { $ahead ->
    [one] Es tut uns leid: Als der letzte Platz verkauft wurde, war noch { $ahead } Person vor Ihnen.
   *[other] Es tut uns leid: Als der letzte Platz verkauft wurde, waren noch { $ahead } Personen vor Ihnen.
}
queue-come-back = Manchmal werden Plätze wieder frei, wenn eine Zahlung scheitert oder Karten erstattet werden. Das sehen Sie dann hier.
queue-returns = Manchmal werden Plätze wieder frei, wenn eine Zahlung scheitert oder Karten erstattet werden. Sie gehen an die Ersten in der Warteschlange.

queue-lost-head = Ihre Wartenummer bleibt gültig
queue-lost-ahead = { $ahead ->
    [one] <span class="number">{ $ahead }</span> Person war um { $when } vor Ihnen
   *[other] <span class="number">{ $ahead }</span> Personen waren um { $when } vor Ihnen
}
queue-lost-called = Um { $when }: Nummer <b class="num">{ $place }</b>
queue-lost-link = Sie können Ihre Wartenummer auch auf einem anderen Gerät öffnen:
lost-server = Die Warteschlange ist gerade nicht erreichbar. Ihre Wartenummer bleibt gültig.
lost-server-kept = Diese Seite versucht es automatisch erneut.
lost-here = Diese Seite hat keine Verbindung. Ihre Wartenummer bleibt gültig.
lost-kept = Sie ist bei uns gespeichert, nicht auf diesem Gerät.
lost-again = Nächster Versuch in <span class="num" data-left></span>.

## Daneben

queue-message = Nachricht des Veranstalters
queue-left = Freie Plätze
queue-link = Auf einem anderen Gerät öffnen
queue-link-scan = Scannen Sie diesen Code mit dem anderen Gerät, oder schicken Sie sich den Link. Beide zeigen dann dieselbe Wartenummer.
queue-link-picture = QR-Code, der Ihre Wartenummer öffnet
queue-link-open = Link zu meiner Wartenummer
queue-link-secret = Wer diesen Link hat, kann Ihre Wartenummer nutzen. Geben Sie ihn nicht weiter.
queue-leave = Warteschlange verlassen
queue-leave-lost = Ihre Wartenummer verfällt, und Sie bekommen sie nicht zurück.
queue-leave-button = Meine Wartenummer abgeben
renews = Diese Seite aktualisiert sich automatisch, damit Sie sehen, wie es vorangeht.
renews-stop = Ausschalten
still = Diese Seite aktualisiert sich nicht automatisch. Laden Sie sie neu, um zu sehen, wie es vorangeht.
still-end = Wieder einschalten

## Wo man steht, auf allen anderen Seiten

turn-all = Ihre Plätze in der Warteschlange
turn-before = Sie sind in der Warteschlange. Der Verkauf hat noch nicht begonnen.
turn-waiting = { $ahead ->
    [0] Wartenummer <b class="num">{ $place }</b>: Gleich sind Sie an der Reihe.
   *[other] Wartenummer <b class="num">{ $place }</b>, noch <b class="num" data-before>{ $ahead }</b> vor Ihnen.
}
turn-paused = Die Warteschlange ist angehalten.
turn-full = Im Moment sind alle Plätze vergeben.
turn-called = Sie sind dran: { $time }
turn-start = Starten
turn-notify = { $title }: Bitte starten Sie die Platzwahl innerhalb von { $time }.
turn-inside = Für die Platzwahl bleiben Ihnen noch { $time }.
turn-holds = Ihre Plätze sind noch { $time } reserviert.
turn-missed = Ihre Zeit ist abgelaufen. Sie können sich wieder anstellen.
turn-see = Ansehen
turn-continue = Weiter

## Eine Wartenummer, die von einem anderen Gerät kommt

place-head = Ihre Wartenummer
place-text = Wenn Sie sie hier öffnen, zeigen beide Geräte dieselbe Wartenummer. Sie können auf beiden weitermachen.
place-button = Hier öffnen
place-ends = Der Link gilt bis { $when }.

## Form results

notice-left = Sie haben die Warteschlange verlassen.
notice-not_called_yet = { $ahead ->
    [one] Sie sind noch nicht an der Reihe: { $ahead } Person ist vor Ihnen.
   *[other] Sie sind noch nicht an der Reihe: { $ahead } Personen sind vor Ihnen.
}
notice-not_called_yet-next = Ihre Wartenummer bleibt gültig.
notice-not_admitted = Ihre Zeit ist abgelaufen.
notice-not_admitted-next = Es wurde nichts abgebucht. Sie können sich neu anstellen.
notice-line_full = Die Warteschlange ist voll.
notice-line_full-next = Bitte versuchen Sie es in ein paar Minuten noch einmal.
notice-awaits_randomness = Die Warteschlange wartet auf die öffentliche Zufallszahl für ihre Auslosung.
notice-awaits_randomness-next = Sie öffnet automatisch, sobald die Zahl veröffentlicht ist.
notice-draw_announced = Die Auslosung ist für einen späteren Zeitpunkt angekündigt.
notice-draw_announced-next = Wer sich darauf verlässt, käme zu spät. Um früher auszulosen, ändern Sie den Verkaufsstart: Dann sehen alle, dass er verlegt wurde.
wait-minutes = { $from } bis { $to } Minuten
wait-hours = { $from } bis { $to } Stunden
