## Die Seite, auf der man Plätze wählt

skip-map = Ohne Saalplan, aus der Liste wählen
seats-one-price = Nur einen Preis zeigen
seats-map = Saalplan. Die Liste danach kann dasselbe.
list = Liste
closer = Näher
further = Weiter weg
legend = Was die Zeichen bedeuten
legend-free = frei
legend-yours = Ihre
legend-held = vielleicht bald frei
legend-sold = verkauft
legend-wheelchair = Rollstuhl
legend-restricted = Sicht eingeschränkt

best-head = Beste Plätze nebeneinander
best-quantity = Wie viele Plätze
best-find = Finden
best-wishes = Wo und zu welchem Preis?
best-section = Wo?
best-anywhere = Überall
best-category = Welcher Preis?
best-any-price = Jeder Preis
best-accessible = Mit einem Rollstuhlplatz
fewer = Einer weniger
more = Einer mehr

code-head = Haben Sie einen Code?
code = Code
code-open = Meine Plätze zeigen
code-opened = Ihr Code gilt: Sie können auch die Plätze wählen, die für „{ $channel }“ frei gehalten werden.

places-free = { $count ->
    [0] nichts mehr frei
    [one] { $count } Platz frei
   *[other] { $count } Plätze frei
}
area-quantity = Wie viele Plätze, { $area }
area-take = Nehmen
area-unnumbered = ohne festen Sitzplatz
price-each = je { $price }

sections = Bereiche des Hauses
sections-other = Andere Bereiche des Hauses
sections-before = Davor
sections-after = Danach
section-free = { $free } frei
section-full = Hier ist gerade nichts frei. Bitte schauen Sie in einem anderen Bereich.
row = Reihe{"\u00A0"}{ $row }
row-free = { $free } frei, { $together } nebeneinander
row-cut = Eine Reihe hat hier mehr Plätze, als diese Liste zeigen kann. „Beste Plätze nebeneinander“ findet sie alle.
rows-before = Reihen davor
rows-after = Reihen danach
seat-word = Platz
seat-wheelchair = Rollstuhlplatz
seat-view = Sicht
seat-need = Jemand von uns sitzt im Rollstuhl
seats-add = Angekreuzte Plätze dazunehmen

## Der Korb

basket = Ihre Plätze
give-back = { $seat } zurückgeben
release = Alle zurückgeben
total-fees = Summe mit allen Gebühren
kept-for = Für Sie reserviert
more-time = Mehr Zeit
more-time-ask = Brauchen Sie mehr Zeit?
more-time-left = Ihre Plätze bleiben noch { $time } reserviert.
more-time-yes = Noch { $span } reservieren
more-time-inside = Ihre Zeit zum Aussuchen endet in { $time }.
more-time-take = { $span } zum Aussuchen nehmen
more-time-no = Nein, ich bin gleich fertig
session-left = Zeit zum Wählen
keep-chosen = Angekreuzte Plätze reservieren
pay-for = { $count ->
    [0] Bitte erst Plätze wählen
    [one] { $count } Platz bezahlen
   *[other] { $count } Plätze bezahlen
}

## Was Skripte sagen. Sie setzen ein, was in Klammern steht.

map-yours = { $seat } gehört Ihnen.
map-back = { $seat } ist zurückgegeben.
map-lost = Jemand war schneller: { $seats }. Alle anderen Plätze bleiben Ihre.
map-orphan = { $seats } bliebe einzeln übrig. Nehmen Sie den Platz dazu, oder wählen Sie einen anderen.
map-need = { $seats } ist für Menschen im Rollstuhl und ihre Begleitung. Wenn das auf Sie zutrifft, kreuzen Sie bitte zuerst „Jemand von uns sitzt im Rollstuhl“ über der Liste an.
map-limit = { $max ->
    [one] Sie können { $max } Platz nehmen.
   *[other] Sie können bis zu { $max } Plätze nehmen.
}
map-changed = Ihre Plätze wurden anderswo geändert. Das haben Sie jetzt.
map-paying = Diese Plätze werden gerade bezahlt und lassen sich jetzt nicht ändern.
map-old = Keine Verbindung. Der Saalplan ist vielleicht nicht auf dem neuesten Stand.
map-loading-failed = Der Saalplan ist nicht gekommen. Bitte wählen Sie aus der Liste.
map-is-mine = Ihrer
map-is-held = wird gerade gekauft, vielleicht bald wieder frei
map-is-sold = verkauft
map-is-blocked = nicht im Verkauf
map-is-restricted = Sicht eingeschränkt
map-is-wheelchair = Rollstuhlplatz
map-is-companion = neben einem Rollstuhlplatz
map-take = Diesen Platz nehmen
map-give-back = Zurückgeben
map-stage = Bühne

## How a form went

notice-released = Ihre Plätze sind wieder frei. Es wurde nichts abgebucht.
notice-seats_taken = { $count ->
    [0] Jemand war schneller.
   *[other] Jemand war schneller: { $seats }
}
notice-seats_taken-next = Es wurde nichts abgebucht. Bitte wählen Sie andere Plätze.
notice-no_seats_fit = So viele Plätze nebeneinander sind dort nicht mehr frei.
notice-no_seats_fit-next = Versuchen Sie es mit weniger Plätzen, einem anderen Bereich oder einem anderen Preis.
notice-leaves_orphan = Mit dieser Wahl bliebe ein einzelner Platz übrig.
notice-leaves_orphan-next = Nehmen Sie ihn dazu, oder rücken Sie einen Platz weiter.
notice-too_many_seats = Sie können bis zu { $max } Plätze auf einmal nehmen.
notice-too_many_seats-next = Es hat sich nichts geändert. Bitte wählen Sie weniger.
notice-buyer_limit = Jeder kann bis zu { $max } Plätze haben, und Sie haben { $taken }.
notice-buyer_limit-next = Es hat sich nichts geändert. Bitte wählen Sie weniger.
notice-area_full = { $available ->
    [0] Dort ist kein Platz mehr frei.
    [one] Dort ist nur noch { $available } Platz frei.
   *[other] Dort sind nur noch { $available } Plätze frei.
}
notice-area_full-next = Es hat sich nichts geändert. Bitte wählen Sie weniger Plätze oder einen anderen Bereich.
notice-nothing_chosen = Es war nichts ausgewählt.
notice-nothing_chosen-next = Wählen Sie aus, was Sie meinen, und drücken Sie den Knopf noch einmal.
notice-need_not_stated = Sie haben einen Platz für Menschen im Rollstuhl oder ihre Begleitung gewählt.
notice-need_not_stated-next = Wenn das auf Sie zutrifft, kreuzen Sie bitte das Feld über der Liste an, und wählen Sie noch einmal. Sonst nehmen Sie bitte einen anderen Platz.
notice-no_such_code = Dieser Code öffnet hier keine Plätze.
notice-no_such_code-next = Bitte vergleichen Sie ihn mit dem, den Sie bekommen haben. Vielleicht ist er auch abgelaufen.
notice-staying = Sie haben jetzt mehr Zeit zum Aussuchen.
notice-no_more_choosing = Mehr Zeit zum Aussuchen gibt es nicht.
notice-no_more_choosing-next = Bitte suchen Sie Ihre Plätze aus, bevor die Zeit um ist.
