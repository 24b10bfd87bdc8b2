### File names, column headers and fixed cell values of CSV and XLSX exports. Programs read these, so a released text never
### changes, and a new column goes last. Pages must not use these keys.

## Sales

export-sales-file = Verkauf
export-sales-day = Tag
export-sales-allocation = Kontingent
export-sales-price-band = Preisgruppe
export-sales-seats = Plätze
export-sales-gross = Einnahmen
export-sales-refunded = Erstattet
export-sales-currency = Währung
export-sales-net = Saldo
export-sales-order = Bestellung
export-sales-kind = Art
export-sales-refund-due = Noch zu erstatten
export-sales-chargebacks = Rückbuchungen
export-sales-recorded-on = Erfasst am
export-sales-kind-reversal = Stornobuchung
export-sales-kind-shortfall = Fehlbetrag
export-sales-kind-dispute = Rückbuchung
export-sales-kind-outside-refund = Erstattung beim Zahlungsdienst
export-sales-written-off = Abgeschrieben
export-sales-kind-write-off = Abschreibung
export-sales-unallocated = Nicht zugeordnet
export-sales-order-number = Bestellnummer
export-sales-general-sale = Freier Verkauf
export-sales-no-allocation = Ohne Kontingent
export-sales-kind-sale = Verkauf
export-sales-kind-payment = Zahlung ohne Karten
export-sales-kind-exchange = Umtausch
export-sales-kind-refund = Erstattung
export-sales-kind-refund-pending = Erstattung läuft

## Orders

export-orders-file = Bestellungen
export-orders-number = Bestellnummer
export-orders-day = Datum
export-orders-time = Uhrzeit
export-orders-status = Status
export-orders-name = Name
export-orders-email = E-Mail
export-orders-event = Veranstaltung
export-orders-performance = Termin
export-orders-seats = Plätze
export-orders-total = Summe
export-orders-received = Eingegangen
export-orders-refunded = Erstattet
export-orders-currency = Währung
export-orders-id = Bestell-ID
export-orders-status-awaiting-payment = Zahlung ausstehend
export-orders-status-paid = Bezahlt
export-orders-status-partially-refunded = Teilweise erstattet
export-orders-status-refund-pending = Erstattung ausstehend
export-orders-status-refunded = Erstattet
export-orders-status-cancelled = Storniert
export-orders-status-expired = Abgelaufen

## Cash-up

export-cash-up-file = Kassenabschluss
export-cash-up-day = Tag
export-cash-up-time = Uhrzeit
export-cash-up-clerk = Mitarbeiter
export-cash-up-kind = Art
export-cash-up-method = Zahlungsart
export-cash-up-tickets = Karten
export-cash-up-amount = Betrag
export-cash-up-currency = Währung
export-cash-up-order = Bestellnummer
export-cash-up-order-id = Bestell-ID
export-cash-up-show = Termin
export-cash-up-kind-sale = Verkauf
export-cash-up-kind-void = Stornierung
export-cash-up-kind-exchange = Umtausch
export-cash-up-kind-refund = Erstattung
export-cash-up-kind-reversal = Auszahlung zurückgebucht
export-cash-up-method-cash = Bar
export-cash-up-method-terminal = Kartenterminal
export-cash-up-method-invoice = Rechnung
export-cash-up-method-complimentary = Freikarte
export-cash-up-method-none = Ohne Zahlung

## Audit log

export-audit-day = Tag
export-audit-time = Uhrzeit
export-audit-zone = Zeitzone
export-audit-user = Benutzer
export-audit-action = Aktion
export-audit-description = Beschreibung
export-audit-subjects = Betrifft
export-audit-changes = Änderungen
export-audit-remark = Hinweis

## Guest list

export-guests-file = Gästeliste
export-guests-name = Name
export-guests-email = E-Mail
export-guests-seats = Plätze
export-guests-people = Personen
export-guests-order = Bestellung
export-guests-last-name = Nachname
export-guests-wheelchair-spaces = Rollstuhlplätze
export-guests-order-number = Bestellnummer
export-guests-sent = Weitergegebene Karten
export-guests-sent-seats = Weitergegebene Plätze

## Figures

export-figures-file = Kennzahlen
export-figures-show = Vorstellung
export-figures-day = Tag
export-figures-time = Uhrzeit
export-figures-queued = Eingereiht
export-figures-called = Aufgerufen
export-figures-entered = Platzwahl begonnen
export-figures-chose = Plätze gewählt
export-figures-ordered = Bestellt
export-figures-paid = Bezahlt
export-figures-lost-queued = Warteschlange verlassen
export-figures-lost-called = Aufruf nicht genutzt
export-figures-lost-entered = Bei der Platzwahl gegangen
export-figures-lost-chose = Warenkorb nicht bestellt
export-figures-lost-ordered = Zahlung nicht abgeschlossen
export-figures-in-progress = Noch wartend oder beim Kauf
export-figures-paid-without-queue = Ohne Warteschlange bezahlt
export-figures-seats-on-sale = Plätze im Verkauf
export-figures-seats-sold = Verkaufte Plätze
export-figures-sold-within-0 = Verkauft in den ersten 10 Minuten
export-figures-sold-within-1 = Verkauft in der ersten Stunde
export-figures-sold-within-2 = Verkauft in den ersten 24 Stunden
export-figures-minutes-until-25 = Zeit, bis ein Viertel verkauft war (Minuten)
export-figures-minutes-until-50 = Zeit, bis die Hälfte verkauft war (Minuten)
export-figures-minutes-until-90 = Zeit, bis 90 % verkauft waren (Minuten)
export-figures-minutes-until-100 = Zeit, bis alles verkauft war (Minuten)
export-figures-gross = Einnahmen
export-figures-refunded = Erstattet
export-figures-net = Saldo
export-figures-currency = Währung
export-figures-refund-due = Noch zu erstatten
export-figures-unallocated = Nicht zugeordnet

## Ledger

export-ledger-file = Journal
export-ledger-day = Tag
export-ledger-time = Uhrzeit
export-ledger-method = Zahlungsart
export-ledger-kind = Vorgang
export-ledger-paid = Bezahlt
export-ledger-refunded = Erstattet
export-ledger-withdrawn = Zurückgeholt
export-ledger-net = Saldo
export-ledger-currency = Währung
export-ledger-order = Bestellung
export-ledger-order-id = Bestell-ID
export-ledger-show = Vorstellung
export-ledger-reference = Referenz
export-ledger-id = Kennung
export-ledger-not-in-cash-up = nicht im Kassenabschluss
export-ledger-recorded-on = Erfasst am
export-ledger-written-off = Abgeschrieben
export-ledger-kind-payment = Zahlung
export-ledger-kind-reversal = Stornobuchung
export-ledger-kind-refund = Erstattung
export-ledger-kind-bounce = Erstattung kam zurück
export-ledger-kind-outsideRefund = Erstattung beim Zahlungsdienst
export-ledger-kind-dispute = Rückbuchung
export-ledger-kind-disputeWon = Rückbuchung aufgehoben
export-ledger-kind-writeOff = Abschreibung
export-ledger-kind-shortfall = Fehlbetrag ausgebucht
export-ledger-kind-offset = Zählt als erstattet

## The list of receipts

export-receipts-file = Belege
export-receipts-day = Datum
export-receipts-time = Uhrzeit
export-receipts-number = Belegnummer
export-receipts-kind = Art
export-receipts-rate = MwSt.-Satz (%)
export-receipts-net = Netto
export-receipts-tax = MwSt.
export-receipts-gross = Brutto
export-receipts-currency = Währung
export-receipts-order = Bestellung
export-receipts-order-id = Bestell-ID
export-receipts-show = Termin
export-receipts-issued-on = Ausgestellt am
export-receipts-corrects = Korrigiert
export-receipts-kind-receipt = Beleg
export-receipts-kind-creditNote = Stornobeleg

## The PDF of a receipt. An issued document must read the same whenever it is downloaded.

export-receipt-receipt = Beleg
export-receipt-invoice = Rechnung
export-receipt-creditNote = Stornobeleg
export-receipt-number = Nummer
export-receipt-date = Datum
export-receipt-day = { $day }. { $month } { $year }
export-receipt-order = Bestellnummer
export-receipt-tax-id = USt-IdNr./St.-Nr.: { $id }
export-receipt-buyer = Rechnungsempfänger
export-receipt-performance = Leistungsdatum: { $date }
export-receipt-corrects = Dieser Stornobeleg korrigiert { $numbers }.
export-receipt-description = Bezeichnung
export-receipt-quantity = Anz.
export-receipt-price = Einzelpreis
export-receipt-rate = MwSt.
export-receipt-amount = Betrag
export-receipt-ticket = Ticket ({ $type }): { $place }
export-receipt-seat = { $section }, Reihe { $row }, Platz { $seats }
export-receipt-seats = { $section }, Reihe { $row }, Plätze { $seats }
export-receipt-full-price = Normalpreis
export-receipt-refund = Erstattung auf den Ticketpreis
export-receipt-percent = { $rate } %
export-receipt-vat-rate = MwSt.-Satz
export-receipt-net = Netto
export-receipt-tax = MwSt.
export-receipt-gross = Brutto
export-receipt-total = Gesamt ({ $currency })
export-receipt-note-sale = Die Preise enthalten die MwSt. und etwaige Rabatte. Der Betrag ist bezahlt.
export-receipt-note-credit = Die Beträge enthalten die MwSt. Der Betrag wird der Bestellung gutgeschrieben. Die MwSt. ist die Differenz der gerundeten MwSt. der Bestellung vor und nach diesem Stornobeleg.
export-receipt-note-invoice = Die Rechnungsanschrift wurde am { $date } ergänzt. Dieses Dokument ersetzt die frühere Fassung mit derselben Nummer.
export-receipt-note-corrected = Die Rechnungsanschrift wurde am { $date } berichtigt. Dieses Dokument ersetzt alle früheren Fassungen mit derselben Nummer.
export-cash-up-kind-payment = Zahlung
export-cash-up-given-away = Erlassen oder verschenkt
export-cash-up-retained = Nicht zurückgezahlt
export-cash-up-reduced = Davon ermäßigt
export-cash-up-kind-payment-void = Zahlung storniert
export-cash-up-rounding = Bargeldrundung
export-sales-ticket-type = Kartenart
export-sales-promo-code = Aktionscode
export-guests-ticket-types = Kartenarten
export-guests-promo-code = Aktionscode
export-guests-checked-in = Eingelassen
export-orders-ticket-types = Kartenarten
export-orders-full-price = Normalpreis
export-orders-promo-code = Aktionscode
export-orders-checked-in = Eingelassen
export-receipt-paid-on = Zahlungseingang
export-receipt-replaces = Diese Rechnung ersetzt { $numbers }.
export-receipt-no-vat = Es wird keine MwSt. berechnet.
export-receipt-exempt = Umsatzsteuer 0 %: { $note }
export-receipt-note-paid = Dieser Betrag ist bezahlt.
export-receipt-note-credited = Dieser Betrag wird der Bestellung gutgeschrieben.
export-receipt-net-price = Einzelpreis netto: { $amount }
export-orders-consent-at = Werbeeinwilligung erteilt am
export-orders-unsubscribed = Abgemeldet
export-orders-unsubscribed-yes = ja
export-orders-consent-text = Werbeeinwilligung

## Teilnehmende einer Verlosung

export-entrants-reference = Referenz
export-entrants-email = E-Mail
export-entrants-state = Status
export-entrants-place = Ausgeloster Platz
export-entrants-excluded = Ausgeschlossen
export-entrants-excluded-yes = ja
export-entrants-state-prequeue = Angemeldet
export-entrants-state-waiting = Wartet
export-entrants-state-called = Eingeladen
export-entrants-state-shopping = Wählt Tickets
export-entrants-state-done = Gekauft
export-entrants-state-left = Zurückgezogen
export-entrants-state-expired = Abgelaufen
export-entrants-state-closed = Nicht eingeladen
