## Verlegen, Preise ändern, absagen

org-part-change = Ändern oder absagen
amend-move = Auf einen anderen Termin verlegen
amend-move-text = Die Karten bleiben gültig und zeigen den neuen Termin. Wer nicht kommen kann, braucht eine Erstattung von Ihnen.
amend-starts = Neuer Beginn ({ $zone })
amend-why = Grund der Verlegung (freiwillig)
amend-why-hint = Das liest Ihr Publikum.
amend-alongside = Beide Vorstellungen finden statt
amend-move-button = Vorstellung verlegen
amend-done-move = Die Vorstellung ist verlegt. Auf den Karten steht jetzt der neue Termin.
amend-prices = Preise ändern
amend-prices-text = Warenkörbe und Bestellungen behalten ihre Preise, auch bei einer Erstattung.
amend-price = { $name } ({ $currency })
amend-prices-button = Preise speichern
amend-done-prices = Ab jetzt gelten die neuen Preise.
amend-cancel = Diesen Termin absagen
amend-cancel-text = { $count ->
    [0] Der Verkauf endet. Bisher hat niemand Karten gekauft.
    [one] Der Verkauf endet, und { $count } Bestellung wird erstattet: { $amount }.
   *[other] Der Verkauf endet, und { $count } Bestellungen werden erstattet: insgesamt { $amount }.
}
amend-cancel-final = Das lässt sich nicht rückgängig machen.
amend-reason = Grund der Absage
amend-reason-hint = Er steht auf den Karten und auf der Seite der Veranstaltung.
amend-cancel-button = { $when } absagen …
amend-sure = Vorstellung am { $when } absagen?
amend-sure-tell = Es wird keine E-Mail verschickt, bitte informieren Sie Ihre Gäste selbst. Laden Sie vorher die Gästeliste mit den Adressen herunter: Danach ist sie leer.
amend-sure-guests = Gästeliste öffnen
amend-sure-yes = Ja, absagen und alles erstatten
amend-sure-no = Nein, Termin behalten
amend-move-end = Der Verkauf endet am { $when }; das verschiebt sich mit.
org-part-refunds = Erstattungen
repay-head = Dieser Termin ist abgesagt
repay-all = { $count ->
    [0] Es gab nichts zu erstatten
    [one] Die einzige Bestellung ist erstattet
   *[other] Alle { $count } Bestellungen sind erstattet
}
repay-some = Erstattete Bestellungen: { $done } von { $count }
repay-returned = Erstattet
repay-outstanding = Noch zu erstatten
repay-under-way = In Bearbeitung
repay-failed = Fehlgeschlagen
repay-by-hand = Der Zahlungsdienst kann nichts erstatten. Bitte zahlen Sie diese Beträge selbst zurück.
repay-again = Die Erstattungen laufen weiter, auch wenn Sie diese Seite schließen. Sie wird in { $time } aktualisiert.
repay-stop = Nicht mehr aktualisieren
repay-told = Wer seine Karten öffnet, sieht die Absage. Es wird keine E-Mail verschickt.
repay-orders = Bestellungen und Adressen ansehen
repay-failures = { $count ->
    [one] { $count } Erstattung ist fehlgeschlagen
   *[other] { $count } Erstattungen sind fehlgeschlagen
}
repay-failures-text = Der Zahlungsdienst hat sie abgelehnt. Wir versuchen es weiter, mindestens einmal am Tag. Bleibt eine hier stehen, wenden Sie sich bitte an die Person, die bestellt hat.

## Was das Publikum liest

org-part-about = Angaben
amend-look = Seite so ansehen wie das Publikum
amend-show = Die Veranstaltung, an allen Terminen
amend-title = Titel
amend-category = Sparte
amend-performers = Mitwirkende
amend-performers-hint = Ein Name pro Zeile.
amend-description = Beschreibung
amend-picture = Bild
amend-picture-hint = JPEG, PNG oder WebP, bis 5 MB, am besten im Querformat. Verwenden Sie nur Bilder, an denen Sie die Rechte haben.
amend-picture-remove = Bild entfernen
amend-pictureText = Was auf dem Bild zu sehen ist
amend-pictureText-hint = Wird allen vorgelesen, die es nicht sehen können.
amend-lengthMinutes = Dauer
amend-lengthMinutes-hint = In Minuten, mit Pause.
amend-intervalMinutes = Pause
amend-intervalMinutes-hint = In Minuten. 0 heißt keine.
amend-doorsMinutes = Einlass
amend-doorsMinutes-hint = Minuten vor Beginn.
amend-ageMin = Mindestalter
amend-ageMin-hint = 0 heißt für jedes Alter.
amend-show-button = Veranstaltung speichern
amend-done-show = Die Veranstaltung ist gespeichert.
amend-venue = Der Saal, für alle Vorstellungen dort
amend-name = Name des Saals
amend-address = Straße und Hausnummer
amend-city = Ort
amend-timeZone = Zeitzone
amend-timeZone-hint = Eine andere Zone verschiebt die Uhrzeit aller Vorstellungen hier. Bitte prüfen Sie danach die Zeiten.
amend-access = Barrierefreiheit
amend-access-hint = Stufen, Aufzug, Toiletten, Induktionsschleife.
amend-venue-button = Saal speichern
amend-done-venue = Der Saal ist gespeichert.
amend-seller = Ihr Kontakt und Ihre Bedingungen
amend-email = E-Mail für Fragen
amend-phone = Telefon
amend-returns = Können Karten zurückgegeben werden?
amend-returns-hint = Ein Satz, der über dem Bestellknopf steht. Bleibt das Feld leer, steht dort, dass es keine Rückgabe gibt.
amend-termsUrl = Link zu Ihren AGB
amend-imprintUrl = Link zum Impressum
amend-privacyUrl = Link zur Datenschutzerklärung
amend-accessibilityUrl = Link zur Erklärung zur Barrierefreiheit
amend-seller-button = Kontakt speichern
amend-done-seller = Ihr Kontakt ist gespeichert.

## Was nicht stimmt

amend-wrong-needed = Bitte füllen Sie dieses Feld aus.
amend-wrong-text = Der Text ist zu lang oder enthält ein Zeichen, das sich nicht anzeigen lässt.
amend-wrong-number = Bitte geben Sie eine ganze Zahl in üblicher Größe ein.
amend-wrong-email = Bitte geben Sie eine Adresse wie karten@example.org ein.
amend-wrong-phone = Bitte geben Sie eine Telefonnummer in Ziffern ein.
amend-wrong-link = Bitte geben Sie die ganze Adresse ein, mit https:// am Anfang.
amend-wrong-time = Bitte geben Sie Datum und Uhrzeit eindeutig an. Vielleicht wird in dieser Nacht die Uhr umgestellt.
amend-wrong-passed = Bitte wählen Sie einen Termin in der Zukunft, nach dem Verkaufsstart.
amend-wrong-taken = Im Saal beginnt weniger als eine Stunde davor oder danach eine andere Vorstellung. Wählen Sie eine andere Zeit, oder setzen Sie unten das Häkchen.
amend-wrong-price = Bitte geben Sie einen Preis wie 45 oder 45,50 ein.
amend-wrong-no-picture = Das ist kein JPEG-, PNG- oder WebP-Bild, oder die Datei ist beschädigt.
amend-wrong-large = Das Bild ist größer als 5 MB oder 25 Megapixel.
amend-wrong-small = Das Bild ist zu klein. Jede Seite braucht mindestens 100 Pixel.
amend-wrong-quota = Für weitere Bilder ist kein Platz. Bitte entfernen Sie zuerst die von früheren Veranstaltungen.
amend-wrong-same = Das ist der bisherige Beginn. Bitte geben Sie den neuen ein.
