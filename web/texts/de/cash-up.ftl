## The cash-up

cash-up = Kassenabschluss
cash-up-link = Kassenabschluss ansehen
cash-up-show = Tag anzeigen
cash-up-by-clerk = Nach Mitarbeiter
cash-up-clerk = Mitarbeiter
cash-up-all-clerks = Alle Mitarbeiter
cash-up-other-clerk = Systemadministrator oder früheres Mitglied
cash-up-paid-out = Ausgezahlt
cash-up-invoiced = In Rechnung gestellt
cash-up-hint = In der Kasse sollten das Wechselgeld und der Saldo in bar liegen. „Ausgezahlt“ enthält auch Stornierungen. Rechnungen werden später per Überweisung bezahlt.
cash-up-kind-sale = Verkauf
cash-up-kind-void = Stornierung
cash-up-kind-exchange = Umtausch
cash-up-kind-refund = Erstattung
cash-up-kind-payment-void = Zahlung storniert
cash-up-reduction = Ermäßigung
cash-up-reduced = Ermäßigt durch Ticketart oder Aktionscode
cash-up-kind-reversal = Auszahlung zurückgebucht
cash-up-tickets = { $count ->
    [one] { $count } Ticket
   *[other] { $count } Tickets
}
cash-up-newest = Angezeigt werden die letzten { $shown } von { $count } Vorgängen. Der Export enthält alle.
cash-up-nothing = An diesem Tag gab es keine Vorgänge an der Kasse.
