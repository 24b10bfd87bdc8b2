# Tours and sale rounds.

## Buyers

tour-dates = Termine
tour-one-queue = Eine Warteschlange gilt für alle Termine. Sie wählen, wenn Sie an der Reihe sind.
tour-limit = { $max ->
    [one] Pro Person gibt es insgesamt ein Ticket.
   *[other] Pro Person gibt es insgesamt höchstens { $max } Tickets.
}
tour-tick = Markieren Sie Ihre Wunschtermine, dann sehen Sie hier, wenn sie ausverkauft sind.
tour-sold-out = Die Tickets sind ausverkauft.
tour-sold-out-next = Sie behalten Ihren Platz, falls weitere in den Verkauf kommen.
tour-no-dates = Zurzeit sind keine Tickets im Verkauf.
tour-ticked-sold-out = Ihre Wunschtermine sind ausverkauft.
tour-ticked-sold-out-next = Sie behalten Ihren Platz und können einen anderen Termin wählen.
tour-choose = Termin wählen
tour-allowance = { $max ->
    [one] Sie können ein Ticket kaufen.
   *[other] Sie können bis zu { $max } Tickets kaufen, für einen oder mehrere Termine.
}
tour-each-order = Jeder Termin ist eine eigene Bestellung.
tour-limit-reached = { $count ->
    [one] Sie haben bereits Ihr Ticket. Pro Person gibt es für alle Termine zusammen nur eines.
   *[other] Sie haben bereits { $count } Tickets. Mehr gibt es pro Person für alle Termine zusammen nicht.
}
tour-no-more = Sie haben das Ticketlimit für diesen Verkauf erreicht.
tour-basket = Tickets für Sie reserviert
tour-other-date = Anderen Termin wählen
tour-may-buy-more = { $count ->
    [one] Sie können noch ein Ticket kaufen.
   *[other] Sie können noch { $count } Tickets kaufen.
}
tour-bought = { $count ->
    [one] Sie haben ein Ticket.
   *[other] Sie haben { $count } Tickets.
}
tour-see-dates = Andere Termine ansehen
tour-finish = Einkauf beenden
tour-finish-next = Gekaufte Tickets behalten Sie. Für weitere müssten Sie sich neu anstellen.
rounds = Verkaufsrunden
rounds-own-queue = Jede Runde hat ihre eigene Warteschlange. Sie können sich in mehreren anstellen.
round-unnamed = Ticketverkauf
round-on-sale = Jetzt im Verkauf.
round-opens = Beginn: { $when }.
round-unscheduled = Der Beginn steht noch nicht fest.
round-needs-code = Sie brauchen einen Zugangscode.
round-join = Anstellen
round-see = Ansehen
round-next-turn = Sie haben { $claim } Zeit, um zu beginnen, und wählen dann Ihre Tickets.
round-over = Diese Runde ist beendet
round-over-next = Der Verkauf geht in einer anderen Runde mit eigener Warteschlange weiter.
round-over-go = Zum Verkauf
round-presale = Presale
round-general = Allgemeiner Verkauf

## Organisers

tour-tab = Ganze Tour
tour-dashboard = Dashboard der Tour öffnen
tour-shared-queue = Alle Termine teilen sich diese Warteschlange. Eine Pause, ein anderes Tempo oder eine Nachricht gilt für jeden Termin.
tour-date = Termin
tour-sold = Verkauft
tour-free = Verfügbar
tour-tier-left = { $name }: noch { $count }
tour-replaced = Ersetzt
tour-add-date = Termin hinzufügen
tour-add-date-hint = Er beginnt als Kopie des letzten Termins. Nach dem Veröffentlichen können die Wartenden ihn kaufen, ohne sich neu anzustellen.
rounds-tab = Runden und Limit
rounds-lead = Jede Runde hat ihre eigene Warteschlange, Zielgruppe und Auslosung. Beginnt eine Runde, lässt die vorige niemanden mehr ein. Wer schon eingelassen ist, kann den Kauf abschließen.
rounds-phases = Eine Phase ändert zu einer festgelegten Zeit die Preise oder das Ticketlimit dieses Termins. Wer kaufen darf und wie schnell eingelassen wird, bestimmen die Runden:
rounds-set-opening = Den Verkaufsbeginn bestimmen die Runden:
rounds-all-dates = (alle Termine)
rounds-count-addresses = Das Gesamtlimit gilt bereits für jede E-Mail-Adresse:
round-superseded = Diese Runde endete mit dem Beginn der nächsten.
round-number = Runde { $number }
round-state-scheduled = Geplant
round-state-prequeue = Anstellen möglich
round-state-open = Im Verkauf
round-state-paused = Pausiert
round-state-closed = Beendet
round-method = Reihenfolge der Warteschlange
round-opening = Verkaufsbeginn
round-opens-at = Verkaufsbeginn ({ $zone })
round-joins-at = Anstellen ab (optional)
round-add = Runde hinzufügen
round-add-hint = Für eine Auslosung kann man sich sofort anstellen, wenn Sie keine Zeit angeben. Die neue Runde beginnt mit der Einlassrate der aktuellen.
round-cap = Höchstmenge für diese Runde (optional)
round-cap-unit = Gezählt als
round-cap-percent = Prozent der Plätze je Termin
round-cap-tickets = Tickets für alle Termine zusammen
round-cap-hint = Die übrigen Plätze kommen mit der nächsten Runde in den Verkauf. Ohne Angabe darf diese Runde alle Plätze verkaufen.
form-error-round-cap = Geben Sie einen Prozentsatz von 1 bis 100 ein, oder wählen Sie „Tickets für alle Termine zusammen“ und geben Sie eine ganze Zahl ein.
round-cap-reached = Diese Runde hat ihre Höchstmenge verkauft.
round-cap-reached-next = Die übrigen Plätze kommen mit der nächsten Runde in den Verkauf. Um jetzt mehr zu verkaufen, erhöhen Sie die Höchstmenge:
round-taken = Verkaufte oder reservierte Tickets
round-may-sell = Höchstmenge
round-may-sell-all = Alle Plätze
round-may-sell-percent = { $percent } % je Termin
round-shortfall = { $count ->
    [one] Für die Gewinner der Verlosung könnte ein Platz fehlen.
   *[other] Für die Gewinner der Verlosung könnten { $count } Plätze fehlen.
}
round-shortfall-next = Es sind weniger Plätze im Verkauf, als ihre Einladungen erfordern. Mögliche Gründe sind eine Absage, das Verkaufsende eines Termins, eine gesenkte Höchstmenge, Verkäufe an der Kasse oder gesperrte Plätze. Erhöhen Sie gegebenenfalls die Höchstmenge der Verlosung, geben Sie gesperrte Plätze frei oder ergänzen Sie einen Termin, damit alle Gewinner Tickets finden.
round-clash = „{ $name }“ beginnt zur selben Zeit. Wählen Sie eine andere Zeit, denn eine Runde endet mit dem Beginn der nächsten.
round-too-late = Die Runde würde erst nach dem Beginn des letzten Termins starten. Wählen Sie eine frühere Zeit, oder ergänzen Sie zuerst den späteren Termin.
round-after-dates = Diese Runde beginnt nach dem letzten Termin im Verkauf und hat deshalb nichts zu verkaufen. Ändern Sie die Zeit, oder ergänzen Sie einen Termin.
round-remove = „{ $name }“ entfernen
round-remove-next = Für diese Runde hat sich noch niemand angestellt. Wenn Sie sie entfernen, gelten ihre Zugangscodes nicht mehr. Das lässt sich nicht rückgängig machen.
round-remove-now = Runde entfernen
round-joined = Für diese Runde hat sich bereits jemand angestellt. Sie lässt sich deshalb nicht entfernen, aber auf ihrem Dashboard beenden.
round-only = Dies ist die einzige Runde. Fügen Sie eine weitere hinzu, bevor Sie sie entfernen.
round-already-removed = Diese Runde wurde entfernt.
form-done-round-removed = Die Runde wurde entfernt.
rounds-lower-limits = Diese Termine haben ein eigenes, niedrigeres Limit. Es bleibt, wenn Sie das Gesamtlimit erhöhen:
rounds-limit = Ticketlimit
rounds-limit-addresses = Auch auf jede E-Mail-Adresse anwenden
form-tour-limit = Tickets pro Person insgesamt
form-tour-limit-hint = Es zählen alle Termine und Runden zusammen. Ist das Feld leer, gilt nur das Limit des einzelnen Termins.
form-done-rounds = Die Änderungen sind gespeichert.
form-error-round-opens = Wählen Sie eine Zeit in der Zukunft.
form-error-round-joins = Wählen Sie eine Zeit vor dem Verkaufsbeginn.
plan-together = { $count ->
    [one] Diesen Termin gemeinsam mit später ergänzten Terminen verkaufen
   *[other] Diese Termine gemeinsam verkaufen
}
plan-together-hint = Alle stellen sich in einer Warteschlange an und wählen den Termin, wenn sie an der Reihe sind. Jede Person und jede E-Mail-Adresse kann insgesamt { $max } kaufen. Termine an anderen Orten können Sie nach dem Veröffentlichen ergänzen. Nachträglich einschalten lässt sich dies nicht.
plan-join-tour = Zum bereits veröffentlichten Verkauf hinzufügen
plan-join-tour-hint = Es gelten dessen Warteschlange, Verkaufsbeginn, Zugangscodes und Ticketlimit. Niemand muss sich neu anstellen.
plan-with-tour = Mit dem bereits veröffentlichten Verkauf
plan-meet-tour = Die Wartenden behalten ihren Platz und können den neuen Termin kaufen, wenn sie an der Reihe sind.
plan-presale-rounds = { $count ->
    [one] Zunächst können sich nur Personen mit Zugangscode anstellen.
   *[other] Zunächst können sich nur Personen mit Zugangscode anstellen, in einer Warteschlange für alle Termine.
}
plan-general = Beginn des allgemeinen Verkaufs (optional)
plan-general-hint = Er hat seine eigene Warteschlange und Auslosung. Sie können ihn auch später planen.
plan-general-wrong = Wählen Sie eine Zeit nach dem Beginn des Presales und vor dem letzten Termin.
plan-cap = Höchstmenge für Presale oder Verlosung (optional)
plan-cap-hint = Die übrigen Plätze bleiben für den allgemeinen Verkauf und werden mit ihm frei. Ohne Angabe wird nichts zurückgehalten.
