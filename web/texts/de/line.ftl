## Die Warteschlange, in der Reihenfolge, in der man ihre Zustände sieht

line-outside-head = Der Verkauf läuft
line-opens-today = Der Verkauf beginnt um { $clock }
line-opens-later = Der Verkauf beginnt am { $day } um { $clock }
line-opens-in = Das ist in { $time }.
line-waiting-now = { $count ->
    [0] Niemand steht an.
    [one] { $count } Mensch steht an.
   *[other] { $count } Menschen stehen an.
}
line-no-hurry = Wer bis dahin hier ist, bekommt seine Wartenummer durch das Los. Sie brauchen sich also nicht zu beeilen.
line-lots = Wer sich bis { $clock } anstellt, bekommt seine Wartenummer durch das Los. Sie brauchen sich also nicht zu beeilen. Wer später kommt, steht dahinter.
line-full = Gerade sind alle Plätze vergeben; vielleicht werden wieder welche frei.
line-join = Anstellen

line-not_yet-head = Anstellen geht noch nicht
line-joins-at = Sie können sich anstellen ab: { $when }.
line-joins-unknown = Das Theater hat noch nicht gesagt, wann es losgeht. Bitte schauen Sie später wieder herein.
line-sale-at = Beginn des Verkaufs: { $when }.

line-before-head = Der Verkauf beginnt bald
line-here = Sie sind hier, mehr brauchen Sie nicht zu tun.
line-number = Ihre Nummer
line-lot = Wenn der Verkauf beginnt, bekommen alle, die hier sind, ihre Wartenummer durch das Los. Früher zu kommen oder neu zu laden ändert nichts.
line-lots-mine = In { $time } bekommen alle, die bis dahin hier sind, ihre Wartenummer durch das Los. Neu zu laden ändert nichts.
line-late = Sie kamen, als die Liste für die Auslosung geschlossen war, und stehen deshalb hinter allen, die ausgelost werden. Neu zu laden ändert nichts.
line-order = In der Reihenfolge dieser Nummern geht es hinein. Neu zu laden ändert nichts.
sound-opens = Ton abspielen, wenn der Verkauf beginnt
line-next = So geht es weiter
line-next-open = Der Verkauf beginnt
line-next-draw = Die Wartenummern werden gelost. Sie sehen Ihre und wie lange es dauert.
line-next-order = Es geht los. Sie sehen, wie lange es dauert.
line-next-turn = Sie sind an der Reihe
line-next-turn-text = Sie haben { $claim }, um hereinzukommen, und dann { $session } für { $max ->
    [one] { $max } Platz
   *[other] bis zu { $max } Plätze
}.
line-next-seats = Plätze gewählt
line-next-seats-text = Sie bleiben reserviert, während Sie bezahlen.
line-here-now = Jetzt hier
line-for-seats = { $count ->
    [one] für { $count } Platz.
   *[other] für { $count } Plätze.
}
line-not-all = Nicht alle werden einen bekommen. Das sagen wir lieber jetzt.
line-cheat = Kann jemand beim Losen schummeln?
line-cheat-text = Jeder kann es nachprüfen. Ein Geheimnis wird versiegelt, bevor sich jemand anstellt. Ist es geöffnet, kann jeder alle Wartenummern nachrechnen.
line-draw-see = So wird ausgelost

line-waiting-title = { $ahead ->
    [0] Sie sind die Nächsten
   *[other] Noch { $ahead } vor Ihnen
}
line-waiting-head = { $ahead ->
    [0] Gleich sind Sie an der Reihe
    [one] <span class="number" data-ahead>{ $ahead }</span> Mensch ist vor Ihnen
   *[other] <span class="number" data-ahead>{ $ahead }</span> Menschen sind vor Ihnen
}
line-eta = Sie sind in etwa <strong>{ $wait }</strong> an der Reihe.
line-eta-soon = Sie sind in <strong>weniger als einer Minute</strong> an der Reihe.
line-eta-unknown = Die Schlange steht gerade. Wie lange es dauert, lesen Sie hier, sobald es weitergeht.
line-stands = Gerade geht es nicht weiter, weil alle Plätze vergeben sind. Vielleicht werden wieder welche frei, und die Ersten in der Schlange bekommen sie.
line-called = Jetzt an der Reihe: Nummer <b class="num" data-called>{ $place }</b>
line-progress = Aufgerufene Nummern bis zu Ihrer, der { $place }
line-place = Ihre Wartenummer
line-kept = Sie bleibt Ihnen. Sie können das Telefon sperren oder andere Seiten öffnen. Wenn Sie an der Reihe sind, haben Sie { $claim }, um hereinzukommen.
sound-turn = Ton abspielen, wenn ich an der Reihe bin
line-drawn = Bei der Auslosung hatten Sie die Nummer { $number }.

line-paused-head = Kurze Pause
line-paused-lead = { $ahead ->
    [0] Gerade kommt niemand herein, und niemand verliert seine Wartenummer. Sie sind als Nächstes an der Reihe.
    [one] Gerade kommt niemand herein, und niemand verliert seine Wartenummer. Vor Ihnen ist noch { $ahead } Mensch.
   *[other] Gerade kommt niemand herein, und niemand verliert seine Wartenummer. Vor Ihnen sind noch { $ahead } Menschen.
}
line-stopped = Angehalten bei Nummer <b class="num" data-called>{ $place }</b>
line-paused-kept = Sie bleibt Ihnen. Die neue Wartezeit steht hier, sobald es weitergeht.

line-called-head = Sie sind an der Reihe
line-come-in = Kommen Sie herein, Sie haben { $time }
line-inside = { $max ->
    [one] Drinnen haben Sie { $session }, um { $max } Platz zu wählen.
   *[other] Drinnen haben Sie { $session }, um bis zu { $max } Plätze zu wählen.
}
line-if-not = Wenn Sie nicht hereinkommen, sind die Nächsten an der Reihe. Ihre Wartenummer bleibt Ihnen: Stellen Sie sich wieder an, und Sie werden als Nächstes aufgerufen.

line-missed-head = Sie waren an der Reihe
line-missed-lead = Die Tür stand für Sie offen, dann kamen die Nächsten herein. Es wurde nichts abgebucht.
line-missed-kept = Ihre Wartenummer bleibt Ihnen. Stellen Sie sich wieder an, und Sie werden als Nächstes aufgerufen.
line-rejoin = Sie können sich hinten neu anstellen.
line-join-again = Wieder anstellen

line-closed-head = Der Verkauf ist beendet
line-closed-at = Hier konnte man buchen bis: { $when }.
line-closed-lead = Hier kann man keine Plätze mehr buchen.
line-closed-kept = Ihr Platz in der Schlange bleibt Ihnen. Geht der Verkauf weiter, zeigt es diese Seite.
line-replaced = Der Veranstalter hat dafür einen neuen Verkauf begonnen. Hier gekaufte Karten bleiben gültig; wer noch keine hat, stellt sich dort an.
line-replaced-see = Zum neuen Verkauf
line-have-tickets = Sie haben schon Karten?
line-open-tickets = Meine Karten öffnen

line-sold_out-head = Alle Plätze sind verkauft
line-sold_out-lead = Es tut uns leid.
line-sold_out-ahead = { $ahead ->
    [one] Es tut uns leid: Als der letzte Platz verkauft wurde, war noch { $ahead } Mensch vor Ihnen.
   *[other] Es tut uns leid: Als der letzte Platz verkauft wurde, waren noch { $ahead } Menschen vor Ihnen.
}
line-come-back = Manchmal werden Plätze wieder frei, wenn eine Zahlung scheitert oder jemand Karten zurückgibt. Dann stehen sie hier.
line-returns = Manchmal werden Plätze wieder frei, wenn eine Zahlung scheitert oder jemand Karten zurückgibt. Die Ersten in der Schlange bekommen sie.

line-lost-head = Ihre Wartenummer ist sicher
line-lost-ahead = { $ahead ->
    [one] <span class="number">{ $ahead }</span> Mensch war um { $when } vor Ihnen
   *[other] <span class="number">{ $ahead }</span> Menschen waren um { $when } vor Ihnen
}
line-lost-called = Um { $when }: Nummer <b class="num">{ $place }</b>
line-lost-link = Sie können Ihre Wartenummer auch auf einem anderen Gerät öffnen:
lost-server = Wir können gerade nicht nachsehen. Ihre Wartenummer ist sicher.
lost-server-kept = Sie bleibt Ihnen, und diese Seite versucht es von selbst wieder.
lost-here = Diese Seite hat keine Verbindung. Ihre Wartenummer ist sicher.
lost-kept = Sie liegt beim Theater, nicht auf diesem Gerät.
lost-again = Nächster Versuch in <span class="num" data-left></span>.

## Daneben

line-message = Aus dem Theater
line-left = Freie Plätze
line-link = Auf einem anderen Gerät weiter warten
line-link-scan = Scannen Sie diesen Code mit dem anderen Gerät, oder schicken Sie sich den Link. Beide zeigen dann dieselbe Wartenummer.
line-link-picture = Code, der Ihre Wartenummer öffnet
line-link-open = Link zu meiner Wartenummer
line-link-secret = Wer diesen Link hat, hat Ihre Wartenummer. Schicken Sie ihn nur sich selbst.
line-leave = Wartenummer abgeben
line-leave-lost = Alle hinter Ihnen rücken um eins vor. Sie bekommen diese Nummer nicht zurück.
line-leave-button = Meine Wartenummer abgeben
renews = Diese Seite lädt sich von selbst neu, damit Sie sehen, wie es weitergeht.
renews-stop = Ausschalten
still = Diese Seite lädt sich nicht von selbst neu. Laden Sie sie neu, um zu sehen, wie es weitergeht.
still-end = Wieder einschalten

## Eine Wartenummer, die von einem anderen Gerät kommt

place-head = Ihre Wartenummer
place-text = Öffnen Sie sie hier, und beide Geräte zeigen dasselbe. Auf dem anderen geht nichts verloren.
place-button = Hier öffnen
place-ends = Der Link gilt bis: { $when }.

## How a form went

notice-left = Sie haben Ihre Wartenummer abgegeben.
notice-not_called_yet = { $ahead ->
    [one] Sie sind noch nicht an der Reihe: { $ahead } Mensch ist vor Ihnen.
   *[other] Sie sind noch nicht an der Reihe: { $ahead } Menschen sind vor Ihnen.
}
notice-not_called_yet-next = Ihre Wartenummer bleibt Ihnen.
notice-not_admitted = Ihre Zeit im Saalplan ist um.
notice-not_admitted-next = Es wurde nichts abgebucht. Sie können sich neu anstellen.
notice-line_full = Die Warteschlange ist voll.
notice-line_full-next = Bitte versuchen Sie es in ein paar Minuten noch einmal.
notice-awaits_randomness = Die Warteschlange wartet auf die öffentliche Zufallszahl für ihre Auslosung.
notice-awaits_randomness-next = Sie öffnet sich von selbst, sobald die Zahl da ist.
notice-draw_announced = Die Verlosung ist für einen späteren Zeitpunkt angekündigt.
notice-draw_announced-next = Wer sich darauf verlässt, käme zu spät. Um früher zu verlosen, ändern Sie, wann der Verkauf öffnet: Dann sehen alle, dass es verlegt wurde.
wait-minutes = { $from } bis { $to } Minuten
wait-hours = { $from } bis { $to } Stunden
