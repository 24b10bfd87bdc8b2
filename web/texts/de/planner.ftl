## Ein neuer Verkauf, Schritt für Schritt

plan-new = Neuer Verkauf
plan-show = Vorstellung
plan-house = Saal
plan-prices = Preise
plan-schedule = Zeiten
plan-limits = Limits
plan-review = Prüfen
plan-saved = Entwurf gespeichert: { $when }
plan-back = Zurück
plan-later = Speichern und schließen
plan-wrong = { $count ->
    [one] Bitte prüfen Sie 1 Feld
   *[other] Bitte prüfen Sie { $count } Felder
}
plan-wrong-next = Diese Seite ist noch nicht gespeichert. Die betroffenen Felder sind unten markiert.
plan-error-needed = Bitte füllen Sie dieses Feld aus.
plan-error-text = Der Text ist zu lang oder enthält Zeichen, die sich nicht anzeigen lassen.
plan-error-number = Geben Sie eine ganze Zahl ein, die nicht zu groß ist.
plan-error-price = Geben Sie einen Preis wie 72 oder 72,50 ein.
plan-error-currency = Das ist nicht die oben gewählte Währung. Geben Sie nur die Zahl ein oder ändern Sie die Währung.
plan-error-time = Geben Sie Datum und Uhrzeit ein.
plan-error-passed = Das liegt in der Vergangenheit.
plan-error-twice = Diese Uhrzeit gibt es zweimal, weil in dieser Nacht die Uhren zurückgestellt werden. Welche meinen Sie?
plan-error-skipped = Diese Uhrzeit gibt es nicht: In dieser Nacht werden die Uhren vorgestellt.
plan-first-time = Die erste
plan-second-time = Die zweite, eine Stunde später
plan-error-order = Zuerst muss die Warteschlange öffnen, dann der Verkauf starten und danach enden.
plan-error-late = Der Verkauf muss vor der Vorstellung starten. Ändern Sie diese Zeit oder den Termin.
plan-error-file = Aus dieser Datei lässt sich noch kein Saalplan erstellen. Die Fehler stehen oben.

plan-conflict = Jemand anderes hat diesen Entwurf inzwischen gespeichert
plan-conflict-next = Ihre Eingaben sind noch da, und nichts wurde überschrieben. Prüfen Sie die Seite und speichern Sie erneut.
edit-conflict = Jemand anderes hat hier inzwischen etwas geändert

plan-show-head = Was wird gespielt?
plan-title = Titel
plan-category = Sparte
plan-category-hint = Im Shop lässt sich danach filtern.
plan-city = Stadt
plan-description = Beschreibung
plan-known = Sie fügen Termine zu { $title } hinzu.
plan-when = Wann beginnt die Vorstellung?
plan-when-hint = Es gilt die Ortszeit des Saals. Jeder Termin wird einzeln verkauft, und alle starten gemeinsam. Den Verkaufsstart legen Sie später fest.
plan-date = Datum und Uhrzeit
plan-another-date = Weiterer Termin (optional)
plan-add-date = Termin hinzufügen
plan-next-venue = Weiter: Saal

plan-venue-head = Wo wird gespielt?
plan-is-it = Ist das Ihr Saalplan?
plan-drawing = Saalplan, jeder Platz in der Farbe seiner Preisgruppe
plan-marked = Bitte prüfen Sie die markierten Plätze
plan-seats = { $count ->
    [one] { $count } Platz
   *[other] { $count } Plätze
}
plan-part = Bereich
plan-rows = Reihen
plan-seats-of = Plätze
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
plan-notes = Hinweise zur Datei
plan-fix = Fehler in der Datei
plan-other-venue = Anderen Saalplan verwenden
plan-from-file = Saalplan hochladen
plan-from-file-hint = Die Platzliste Ihrer Kasse (XLSX oder CSV) oder ein Saalplan (JSON). Für einen Stehbereich schreiben Sie „3000 Stehplätze“ in die Spalte „Platz“.
plan-file = Datei
plan-namesake = Nr. { $number } mit diesem Namen, ältester zuerst
plan-made = Einfachen Saalplan anlegen, mit Sitz- oder Stehplätzen
plan-made-hint = Geben Sie die Zahl der Sitzplätze, der Stehplätze oder beides ein. Lassen Sie die Reihen leer, teilen wir sie passend ein.
plan-standing = Stehplätze
plan-ask-head = Wir haben Fragen zu Ihrer Datei
plan-ask-lead = Sie enthält Bemerkungen zu Plätzen, die wir nicht verstehen. Bitte entscheiden Sie, damit kein vergebener Platz in den Verkauf kommt.
plan-ask = Was soll mit diesen Plätzen geschehen?
plan-answer-keepback = Sperren: nicht verkaufen
plan-answer-sell = Normal verkaufen
plan-answer-wheelchair = Als Rollstuhlplätze verkaufen
plan-answer-companion = Als Begleitplätze verkaufen
plan-answer-restrictedview = Mit eingeschränkter Sicht verkaufen
plan-new-venue = Angaben zum neuen Saal
plan-new-venue-hint = Nur nötig, wenn Sie einen Saalplan hochladen oder anlegen
plan-hall = Saal
plan-venue-name = Name des Saals
plan-zone = Zeitzone
plan-zone-none = Bitte wählen
plan-see-venue = Saalplan ansehen
plan-next-prices = Weiter: Preise

plan-prices-head = Was kosten die Karten?
plan-currency = Währung
plan-group = Preisgruppe
plan-price = Preis inklusive Gebühren
plan-price-of = Preis für { $name }
plan-no-price = noch kein Preis
plan-unpriced = { $count ->
    [one] { $names } hat noch keinen Preis
   *[other] { $names } haben noch keinen Preis
}
plan-unpriced-next = Vor der Veröffentlichung braucht jede Preisgruppe einen Preis. Für Freikarten geben Sie 0 ein.
plan-unpriced-later = Später festlegen
plan-if-sold = Wenn ausverkauft
plan-sold-out = Summe
plan-buyers-see = Was im Shop steht
plan-buyers-see-price = Derselbe Preis in der Warteschlange, im Saalplan und beim Bezahlen. Es kommen keine Gebühren dazu.
plan-venue-first = Wählen Sie zuerst einen Saal. Dann erscheinen hier seine Preisgruppen.
plan-next-schedule = Weiter: Zeiten

plan-schedule-head = Wann startet der Verkauf?
plan-first = Wer ist zuerst dran?
plan-draw = Auslosung unter allen, die zum Start da sind
plan-draw-hint = Fair bei großer Nachfrage. Die Auslosung lässt sich öffentlich nachprüfen.
plan-fifo = In der Reihenfolge der Ankunft
plan-fifo-hint = Gut für einen ruhigen Verkauf. Öffnet die Warteschlange vor dem Start, wird unter allen aus der ersten Minute gelost, damit nicht die schnellste Leitung gewinnt.
plan-passthrough = Keine Warteschlange
plan-passthrough-hint = Alle können sofort Plätze wählen.
plan-times = Zeiten in { $zone }
plan-opens = Verkaufsstart
plan-joins = Warteschlange öffnet
plan-joins-hint = Leer lassen für eine halbe Stunde vor dem Start
plan-closes = Verkaufsende
plan-closes-hint = Leer lassen, um bis zum Beginn der Vorstellung zu verkaufen
plan-next-limits = Weiter: Limits

plan-limits-head = Wie viel, wie schnell?
plan-limits-lead = Diese Werte passen für die meisten Veranstaltungen. Sie können sie während des Verkaufs ändern.
plan-each = Pro Person
plan-each-seats = Höchstzahl an Plätzen
plan-each-seats-hint = Über alle Bestellungen für einen Termin
plan-pay = Minuten zum Bezahlen
plan-pay-hint = So lange bleiben Plätze im Warenkorb. Die Zeit lässt sich auf Wunsch verlängern.
plan-no-single = Keine Einzelplätze übrig lassen
plan-rush = Wir erwarten einen Ansturm
plan-rush-hint = Ein Verkauf für 10.000 Menschen oder mehr kann einen eigenen Teil der Server bekommen, wenn einer frei ist. Entscheiden Sie das, bevor die ersten Käufer kommen.
plan-rate = Pro Minute zum Kauf zulassen
plan-rate-hint = Bestimmt, wie schnell die Online-Warteschlange vorrückt
plan-inside = Gleichzeitig in der Platzwahl
plan-inside-hint = Je weniger es sind, desto seltener wollen zwei denselben Platz
plan-claim = Minuten, um auf den Aufruf zu reagieren
plan-claim-hint = Danach ist die nächste Person dran
plan-next-review = Weiter: prüfen

plan-ready = Bereit für den Verkauf?
plan-not-ready = Noch nicht ganz bereit
plan-missing-head = { $count ->
    [one] Eine Angabe fehlt noch
   *[other] { $count } Angaben fehlen noch
}
plan-missing-title = Der Titel
plan-missing-date = Der Termin
plan-missing-passed = Ein Termin in der Zukunft
plan-missing-house = Der Saal
plan-missing-price = Ein Preis für { $name }
plan-missing-opens_late = Ein Verkaufsstart vor dem Verkaufsende
plan-missing-ended = Ein Verkaufsende in der Zukunft
plan-change = Ändern
plan-full-brings = { $total }, wenn ausverkauft
plan-by-hand = Wenn Sie ihn starten
plan-up-to = { $max ->
    [one] { $max } Platz pro Person
   *[other] Bis zu { $max } Plätze pro Person
}
plan-meet = So läuft der Verkauf ab
plan-meet-join = Die Warteschlange öffnet am { $when }.
plan-meet-join-now = Die Warteschlange öffnet sofort.
plan-meet-join-open = Die Warteschlange öffnet mit dem Verkaufsstart.
plan-meet-draw = { $when }: Unter allen, die da sind, wird die Reihenfolge ausgelost.
plan-meet-fifo = { $when }: Der Verkauf startet in der Reihenfolge der Ankunft.
plan-meet-lots = Unter allen aus der ersten Minute entscheidet das Los.
plan-meet-passthrough = { $when }: Alle können Plätze wählen.
plan-meet-by-hand = Der Verkauf startet, wenn Sie „Verkauf jetzt starten“ wählen.
plan-meet-at-once = Der Verkauf startet mit der Veröffentlichung.
plan-meet-undrawn = Dann wartet noch niemand, also wird nicht gelost: Wer zuerst kommt, ist zuerst dran.
plan-meet-pace = Pro Minute werden bis zu { $rate } Personen zugelassen, und { $inside } können gleichzeitig Plätze wählen.
plan-meet-buy = { $max ->
    [one] Jede Person kann { $max } Platz buchen
   *[other] Jede Person kann bis zu { $max } Plätze buchen
} und hat { $span } Zeit zum Bezahlen.
plan-meet-price = Eine Karte kostet { $price } inklusive Gebühren.
plan-meet-prices = Karten kosten { $from } bis { $to } inklusive Gebühren.
plan-meet-end = Der Verkauf endet am { $when }.
plan-meet-end-show = Der Verkauf endet, wenn die Vorstellung beginnt.
plan-meet-dates = Das gilt für alle { $count } Termine: Sie starten gemeinsam, und jeder Verkauf endet gleich lange vor seiner Vorstellung.
plan-at-once = Die Vorstellung erscheint sofort im Shop.
plan-at-once-next = Termin, Preise, Zeiten und Limits können Sie später ändern, den Saalplan nicht.
plan-opening-passed = Der Verkaufsstart liegt in der Vergangenheit: { $when }
plan-opening-passed-next = Sie können jetzt starten oder eine spätere Zeit wählen, damit man sich vorher anstellen kann.
plan-opening-other = Andere Zeit wählen
plan-other = In diesem Saal gibt es zu dieser Zeit schon eine Vorstellung. Ersetzen?
plan-other-plan = Zu dieser Zeit gibt es eine Vorstellung mit einem anderen Saalplan. Ist es derselbe Saal?
plan-other-plan-next = Dann würde jeder Platz zweimal verkauft. Wählen Sie unter „Saal“ ihren Saalplan, dann können Sie sie ersetzen.
plan-copy-keeps = Dies ist eine Kopie: Gesperrte Plätze und die Kapazität der Stehbereiche werden übernommen.
plan-copy-keeps-not = Diese Kopie hat einen anderen Saalplan. Im Original gesperrte Plätze kommen hier in den Verkauf, bis Sie sie erneut sperren.
plan-other-sold = { $sold ->
    [one] { $sold } Platz verkauft, { $held } im Warenkorb
   *[other] { $sold } Plätze verkauft, { $held } im Warenkorb
}
plan-other-replace = Ersetzen
plan-other-replace-hint = Der bisherige Verkauf endet. Verkaufte Karten bleiben gültig, und ihre Plätze werden nicht noch einmal verkauft.
plan-other-waiting = { $count ->
    [one] { $count } Person wartet dort und muss sich neu anstellen.
   *[other] { $count } Personen warten dort und müssen sich neu anstellen.
}
plan-other-beside = Beide finden statt
plan-other-beside-hint = Jeder Platz wird für beide Vorstellungen verkauft.
plan-go-on = Weiter
plan-publish = Veröffentlichen
plan-publish-open = Veröffentlichen und jetzt starten
plan-discard = Diesen Entwurf verwerfen

## Entwürfe in der Liste der Vorstellungen

org-drafts = Entwürfe { $count }
org-no-drafts = Es gibt keine Entwürfe.
org-no-title = Ohne Titel
org-saved = Gespeichert
org-more-dates = { $count ->
    [one] und { $count } weiterer Termin
   *[other] und { $count } weitere Termine
}
org-copy = Termin hinzufügen
