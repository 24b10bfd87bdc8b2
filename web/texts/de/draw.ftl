## Wie ausgelost wird

draw-title = Die Auslosung
draw-open-head = Es wurde noch nicht ausgelost
draw-open-lead = Wer sich vor dem Verkaufsstart anstellt, nimmt teil. Wer zuerst kommt, hat keinen Vorteil.
draw-open-lead-lots = Wer sich in der ersten Minute anstellt, nimmt teil. Wer später kommt, reiht sich dahinter ein.
draw-moved = Diese Auslosung war für { $from } angekündigt. Verlegt wurde sie am { $at }.
draw-fixed-head = { $count ->
    [one] Eine Person nimmt teil
   *[other] { $count } Personen nehmen teil
}
draw-fixed-lead = Die Liste ist geschlossen. Sobald die öffentliche Zufallszahl vorliegt, bekommen alle ihre Wartenummer.
draw-drawn-head = { $count ->
    [one] Eine Person hat teilgenommen
   *[other] { $count } Personen haben teilgenommen
}
draw-drawn-lead = Die Wartenummern wurden ausgelost. Wer später kam, ist danach an der Reihe.
draw-number = Ihr Los (nicht Ihre Wartenummer): Nr. { $number }
draw-place = Ihre Wartenummer
draw-late = Die Liste war schon geschlossen, als Sie kamen. Sie sind deshalb nach allen Teilnehmenden an der Reihe.
draw-how = So funktioniert es
draw-how-first = Zuerst
draw-how-opening = Zum Verkaufsstart
draw-how-then = Erst danach
draw-how-last = Zum Schluss
draw-fingerprint = Fingerabdruck der Liste
draw-how-secret = Ein Geheimnis wird versiegelt. Sein Fingerabdruck ist von da an öffentlich.
draw-how-list = Die Liste der Teilnehmenden wird geschlossen. Ihr Fingerabdruck ist sofort öffentlich, und eine andere Liste hätte einen anderen.
draw-how-drand = Runde { $round } von <a href="https://drand.love" rel="noreferrer">drand</a> wird veröffentlicht: eine Zufallszahl, die viele unabhängige Organisationen gemeinsam erzeugen. Keine kann sie wählen oder vorher kennen.
draw-how-other = Eine öffentliche Zufallszahl wird verwendet: Runde { $round } von { $source }.
draw-how-nothing = Diese Auslosung verwendet keine öffentliche Zufallszahl. Wer den Verkauf betreibt und das Geheimnis kennt, könnte Reihenfolgen ausprobieren, indem er Teilnehmende hinzufügt, bis die Liste geschlossen ist.
draw-how-order = Das Geheimnis wird offengelegt. Aus alldem ergibt sich die Reihenfolge, und alle können sie nachrechnen.
draw-check = Selbst nachprüfen
draw-check-files = Speichern Sie die Auslosung. Das Programm „vestibule“ prüft alles offline auf Ihrem eigenen Computer:
draw-check-files-mine = Speichern Sie die Auslosung und Ihren Beleg. Das Programm „vestibule“ prüft alles offline auf Ihrem eigenen Computer:
draw-check-early = Speichern Sie sie auch schon vor der Auslosung: Der Fingerabdruck der Liste muss gleich bleiben.
draw-save = Auslosung speichern
draw-save-receipt = Meinen Beleg speichern
draw-cannot = Keine Auslosung kann beweisen, dass hinter jedem Eintrag eine andere Person steht.
draw-back = Zurück zur Warteschlange
