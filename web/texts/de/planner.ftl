## Eine neue Veranstaltung, Schritt für Schritt

plan-new = Veranstaltung anlegen
plan-show = Veranstaltung
plan-house = Ort
plan-prices = Preise
plan-schedule = Verkaufsstart
plan-limits = Limits
plan-review = Prüfen
plan-saved = Entwurf gespeichert: { $when }
plan-back = Zurück
plan-later = Speichern und schließen
plan-wrong = { $count ->
    [one] Bitte prüfen Sie 1 Feld
   *[other] Bitte prüfen Sie { $count } Felder
}
plan-wrong-next = Diese Seite ist noch nicht gespeichert. Korrigieren Sie die markierten Felder.
plan-error-needed = Bitte füllen Sie dieses Feld aus.
plan-error-text = Der Text ist zu lang oder enthält Zeichen, die sich nicht anzeigen lassen.
plan-error-number = Geben Sie eine ganze Zahl im erlaubten Bereich ein.
plan-error-price = Geben Sie einen Preis wie 72 oder 72,50 ein.
plan-error-currency = Das ist nicht die oben gewählte Währung. Geben Sie nur die Zahl ein oder ändern Sie die Währung.
plan-error-time = Geben Sie Datum und Uhrzeit ein.
plan-error-passed = Das liegt in der Vergangenheit.
plan-error-twice = Diese Uhrzeit gibt es zweimal, weil in dieser Nacht die Uhren zurückgestellt werden. Welche meinen Sie?
plan-error-skipped = Diese Uhrzeit gibt es nicht: In dieser Nacht werden die Uhren vorgestellt.
plan-error-tier = Eine Preisstufe muss für alle erhältlich sein und braucht ein Kontingent oder ein Ende.
plan-error-tax = Geben Sie einen Satz von 0 bis 100 ein, etwa 19 oder 5,5.
plan-first-time = Die erste
plan-second-time = Die zweite, eine Stunde später
plan-error-order = Die Warteschlange muss vor dem Verkaufsstart öffnen, und das Verkaufsende muss danach liegen.
plan-error-late = Der Verkauf muss vor dem Termin starten. Ändern Sie diese Zeit oder den Termin.
plan-error-file = Aus dieser Datei lässt sich kein Saalplan erstellen. Beheben Sie die oben genannten Fehler und laden Sie sie erneut hoch.


plan-show-head = Angaben zur Veranstaltung
plan-title = Titel
plan-category = Kategorie
plan-category-hint = Im Shop lässt sich nach Kategorie filtern.
plan-city = Stadt
plan-description = Beschreibung
plan-known = Sie fügen Termine zu { $title } hinzu.
plan-when = Termine
plan-when-hint = Es gilt die Ortszeit am Veranstaltungsort. Alle Termine gehen gleichzeitig in den Verkauf.
plan-date = Datum und Uhrzeit
plan-another-date = Weiterer Termin (optional)
plan-add-date = Termin hinzufügen
plan-next-venue = Weiter: Ort

plan-venue-head = Veranstaltungsort
plan-is-it = Saalplan prüfen
plan-drawing = Saalplan, jeder Platz in der Farbe seiner Preiskategorie
plan-marked = Platz mit einem Fehler in der Datei
plan-marked-held = Dauerhaft gesperrt
plan-seating = Saalplan
plan-seats = { $count ->
    [one] { $count } Platz
   *[other] { $count } Plätze
}
plan-places = { $count ->
    [one] { $count } Platz
   *[other] { $count } Plätze
}
plan-part = Bereich
plan-rows = Reihen
plan-seats-of = Plätze
plan-capacity = Plätze
plan-wheelchairs = { $count ->
    [one] { $count } Rollstuhlplatz
   *[other] { $count } Rollstuhlplätze
}
plan-restricted = { $count ->
    [one] { $count } Platz mit eingeschränkter Sicht
   *[other] { $count } Plätze mit eingeschränkter Sicht
}
plan-blocked = { $count ->
    [one] { $count } Platz ist gesperrt
   *[other] { $count } Plätze sind gesperrt
}
plan-notes = Hinweise zum Import
plan-fix = Fehler in der Datei
plan-other-venue = Anderen Saalplan verwenden
plan-from-file = Saalplan hochladen
plan-from-file-hint = Eine Platzliste (XLSX oder CSV) oder ein Saalplan (JSON). Für einen Stehbereich schreiben Sie „3000 Stehplätze“ in die Spalte „Platz“.
plan-file = Datei
plan-added = angelegt: { $when }
plan-behind-stage = Bereich hinter der Bühne anzeigen
plan-namesake = Version { $number }
plan-made = Einfachen Saalplan anlegen
plan-made-hint = Geben Sie die Zahl der Sitzplätze, der Stehplätze oder beides ein. Die Zahl der Reihen ist optional.
plan-standing = Stehplätze
plan-ask-head = Bemerkungen in Ihrer Datei prüfen
plan-ask-lead = Einige Plätze haben Bemerkungen, die wir nicht kennen. Legen Sie fest, wie diese Plätze verkauft werden.
plan-ask = Was soll mit diesen Plätzen geschehen?
plan-answer-keepback = Sperren (nicht verkaufen)
plan-answer-sell = Normal verkaufen
plan-answer-wheelchair = Als Rollstuhlplätze verkaufen
plan-answer-companion = Als Begleitplätze verkaufen
plan-answer-restrictedview = Mit eingeschränkter Sicht verkaufen
plan-new-venue = Neuer Veranstaltungsort
plan-new-venue-hint = Nur nötig, wenn Sie einen Saalplan hochladen oder anlegen.
plan-hall = Saal
plan-venue-name = Name des Veranstaltungsorts
plan-zone = Zeitzone
plan-zone-none = Bitte wählen
plan-see-venue = Saalplan ansehen
plan-next-prices = Weiter: Preise

plan-prices-head = Ticketpreise
plan-currency = Währung
plan-group = Preiskategorie
plan-price = Preis inklusive Gebühren
plan-price-of = Preis für { $name }
plan-no-price = noch kein Preis
plan-unpriced = { $count ->
    [one] { $names } hat noch keinen Preis
   *[other] { $names } haben noch keinen Preis
}
plan-unpriced-next = Vor der Veröffentlichung braucht jede Preiskategorie einen Preis. Für Freikarten geben Sie 0 ein.
plan-unpriced-later = Preise später festlegen
plan-if-sold = Möglicher Umsatz
plan-sold-out = Summe
plan-buyers-see = Endpreise
plan-buyers-see-price = Im Shop gilt von der Veranstaltungsseite bis zur Kasse derselbe Preis. Es kommen keine Gebühren dazu.
plan-types-text = Optional. Ergänzen Sie eine Ermäßigung zum Auswählen, etwa „Kind“, oder eine Preisstufe wie „Frühbucher“, die alle erhalten, solange sie gilt. Löschen Sie einen Namen, um die Ticketart zu entfernen.
plan-type-more = Weitere Einstellungen
plan-venue-first = Wählen Sie zuerst einen Veranstaltungsort. Dann erscheinen hier seine Preiskategorien.
plan-next-schedule = Weiter: Verkaufsstart

plan-schedule-head = Verkaufszeitraum
plan-first = Art der Warteschlange
plan-draw = Warteschlange mit Auslosung
plan-draw-hint = Alle, die zum Verkaufsstart warten, erhalten einen zufälligen Platz. Ideal bei großer Nachfrage und öffentlich nachprüfbar.
plan-fifo = In der Reihenfolge der Ankunft
plan-fifo-hint = Ideal bei mittlerer Nachfrage. Öffnet die Warteschlange vor dem Verkaufsstart, wird unter allen aus der ersten Minute gelost.
plan-passthrough = Keine Warteschlange
plan-passthrough-hint = Alle können sofort Plätze wählen.
plan-times = Zeitplan ({ $zone })
plan-opens = Verkaufsstart
plan-joins = Warteschlange öffnet
plan-joins-hint = Ohne Angabe öffnet sie 30 Minuten vor dem Verkaufsstart.
plan-closes = Verkaufsende
plan-closes-hint = Ohne Angabe läuft der Verkauf bis zum Beginn.
plan-next-limits = Weiter: Limits

plan-limits-head = Limits und Warteschlange
plan-limits-lead = Diese Werte passen für die meisten Veranstaltungen. Sie können sie jederzeit ändern.
plan-each = Limits pro Person
plan-each-seats = Höchstzahl an Tickets pro Person
plan-each-seats-hint = Gilt für alle Bestellungen derselben Person oder E-Mail-Adresse zu einem Termin zusammen.
plan-any-address = E-Mail-Adressen nicht begrenzen
plan-any-address-hint = Nur für einen Shop, der für alle seine Kunden unter einer Adresse bestellt.
plan-pay = Reservierungszeit im Warenkorb (Minuten)
plan-pay-hint = So lange bleiben Plätze reserviert. Die Zeit lässt sich auf Wunsch verlängern.
plan-no-single = Einzelne freie Plätze vermeiden
plan-rush = Eigene Kapazität nutzen
plan-rush-hint = Wenn Sie 10.000 Personen oder mehr erwarten, kann die Veranstaltung eigene Serverkapazität erhalten, sofern verfügbar. Aktivieren Sie das, bevor die ersten Kunden kommen.
plan-rate = Zulassungen pro Minute
plan-rate-hint = So viele Personen kommen aus der Warteschlange in den Shop.
plan-inside = Maximale Kundenzahl im Shop
plan-inside-hint = Je weniger es sind, desto seltener wollen zwei denselben Platz.
plan-claim = Reaktionszeit nach dem Aufruf (Minuten)
plan-claim-hint = Danach ist die nächste Person dran.
plan-next-review = Weiter: prüfen

plan-ready = Prüfen und veröffentlichen
plan-not-ready = Entwurf prüfen
plan-missing-head = { $count ->
    [one] Eine Angabe fehlt noch
   *[other] { $count } Angaben fehlen noch
}
plan-missing-title = Ein Titel
plan-missing-date = Ein Termin
plan-missing-passed = Ein Termin in der Zukunft
plan-missing-house = Ein Veranstaltungsort
plan-missing-price = Ein Preis für { $name }
plan-missing-opens_late = Ein Verkaufsstart vor dem Verkaufsende
plan-missing-ended = Ein Verkaufsende in der Zukunft
plan-change = Bearbeiten
plan-full-brings = Möglicher Umsatz: { $total }
plan-by-hand = Manueller Start
plan-up-to = { $max ->
    [one] { $max } Ticket pro Person
   *[other] Bis zu { $max } Tickets pro Person
}
plan-meet = So läuft der Verkauf ab
plan-meet-join = Die Warteschlange öffnet am { $when }.
plan-meet-join-now = Die Warteschlange öffnet sofort.
plan-meet-join-open = Die Warteschlange öffnet mit dem Verkaufsstart.
plan-meet-draw = { $when }: Unter allen Wartenden wird die Reihenfolge ausgelost.
plan-meet-fifo = { $when }: Der Verkauf startet in der Reihenfolge der Ankunft.
plan-meet-lots = Unter allen aus der ersten Minute entscheidet das Los.
plan-meet-passthrough = { $when }: Alle können Plätze wählen.
plan-meet-by-hand = Der Verkauf beginnt, wenn Sie ihn im Dashboard starten.
plan-meet-at-once = Der Verkauf startet mit der Veröffentlichung.
plan-meet-undrawn = Dann wartet noch niemand, also wird nicht gelost: Wer zuerst kommt, ist zuerst dran.
plan-meet-pace = Pro Minute werden bis zu { $rate } Personen zugelassen, und { $inside } können gleichzeitig Plätze wählen.
plan-meet-buy = { $max ->
    [one] Jede Person kann { $max } Ticket bestellen
   *[other] Jede Person kann bis zu { $max } Tickets bestellen
} und hat { $span } Zeit, die Bestellung abzuschließen.
plan-meet-price = Ein Ticket kostet { $price } inklusive Gebühren.
plan-meet-prices = Tickets kosten { $from } bis { $to } inklusive Gebühren.
plan-meet-end = Der Verkauf endet am { $when }.
plan-meet-end-show = Der Verkauf endet mit dem Beginn des Termins.
plan-meet-dates = { $count ->
    [2] Beide Termine
   *[other] Alle { $count } Termine
} gehen gleichzeitig in den Verkauf, und für jeden gilt dieselbe Regel zum Verkaufsende.
plan-transfers = Überweisung anbieten
plan-transfers-hint = Die Zahlungsfrist beträgt 7 Tage und endet spätestens 2 Tage vor dem Termin. Sie können das in den Verkaufseinstellungen ändern.
plan-transfers-some = { $count ->
    [one] Für den ersten Termin ist es für Überweisungen zu spät.
   *[other] Für die ersten { $count } Termine ist es für Überweisungen zu spät.
}
plan-transfers-too-soon = Für Überweisungen ist es zu spät, denn sie müssen 2 Tage vor dem Termin eingehen. Nach dem Veröffentlichen können Sie sie in den Verkaufseinstellungen mit einer späteren Frist anbieten.
plan-at-once = Die Veranstaltung erscheint sofort im Shop.
plan-at-once-next = Termine, Preise und Verkaufseinstellungen können Sie später ändern und den Saalplan korrigieren.
plan-opening-passed = Der Verkaufsstart liegt in der Vergangenheit: { $when }
plan-opening-passed-next = Sie können den Verkauf jetzt starten oder eine spätere Zeit wählen, damit sich die Warteschlange vorher füllen kann.
plan-opening-other = Andere Zeit wählen
plan-other = An diesem Ort gibt es zu dieser Zeit schon einen Termin. Möchten Sie ihn ersetzen?
plan-other-plan = Zu dieser Zeit gibt es einen Termin mit einem anderen Saalplan. Ist es derselbe Veranstaltungsort?
plan-other-plan-next = Dann würde jeder Platz zweimal verkauft. Um den Termin zu ersetzen, wählen Sie unter „Ort“ seinen Saalplan.
plan-other-sold = { $sold ->
    [one] { $sold } Platz verkauft, { $held } im Warenkorb
   *[other] { $sold } Plätze verkauft, { $held } im Warenkorb
}
plan-other-replace = Bestehenden Termin ersetzen
plan-other-replace-hint = Der bisherige Verkauf endet. Verkaufte Tickets bleiben gültig, und ihre Plätze werden nicht noch einmal verkauft.
plan-other-waiting = { $count ->
    [one] { $count } Person wartet dort und muss sich neu anstellen.
   *[other] { $count } Personen warten dort und müssen sich neu anstellen.
}
plan-other-beside = Beide finden statt
plan-other-beside-hint = Jeder Platz wird für beide Termine getrennt verkauft.
plan-go-on = Weiter
plan-publish = Veranstaltung veröffentlichen
plan-publish-open = Veröffentlichen und Verkauf starten
plan-discard = Entwurf verwerfen

## Entwürfe in der Liste der Vorstellungen

org-drafts = { $count ->
    [0] Entwürfe
   *[other] Entwürfe ({ $count })
}
org-no-drafts = Keine Entwürfe
org-no-title = Ohne Titel
org-saved = Zuletzt gespeichert
org-more-dates = { $count ->
    [one] und { $count } weiterer Termin
   *[other] und { $count } weitere Termine
}
org-copy = Termin hinzufügen
