# What buyers read about the tickets that are left, and about their chances.

## Why no tickets are available, as a notice and beside a date

shortage-inBaskets = Die restlichen Tickets liegen in den Warenkörben anderer.
shortage-inBaskets-next = Unbezahlte Tickets gehen wieder in den Verkauf.
shortage-promised = Die restlichen Tickets sind für die Gewinner der Verlosung reserviert.
shortage-promised-next = Tickets, die sie nicht kaufen, gehen hier in den Verkauf.
shortage-capReached = Die Presale-Tickets sind vergriffen.
shortage-capReached-last = Die Tickets dieser Runde sind vergriffen.
shortage-onlyAccessible-next = Wenn Sie einen benötigen, wenden Sie sich bitte an den Veranstalter.
shortage-outside-head = Die Warteschlange ist geöffnet
date-shortage-inBaskets = Alle in Warenkörben
date-shortage-promised = Für Gewinner reserviert
date-shortage-capReached = Presale ausverkauft
date-shortage-onlyAccessible = Nur Rollstuhlplätze
tour-ticked-ended = Einer Ihrer Wunschtermine wurde abgesagt oder ist nicht mehr im Verkauf.
round-later = Nächste Runde:
round-last = Letzte Runde:
round-paused = Pausiert.
round-gone = Keine Tickets mehr.
round-for-seats = { $count ->
    [one] Zurzeit ist { $count } Ticket verfügbar.
   *[other] Zurzeit sind { $count } Tickets verfügbar.
}
tour-other-basket = { $count ->
    [one] Für einen anderen Termin haben Sie noch ein Ticket im Warenkorb.
   *[other] Für einen anderen Termin haben Sie noch { $count } Tickets im Warenkorb.
}
tour-other-basket-see = Zum Warenkorb

## Chances

chance = Ihre Chance auf Tickets:
chance-likely = gut
chance-likely-next = Voraussichtlich gibt es noch Tickets, wenn Sie an der Reihe sind. Garantieren können wir das nicht.
chance-uncertain = ungewiss
chance-uncertain-next = Es kommt darauf an, wie viele Tickets die Personen vor Ihnen kaufen.
chance-tooEarly = noch nicht abzuschätzen
chance-tooEarly-next = Wir wissen mehr, sobald mehr Personen gekauft haben.
chance-veryUnlikely = sehr gering
chance-veryUnlikely-next = Voraussichtlich gibt es keine Tickets mehr, wenn Sie an der Reihe sind. Sie behalten Ihren Platz, falls weitere in den Verkauf kommen.
chance-veryUnlikely-ballot = Voraussichtlich gibt es keine Tickets mehr, wenn Sie an der Reihe sind. Sie bleiben in der Verlosung, falls weitere in den Verkauf kommen.
chance-contact = Wir können Sie benachrichtigen, falls Sie an die Reihe kommen. Dann müssen Sie diese Seite nicht im Blick behalten.
