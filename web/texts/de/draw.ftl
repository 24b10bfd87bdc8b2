## Wie ausgelost wird

draw-title = Die Auslosung
draw-open-head = Es wurde noch nicht ausgelost
draw-open-lead = Unter allen, die sich vor dem Verkaufsstart anstellen, wird die Reihenfolge ausgelost. Wer zuerst kommt, hat keinen Vorteil.
draw-open-lead-lots = Unter allen, die sich in der ersten Minute anstellen, wird die Reihenfolge ausgelost. Wer später kommt, reiht sich dahinter ein.
draw-moved = Diese Auslosung war ursprünglich für { $from } geplant. Verschoben wurde sie am { $at }.
draw-fixed-head = { $count ->
    [one] Eine Person nimmt teil
   *[other] { $count } Personen nehmen teil
}
draw-fixed-lead = Eine Teilnahme ist nicht mehr möglich. Sobald die öffentliche Zufallszahl vorliegt, werden die Positionen vergeben.
draw-drawn-head = { $count ->
    [one] Eine Person hat teilgenommen
   *[other] { $count } Personen haben teilgenommen
}
draw-drawn-lead = Die Positionen wurden zufällig vergeben. Wer später kam, ist danach an der Reihe.
draw-number = Teilnahmenummer: { $number }
draw-place = Ihre ausgeloste Position
draw-late = Die Auslosung war bereits geschlossen. Sie sind deshalb nach allen Teilnehmenden an der Reihe.
draw-how = Technische Details
draw-how-first = Vor der Teilnahme
draw-how-opening = Zum Teilnahmeschluss
draw-how-then = Nach Teilnahmeschluss
draw-how-last = Die Auslosung
draw-fingerprint = Hash der Teilnahmeliste
draw-how-secret = Ein geheimer, zufälliger Startwert wird erzeugt und sein Hash veröffentlicht.
draw-how-list = Die Teilnahmeliste wird geschlossen und ihr Hash veröffentlicht. Jede spätere Änderung fiele auf.
draw-how-drand = Runde { $round } von <a href="https://drand.love" rel="noreferrer">drand</a> wird veröffentlicht: eine Zufallszahl, die viele unabhängige Organisationen gemeinsam erzeugen. Keine kann sie wählen oder vorher kennen.
draw-how-other = Eine öffentliche Zufallszahl wird verwendet: Runde { $round } von { $source }.
draw-how-nothing = Diese Auslosung verwendet keine öffentliche Zufallszahl. Der Betreiber der Website kennt den Startwert und könnte die Reihenfolge beeinflussen, indem er vor dem Schließen der Liste Einträge hinzufügt.
draw-how-order = Der Startwert wird veröffentlicht. Aus diesen Werten ergibt sich die Reihenfolge, die alle nachrechnen können.
draw-check = Auslosung überprüfen
draw-check-files = Laden Sie die Auslosung herunter, und führen Sie diesen Befehl auf Ihrem Computer aus:
draw-check-files-mine = Laden Sie die Auslosung und Ihren Beleg herunter, und führen Sie diesen Befehl auf Ihrem Computer aus:
draw-check-early = Laden Sie auch vor der Auslosung eine Kopie herunter: Der Hash der Teilnahmeliste muss gleich bleiben.
draw-save = Auslosung herunterladen
draw-save-receipt = Beleg herunterladen
draw-cannot = Diese Prüfung kann nicht belegen, dass hinter jedem Eintrag eine andere Person steht.
draw-back = Zurück zur Warteschlange
