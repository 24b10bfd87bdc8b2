## Die Warteschlange, in der Reihenfolge, in der man ihre Zustände sieht

line-outside-head = Der Verkauf läuft
line-opens-today = Der Verkauf beginnt um { $clock }
line-opens-later = Der Verkauf beginnt am { $day } um { $clock }
line-opens-in = Das ist in { $time }.
time-in = Ortszeit { $city }
time-yours = (bei Ihnen { $time } Uhr)
line-waiting-now = { $count ->
    [one] { $count } Person ist in der Warteschlange.
   *[other] { $count } Personen sind in der Warteschlange.
}
line-no-hurry = Unter allen, die sich bis dahin anstellen, wird die Reihenfolge ausgelost. Sie müssen sich also nicht beeilen.
line-lots = Unter allen, die sich bis { $clock } anstellen, wird die Reihenfolge ausgelost. Sie müssen sich also nicht beeilen. Wer später kommt, reiht sich dahinter ein.
line-full = Im Moment sind alle Plätze vergeben, es können aber wieder welche frei werden.
line-join = In die Warteschlange

line-not_yet-head = Die Warteschlange ist noch nicht geöffnet
line-joins-at = Anstellen können Sie sich ab { $when }.
line-joins-unknown = Der Veranstalter hat noch keinen Termin genannt. Bitte schauen Sie später wieder vorbei.
line-sale-at = Der Verkauf beginnt am { $when }.

line-before-head = Der Verkauf beginnt bald
line-here = Sie sind dabei und müssen nichts weiter tun.
line-number = Ihre Nummer
line-in-draw = Sie nehmen an der Auslosung teil
line-late-head = Sie sind in der Warteschlange
line-lot = Zum Verkaufsstart wird die Reihenfolge unter allen Wartenden ausgelost. Früher da zu sein oder die Seite neu zu laden bringt keinen Vorteil.
line-lots-mine = In { $time } wird die Reihenfolge unter allen Wartenden ausgelost. Die Seite neu zu laden bringt keinen Vorteil.
line-late = Die Auslosung war schon geschlossen, als Sie kamen. Sie sind deshalb nach allen Teilnehmenden an der Reihe. Die Seite neu zu laden bringt keinen Vorteil.
line-order = Aufgerufen wird in der Reihenfolge der Nummern. Die Seite neu zu laden bringt keinen Vorteil.
sound-opens = Ton abspielen, wenn der Verkauf beginnt
line-next = So geht es weiter
line-next-open = Der Verkauf beginnt
line-next-draw = Die Wartenummern werden ausgelost. Sie sehen Ihre Nummer und die Wartezeit.
line-next-order = Die Ersten werden aufgerufen. Sie sehen Ihre Wartezeit.
line-next-turn = Sie sind an der Reihe
line-next-turn-text = Sie haben { $claim }, um zu starten, und dann { $session }, um { $max ->
    [one] { $max } Platz
   *[other] bis zu { $max } Plätze
} zu wählen.
line-next-seats = Plätze gewählt
line-next-seats-text = Sie bleiben reserviert, während Sie bezahlen.
line-here-now = Es warten gerade
line-for-seats = { $count ->
    [one] auf { $count } Platz.
   *[other] auf { $count } Plätze.
}
line-not-all = Nicht alle werden eine Karte bekommen. Das sagen wir Ihnen lieber gleich.
line-cheat = Ist die Auslosung fair?
line-cheat-text = Die Reihenfolge hängt von einer öffentlichen Zufallszahl ab, die vorher niemand kennt, auch nicht der Veranstalter. Danach lässt sich jede Wartenummer nachprüfen.
line-cheat-trust = Andere Wartende können sie nicht beeinflussen, und das Ergebnis lässt sich nachprüfen. Sie verwendet aber keine öffentliche Zufallszahl: Dem Betreiber des Verkaufs müssen Sie also vertrauen.
line-draw-see = So wird ausgelost

line-waiting-title = { $ahead ->
    [0] Gleich sind Sie an der Reihe
   *[other] Noch { $ahead } vor Ihnen
}
line-waiting-head = { $ahead ->
    [0] Gleich sind Sie an der Reihe
    [one] <span class="number" data-ahead>{ $ahead }</span> Person ist vor Ihnen
   *[other] <span class="number" data-ahead>{ $ahead }</span> Personen sind vor Ihnen
}
line-eta = Ihre Wartezeit beträgt etwa <strong>{ $wait }</strong>.
line-eta-soon = Ihre Wartezeit beträgt <strong>weniger als eine Minute</strong>.
line-eta-unknown = Die Warteschlange steht gerade still. Sobald es weitergeht, sehen Sie hier die Wartezeit.
line-slow = { $room ->
    [one] Es geht langsam voran, weil immer nur eine Person Plätze wählen kann.
   *[other] Es geht langsam voran, weil nur { $room } Personen gleichzeitig Plätze wählen können.
}
line-still = Die Warteschlange <strong>steht gerade still</strong>.
line-still-why = Es geht weiter, sobald jemand mit der Platzwahl fertig ist.
line-still-eta = Rechnen Sie mit { $wait }.
line-stands = Die Warteschlange steht still, weil im Moment alle Plätze vergeben sind. Werden welche frei, gehen sie an die Ersten in der Warteschlange.
line-called = Jetzt an der Reihe: Nummer <b class="num" data-called>{ $place }</b>
line-progress = Aufgerufene Nummern bis zu Ihrer, der { $place }
line-place = Ihre Wartenummer
line-kept = Sie bleibt gültig, auch wenn Sie die Seite schließen. Aufrufen können wir Sie aber nur, solange eine unserer Seiten geöffnet ist. Dann haben Sie { $claim }, um zu starten.
sound-turn = Ton abspielen, wenn ich dran bin
notify-turn = Benachrichtigen, wenn ich dran bin
notify-blocked = Ihr Browser erlaubt dieser Seite keine Benachrichtigungen. Das können Sie in seinen Einstellungen ändern.
line-drawn = Ihre Wartenummer wurde ausgelost. Sie hatten das Los Nr. { $number }.

line-paused-head = Die Warteschlange ist angehalten
line-paused-lead = { $ahead ->
    [0] Im Moment wird niemand aufgerufen, alle Wartenummern bleiben gültig. Sie sind als Nächstes an der Reihe.
    [one] Im Moment wird niemand aufgerufen, alle Wartenummern bleiben gültig. Vor Ihnen ist noch { $ahead } Person.
   *[other] Im Moment wird niemand aufgerufen, alle Wartenummern bleiben gültig. Vor Ihnen sind noch { $ahead } Personen.
}
line-stopped = Angehalten bei Nummer <b class="num" data-called>{ $place }</b>
line-paused-kept = Sie bleibt gültig. Sobald es weitergeht, sehen Sie hier die Wartezeit.

line-called-head = Sie sind an der Reihe
line-come-in = Bitte starten Sie innerhalb von { $time }
line-inside = { $max ->
    [one] Danach haben Sie { $session }, um { $max } Platz zu wählen.
   *[other] Danach haben Sie { $session }, um bis zu { $max } Plätze zu wählen.
}
line-if-not = Starten Sie nicht rechtzeitig, ist die nächste Person an der Reihe. Ihre Wartenummer bleibt gültig: Stellen Sie sich wieder an, dann werden Sie als Nächstes aufgerufen.

line-missed-head = Sie haben Ihren Aufruf verpasst
line-missed-lead = Sie haben nicht rechtzeitig gestartet, deshalb war die nächste Person an der Reihe. Es wurde nichts abgebucht.
line-missed-kept = Ihre Wartenummer bleibt gültig. Stellen Sie sich wieder an, dann werden Sie als Nächstes aufgerufen.
line-over-head = Ihre Zeit für die Platzwahl ist abgelaufen
line-over-lead = Es wurde nichts abgebucht.
line-rejoin = Sie können sich am Ende der Warteschlange wieder anstellen.
line-rejoin-empty = Gerade wartet niemand, Sie können also neu beginnen.
line-join-again = Wieder anstellen
line-start-again = Neu beginnen

line-closed-head = Der Verkauf ist beendet
line-closed-at = Der Online-Verkauf endete am { $when }.
line-closed-lead = Hier können keine Plätze mehr gebucht werden.
line-closed-kept = Ihre Wartenummer bleibt gültig. Geht der Verkauf weiter, sehen Sie es hier.
line-replaced = Der Veranstalter hat diesen Verkauf durch einen neuen ersetzt. Hier gekaufte Karten bleiben gültig.
line-replaced-see = Zum neuen Verkauf
line-have-tickets = Sie haben schon Karten?
line-open-tickets = Meine Karten öffnen

line-sold_out-head = Ausverkauft
line-sold_out-lead = Leider sind alle Plätze verkauft.
line-sold_out-ahead = { $ahead ->
    [one] Es tut uns leid: Als der letzte Platz verkauft wurde, war noch { $ahead } Person vor Ihnen.
   *[other] Es tut uns leid: Als der letzte Platz verkauft wurde, waren noch { $ahead } Personen vor Ihnen.
}
line-come-back = Manchmal werden Plätze wieder frei, wenn eine Zahlung scheitert oder Karten erstattet werden. Das sehen Sie dann hier.
line-returns = Manchmal werden Plätze wieder frei, wenn eine Zahlung scheitert oder Karten erstattet werden. Sie gehen an die Ersten in der Warteschlange.

line-lost-head = Ihre Wartenummer bleibt gültig
line-lost-ahead = { $ahead ->
    [one] <span class="number">{ $ahead }</span> Person war um { $when } vor Ihnen
   *[other] <span class="number">{ $ahead }</span> Personen waren um { $when } vor Ihnen
}
line-lost-called = Um { $when }: Nummer <b class="num">{ $place }</b>
line-lost-link = Sie können Ihre Wartenummer auch auf einem anderen Gerät öffnen:
lost-server = Die Warteschlange ist gerade nicht erreichbar. Ihre Wartenummer bleibt gültig.
lost-server-kept = Diese Seite versucht es automatisch erneut.
lost-here = Diese Seite hat keine Verbindung. Ihre Wartenummer bleibt gültig.
lost-kept = Sie ist bei uns gespeichert, nicht auf diesem Gerät.
lost-again = Nächster Versuch in <span class="num" data-left></span>.

## Daneben

line-message = Nachricht des Veranstalters
line-left = Freie Plätze
line-link = Auf einem anderen Gerät öffnen
line-link-scan = Scannen Sie diesen Code mit dem anderen Gerät, oder schicken Sie sich den Link. Beide zeigen dann dieselbe Wartenummer.
line-link-picture = QR-Code, der Ihre Wartenummer öffnet
line-link-open = Link zu meiner Wartenummer
line-link-secret = Wer diesen Link hat, kann Ihre Wartenummer nutzen. Geben Sie ihn nicht weiter.
line-leave = Warteschlange verlassen
line-leave-lost = Ihre Wartenummer verfällt, und Sie bekommen sie nicht zurück.
line-leave-button = Meine Wartenummer abgeben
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
