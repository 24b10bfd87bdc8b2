## Die Seite, auf der man Plätze wählt

skip-map = Saalplan überspringen und aus der Liste wählen
seats-one-price = Nach Preis filtern
seats-map = Saalplan. Sie können auch aus der folgenden Liste wählen.
list = Liste
zoom-in = Vergrößern
zoom-out = Verkleinern
legend = Legende
legend-free = Frei
legend-yours = Ausgewählt
legend-held = Reserviert
legend-sold = Verkauft

best-head = Bestplatzbuchung
best-quantity = Anzahl der Tickets
best-find = Plätze suchen
best-find-count = { $count ->
    [one] Besten Platz suchen
   *[other] { $count } beste Plätze suchen
}
best-other = Andere Plätze
best-beside = Nachbarplatz hinzufügen
best-wishes = Nach Bereich oder Preis filtern
best-section = Bereich
best-anywhere = Alle Bereiche
best-category = Preis
best-any-price = Alle Preise
fewer = Ein Ticket weniger
more = Ein Ticket mehr
seat-need = Rollstuhlplätze
need-ask = Ist der Platz für eine Person im Rollstuhl oder ihre Begleitung?
need-yes = Ja
need-no = Nein

all-taken = Zurzeit ausverkauft.
all-taken-next = Die letzten Tickets sind für andere reserviert. Was nicht bezahlt wird, ist danach hier wieder erhältlich.
limit-reached = { $count ->
    [one] Sie haben bereits ein Ticket für diesen Termin. Pro Person gibt es nur eines.
   *[other] Sie haben bereits { $count } Tickets für diesen Termin. Mehr gibt es pro Person nicht.
}
limit-see = Meine Tickets ansehen
limit-person = Pro Person gibt es höchstens { $limit } Tickets. Sie haben schon { $bought } und können noch { $max } wählen.

## Was eine Suche vorschlägt

offer-swap-head = { $count ->
    [one] Ihren Platz tauschen?
   *[other] Ihre { $count } Plätze tauschen?
}
offer-as_wished = { $count ->
    [one] Diesen Platz haben wir gefunden
   *[other] Diese Plätze haben wir gefunden
}
offer-next_best = Sie haben schon die besten verfügbaren Plätze
offer-next_best-next = Die nächstbeste Wahl:
offer-split = Wir finden keine { $count } Plätze nebeneinander
offer-split-next = So sitzen Sie am nächsten beieinander:
offer-elsewhere = { $count ->
    [one] Wir finden keinen passenden Platz
   *[other] Wir finden keine { $count } passenden Plätze
}
offer-elsewhere-next = Stattdessen ist noch frei:
offer-beyond_code = Für Ihren Zugangscode sind keine passenden Plätze mehr frei
offer-beyond_code-next = Stattdessen ist noch frei:
offer-move_together = Direkt daneben ist kein Platz verfügbar
offer-move_together-next = Hier sitzen alle { $count } nebeneinander:
offer-nearest = Direkt daneben ist kein Platz verfügbar
offer-nearest-next = Dieser liegt am nächsten:
offer-too_few = { $left ->
    [0] Es sind keine passenden Plätze mehr frei
    [one] Es ist nur noch ein Platz frei
   *[other] Es sind nur noch { $left } Plätze frei
}
offer-too_few-next = Gewünschte Anzahl: { $count }.
offer-no_space = Für diesen Termin ist kein Rollstuhlplatz frei
offer-no_others = Wir finden keine anderen passenden Plätze
offer-row = { $section }, Reihe{"\u00A0"}{ $row }:
offer-swap = Plätze tauschen
offer-add = In den Warenkorb
offer-accept = { $count ->
    [one] Platz hinzufügen
   *[other] Plätze hinzufügen
}
offer-keep = Meine Plätze behalten
offer-decline = Nein, danke
offer-safe = Ist jemand schneller, behalten Sie Ihre bisherigen Plätze.
offer-kept = Ihre Plätze bleiben für Sie reserviert.

## Codes, Stehplätze und die Liste

code-head = Haben Sie einen Zugangscode?
code = Zugangscode
code-open = Code einlösen
code-opened = Ihr Code hat reservierte Plätze freigeschaltet.
code-opened-next = { $count ->
    [0] Davon ist nichts mehr frei. Alle anderen Plätze können Sie wählen.
    [one] Ein Platz ist noch frei. Er ist mit ◆ markiert, und die Suche schlägt ihn zuerst vor.
   *[other] { $count } Plätze sind noch frei. Sie sind mit ◆ markiert, und die Suche schlägt sie zuerst vor.
}

places-free = { $count ->
    [0] Ausverkauft
   *[other] { $count } frei
}
area-quantity = Anzahl der Tickets, { $area }
area-take = In den Warenkorb
area-unnumbered = Freie Platzwahl
area-standing = Stehplatz
price-each = je { $price }

sections = Bereiche
sections-other = Andere Bereiche
sections-before = Vorherige Bereiche
sections-after = Weitere Bereiche
section-free = { $free } frei
section-reserved = Nur Rollstuhl- und Begleitplätze
section-full = Hier ist gerade nichts frei. Bitte versuchen Sie es in einem anderen Bereich.
row = Reihe{"\u00A0"}{ $row }
row-free = { $free } frei, bis zu { $together } nebeneinander
row-cut = Eine Reihe hat hier mehr Plätze, als diese Liste zeigen kann. „Plätze suchen“ berücksichtigt alle.
rows-before = Vorherige Reihen
rows-after = Weitere Reihen
seat-word = Platz
seats-add = In den Warenkorb

## Der Warenkorb

basket = Ihr Warenkorb
in-basket = In Ihrem Warenkorb liegen Tickets für { $total }.
in-basket-see = Zum Warenkorb
basket-count = { $count ->
    [0] Keine Tickets
    [one] { $count } Ticket
   *[other] { $count } Tickets
}
give-back = { $seat } entfernen
release = Alle entfernen
total-fees = Gesamt inkl. Gebühren
held-for = Reserviert
held-then = Ihre Tickets bleiben { $span } reserviert, damit Sie in Ruhe bezahlen können.
more-time = Verlängern
more-time-ask = Brauchen Sie mehr Zeit?
more-time-left = Ihre Tickets bleiben noch { $time } reserviert.
more-time-yes = Um { $span } verlängern
more-time-inside = Ihre Zeit zum Auswählen endet in { $time }.
more-time-take = Auf { $span } verlängern
more-time-no = Nein, ich bin gleich fertig
session-left = Zeit zum Auswählen
keep-chosen = In den Warenkorb
pay-for = { $count ->
    [0] Bitte Tickets wählen
   *[other] Zur Kasse
}

## Was Skripte sagen. Sie setzen ein, was in Klammern steht.

map-yours = { $seat } liegt in Ihrem Warenkorb.
map-back = { $seat } wurde entfernt.
map-released = Ihr Warenkorb ist leer.
map-lost = Jemand war schneller: { $seats }. Ihre übrigen Plätze bleiben reserviert.
map-orphan = So bliebe ein einzelner Platz frei: { $seats }. Nehmen Sie ihn dazu, oder wählen Sie einen anderen.
map-need = { $seats } ist für Menschen im Rollstuhl und ihre Begleitung reserviert. Um ihn zu wählen, schalten Sie „Rollstuhlplätze“ ein.
map-limit = { $max ->
    [one] Sie können nur ein Ticket wählen.
   *[other] Sie können bis zu { $max } Tickets wählen.
}
map-changed = Ihr Warenkorb wurde in einem anderen Tab oder auf einem anderen Gerät geändert.
map-new-prices = Die Preise haben sich geändert. Diese Seite zeigt jetzt die aktuellen.
map-tier-short = Zum günstigeren Preis gibt es nicht mehr genug Tickets. Ihr Warenkorb zeigt, was Sie bezahlen.
basket-restricted = Hinweis: eingeschränkte Sicht
row-some-restricted = teils eingeschränkte Sicht
map-paying = Diese Plätze werden gerade bezahlt und lassen sich deshalb nicht ändern.
map-offline = Keine Verbindung. Was im Warenkorb liegt, bleibt reserviert. Bitte versuchen Sie es noch einmal.
map-searching = Suche läuft …
map-old = Keine Verbindung. Der Saalplan ist vielleicht nicht aktuell.
map-loading-failed = Der Saalplan konnte nicht geladen werden. Bitte wählen Sie aus der Liste.
map-is-mine = ausgewählt
map-is-held = reserviert
map-is-sold = verkauft
map-is-blocked = nicht im Verkauf
map-is-restricted = eingeschränkte Sicht
map-is-wheelchair = Rollstuhlplatz
map-is-companion = Begleitplatz
map-is-opened = mit Ihrem Code freigeschaltet
map-take = In den Warenkorb
map-give-back = Platz entfernen
map-stage = Bühne
map-in-basket = { $count } im Warenkorb
map-take-another = Noch einen hinzufügen

## Wie ein Formular ausging

notice-released = Ihr Warenkorb ist leer. Es wurde nichts abgebucht.
notice-seats_taken = { $count ->
    [0] Jemand war schneller.
   *[other] Jemand war schneller: { $seats }
}
notice-seats_taken-next = Ihr Warenkorb ist unverändert. Bitte wählen Sie andere Plätze.
notice-no_seats_fit = So viele Plätze nebeneinander finden wir nicht.
notice-no_seats_fit-next = Versuchen Sie es mit weniger Plätzen, einem anderen Bereich oder einem anderen Preis.
notice-leaves_orphan = So bliebe ein einzelner Platz frei.
notice-leaves_orphan-next = Nehmen Sie ihn dazu, oder rücken Sie einen Platz weiter.
notice-too_many_seats = { $max ->
    [one] Sie können nur ein Ticket auf einmal wählen.
   *[other] Sie können bis zu { $max } Tickets auf einmal wählen.
}
notice-too_many_seats-next = Ihr Warenkorb ist unverändert. Bitte wählen Sie weniger.
notice-buyer_limit = Das Limit pro Person liegt bei { $max }, und Sie haben schon { $taken }.
notice-buyer_limit-next = Ihr Warenkorb ist unverändert.
notice-area_full = { $available ->
    [0] Dort ist kein Platz mehr frei.
    [one] Dort ist nur noch { $available } Platz frei.
   *[other] Dort sind nur noch { $available } Plätze frei.
}
notice-area_full-next = Ihr Warenkorb ist unverändert. Bitte wählen Sie weniger Tickets oder einen anderen Bereich.
notice-cap_reached = { $available ->
    [0] In dieser Runde gibt es für diesen Termin keine Tickets mehr.
    [one] In dieser Runde gibt es für diesen Termin nur noch { $available } Ticket.
   *[other] In dieser Runde gibt es für diesen Termin nur noch { $available } Tickets.
}
notice-cap_reached-next = Ihr Warenkorb ist unverändert. Die Plätze, die noch frei aussehen, werden in dieser Runde nicht verkauft.
notice-seats_promised = { $available ->
    [0] Die übrigen Tickets sind für die Gewinner der Verlosung reserviert.
    [one] Es ist nur noch { $available } Ticket verfügbar. Die übrigen sind für die Gewinner der Verlosung reserviert.
   *[other] Es sind nur noch { $available } Tickets verfügbar. Die übrigen sind für die Gewinner der Verlosung reserviert.
}
notice-seats_promised-next = Ihr Warenkorb ist unverändert. Tickets, die die Gewinner nicht kaufen, gehen wieder in den Verkauf.
notice-nothing_chosen = Es war nichts ausgewählt.
notice-nothing_chosen-next = Bitte treffen Sie eine Auswahl, und versuchen Sie es noch einmal.
notice-need_not_stated = Dieser Platz ist für Menschen im Rollstuhl und ihre Begleitung reserviert.
notice-need_not_stated-next = Um ihn zu wählen, schalten Sie „Rollstuhlplätze“ ein. Sonst wählen Sie bitte einen anderen Platz.
notice-no_such_code = Dieser Code gilt nicht für diese Veranstaltung.
notice-no_such_code-next = Bitte prüfen Sie Ihre Eingabe. Vielleicht ist der Code auch abgelaufen.
notice-staying = Sie haben jetzt mehr Zeit zum Auswählen.
notice-no_more_choosing = Die Zeit zum Auswählen lässt sich nicht mehr verlängern.
notice-no_more_choosing-next = Bitte wählen Sie Ihre Plätze, bevor die Zeit abläuft.
map-lost-all = Jemand war schneller: { $seats }.
