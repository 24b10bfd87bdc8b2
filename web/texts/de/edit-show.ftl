## Verlegen, Preise ändern, absagen

org-part-change = Ändern oder absagen
form-move = Auf einen anderen Termin verlegen
form-move-text = Die Karten bleiben gültig und zeigen den neuen Termin. Wer nicht kommen kann, braucht eine Erstattung von Ihnen.
form-starts = Neuer Beginn ({ $zone })
form-why = Grund der Verlegung (freiwillig)
form-why-hint = Das liest Ihr Publikum.
form-alongside = Beide Vorstellungen finden statt
form-move-button = Vorstellung verlegen
form-done-move = Die Vorstellung ist verlegt. Auf den Karten steht jetzt der neue Termin.
form-prices = Preise ändern
form-prices-text = Warenkörbe und Bestellungen behalten ihre Preise, auch bei einer Erstattung.
form-price = { $name } ({ $currency })
form-prices-button = Preise speichern
form-done-prices = Ab jetzt gelten die neuen Preise.
form-cancel = Diesen Termin absagen
form-cancel-text = { $count ->
    [0] Der Verkauf endet. Bisher hat niemand Karten gekauft.
    [one] Der Verkauf endet, und { $count } Bestellung wird erstattet: { $amount }.
   *[other] Der Verkauf endet, und { $count } Bestellungen werden erstattet: insgesamt { $amount }.
}
form-cancel-final = Das lässt sich nicht rückgängig machen.
form-reason = Grund der Absage
form-reason-hint = Er steht auf den Karten und auf der Seite der Veranstaltung.
form-cancel-button = { $when } absagen …
form-sure = Vorstellung am { $when } absagen?
form-sure-tell = Es wird keine E-Mail verschickt, bitte informieren Sie Ihre Gäste selbst. Laden Sie vorher die Gästeliste mit den Adressen herunter: Danach ist sie leer.
form-sure-guests = Gästeliste öffnen
form-sure-yes = Ja, absagen und alles erstatten
form-sure-no = Nein, Termin behalten
form-move-end = Der Verkauf endet am { $when }; das verschiebt sich mit.
org-part-refunds = Erstattungen
bulk-refund-head = Dieser Termin ist abgesagt
bulk-refund-all = { $count ->
    [0] Es gab nichts zu erstatten
    [one] Die einzige Bestellung ist erstattet
   *[other] Alle { $count } Bestellungen sind erstattet
}
bulk-refund-some = Erstattete Bestellungen: { $done } von { $count }
bulk-refund-returned = Erstattet
bulk-refund-outstanding = Noch zu erstatten
bulk-refund-under-way = In Bearbeitung
bulk-refund-failed = Fehlgeschlagen
bulk-refund-by-hand = Der Zahlungsdienst kann nichts erstatten. Bitte zahlen Sie diese Beträge selbst zurück.
bulk-refund-again = Die Erstattungen laufen weiter, auch wenn Sie diese Seite schließen. Sie wird in { $time } aktualisiert.
bulk-refund-stop = Nicht mehr aktualisieren
bulk-refund-told = Wer seine Karten öffnet, sieht die Absage. Es wird keine E-Mail verschickt.
bulk-refund-orders = Bestellungen und Adressen ansehen
bulk-refund-failures = { $count ->
    [one] { $count } Erstattung ist fehlgeschlagen
   *[other] { $count } Erstattungen sind fehlgeschlagen
}
bulk-refund-failures-text = Der Zahlungsdienst hat sie abgelehnt. Wir versuchen es weiter, mindestens einmal am Tag. Bleibt eine hier stehen, wenden Sie sich bitte an die Person, die bestellt hat.

## Was das Publikum liest

org-part-about = Angaben
form-look = Seite so ansehen wie das Publikum
form-show = Die Veranstaltung, an allen Terminen
form-title = Titel
form-category = Sparte
form-performers = Mitwirkende
form-performers-hint = Ein Name pro Zeile.
form-description = Beschreibung
form-picture = Bild
form-picture-hint = JPEG, PNG oder WebP, bis 5 MB, am besten im Querformat. Verwenden Sie nur Bilder, an denen Sie die Rechte haben.
form-picture-remove = Bild entfernen
form-pictureText = Was auf dem Bild zu sehen ist
form-pictureText-hint = Wird allen vorgelesen, die es nicht sehen können.
form-lengthMinutes = Dauer
form-lengthMinutes-hint = In Minuten, mit Pause.
form-intervalMinutes = Pause
form-intervalMinutes-hint = In Minuten. 0 heißt keine.
form-doorsMinutes = Einlass
form-doorsMinutes-hint = Minuten vor Beginn.
form-ageMin = Mindestalter
form-ageMin-hint = 0 heißt für jedes Alter.
form-show-button = Veranstaltung speichern
form-done-show = Die Veranstaltung ist gespeichert.
form-venue = Der Saal, für alle Vorstellungen dort
form-name = Name des Saals
form-address = Straße und Hausnummer
form-city = Ort
form-timeZone = Zeitzone
form-timeZone-hint = Eine andere Zone verschiebt die Uhrzeit aller Vorstellungen hier. Bitte prüfen Sie danach die Zeiten.
form-access = Barrierefreiheit
form-access-hint = Stufen, Aufzug, Toiletten, Induktionsschleife.
form-venue-button = Saal speichern
form-done-venue = Der Saal ist gespeichert.
form-seller = Ihr Kontakt und Ihre Bedingungen
form-email = E-Mail für Fragen
form-phone = Telefon
form-returns = Können Karten zurückgegeben werden?
form-returns-hint = Ein Satz, der über dem Bestellknopf steht. Bleibt das Feld leer, steht dort, dass es keine Rückgabe gibt.
form-termsUrl = Link zu Ihren AGB
form-imprintUrl = Link zum Impressum
form-privacyUrl = Link zur Datenschutzerklärung
form-accessibilityUrl = Link zur Erklärung zur Barrierefreiheit
form-seller-button = Kontakt speichern
form-done-seller = Ihr Kontakt ist gespeichert.

## Was nicht stimmt

form-error-needed = Bitte füllen Sie dieses Feld aus.
form-error-text = Der Text ist zu lang oder enthält ein Zeichen, das sich nicht anzeigen lässt.
form-error-number = Bitte geben Sie eine ganze Zahl in üblicher Größe ein.
form-error-email = Bitte geben Sie eine Adresse wie karten@example.org ein.
form-error-phone = Bitte geben Sie eine Telefonnummer in Ziffern ein.
form-error-link = Bitte geben Sie die ganze Adresse ein, mit https:// am Anfang.
form-error-time = Bitte geben Sie Datum und Uhrzeit eindeutig an. Vielleicht wird in dieser Nacht die Uhr umgestellt.
form-error-passed = Bitte wählen Sie einen Termin in der Zukunft, nach dem Verkaufsstart.
form-error-taken = Im Saal beginnt weniger als eine Stunde davor oder danach eine andere Vorstellung. Wählen Sie eine andere Zeit, oder setzen Sie unten das Häkchen.
form-error-price = Bitte geben Sie einen Preis wie 45 oder 45,50 ein.
form-error-no-picture = Das ist kein JPEG-, PNG- oder WebP-Bild, oder die Datei ist beschädigt.
form-error-large = Das Bild ist größer als 5 MB oder 25 Megapixel.
form-error-small = Das Bild ist zu klein. Jede Seite braucht mindestens 100 Pixel.
form-error-quota = Für weitere Bilder ist kein Platz. Bitte entfernen Sie zuerst die von früheren Veranstaltungen.
form-error-same = Das ist der bisherige Beginn. Bitte geben Sie den neuen ein.
