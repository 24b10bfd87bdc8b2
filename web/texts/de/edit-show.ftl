## Verlegen, Preise ändern, absagen

org-part-change = Preise und Termin
form-move = Termin verschieben
form-move-lead = Bevor sich etwas ändert, sehen Sie, wer betroffen ist.
form-move-text = Die Tickets bleiben gültig und zeigen den neuen Termin. Kann jemand nicht kommen, müssen Sie die Tickets erstatten.
form-starts = Neuer Termin ({ $zone })
form-why = Grund (optional)
form-why-hint = Ihre Kunden sehen diesen Text.
form-alongside = Beide Termine finden statt
form-move-button = Änderung prüfen
confirm-move-head = Diesen Termin verschieben?
confirm-old-date = Bisheriger Termin
confirm-new-date = Neuer Termin
confirm-move-orders = { $count ->
    [0] Bisher hat niemand Tickets gekauft.
    [one] Das betrifft { $count } bezahlte Bestellung.
   *[other] Das betrifft { $count } bezahlte Bestellungen.
}
confirm-move-unmailed = Der E-Mail-Versand ist nicht eingerichtet. Bitte informieren Sie Ihre Kunden selbst.
confirm-move-transfers = Zahlungsfristen für Überweisungen werden an den neuen Termin angepasst.
confirm-move-button = Termin verschieben
form-done-move = Wir haben den Termin verschoben. Die Tickets zeigen jetzt das neue Datum.
form-prices = Preise
form-prices-text = Neue Preise gelten sofort. Bestehende Warenkörbe, Bestellungen und deren Erstattungen bleiben unverändert.
confirm-prices-head = Diese Preise ändern?
confirm-prices-lead = Mindestens ein Preis ändert sich um mehr als 25 %. Bitte prüfen Sie die Beträge.
confirm-old-price = Bisheriger Preis
confirm-new-price = Neuer Preis
confirm-prices-button = Preise ändern
form-price = { $name } ({ $currency })
form-prices-button = Preise speichern
form-done-prices = Wir haben die Preise geändert.
form-cancel = Termin absagen
form-cancel-text = { $count ->
    [0] Der Verkauf endet. Bisher hat niemand Tickets gekauft.
    [one] Der Verkauf endet, und { $count } Bestellung wird erstattet: { $amount }.
   *[other] Der Verkauf endet, und { $count } Bestellungen werden erstattet: insgesamt { $amount }.
}
form-cancel-final = Das lässt sich nicht rückgängig machen.
form-reason = Grund der Absage
form-reason-hint = Er steht auf den Tickets und auf der Seite der Veranstaltung.
form-cancel-button = Absage prüfen
form-sure = Termin am { $when } absagen?
form-sure-tell = Der E-Mail-Versand ist nicht eingerichtet. Bitte informieren Sie Ihre Kunden selbst. Laden Sie vorher die Besucherliste herunter, denn danach ist sie leer.
form-sure-guests = Besucherliste öffnen
form-sure-yes = Absagen und alles erstatten
form-sure-no = Termin beibehalten
org-part-refunds = Erstattungen
bulk-refund-head = Dieser Termin ist abgesagt
bulk-refund-all = { $count ->
    [0] Es gab nichts zu erstatten
    [one] Die einzige Bestellung ist erstattet
   *[other] Alle { $count } Bestellungen sind erstattet
}
bulk-refund-some = Erstattete Bestellungen: { $done } von { $count }
bulk-refund-returned = Erstattet
bulk-refund-outstanding = Ausstehend
bulk-refund-under-way = Offene Erstattungen
bulk-refund-failed = Fehlgeschlagen
bulk-refund-by-hand = Ihr Zahlungsanbieter kann keine Erstattungen senden. Bitte erstatten Sie diese Bestellungen manuell.
bulk-refund-again = Online-Erstattungen laufen weiter, wenn Sie diese Seite schließen. Nächste Aktualisierung in { $time }.
bulk-refund-stop = Nicht mehr aktualisieren
bulk-refund-told = Kunden sehen die Absage, wenn sie ihre Tickets öffnen. Es wird keine E-Mail verschickt.
bulk-refund-orders = Bestellungen ansehen
bulk-refund-failures = { $count ->
    [one] { $count } Erstattung ist fehlgeschlagen
   *[other] { $count } Erstattungen sind fehlgeschlagen
}
bulk-refund-failures-text = Der Zahlungsanbieter hat diese Erstattungen abgelehnt. Wir versuchen es mindestens einmal am Tag erneut. Schlägt eine dauerhaft fehl, wenden Sie sich an den Kunden.

## Was das Publikum liest

org-part-about = Veranstaltungsdetails
form-look = Im Shop ansehen
form-show = Diese Angaben gelten für alle Termine.
form-title = Titel
form-category = Kategorie
form-performers = Mitwirkende
form-performers-hint = Ein Name pro Zeile.
form-description = Beschreibung
form-picture = Bild
form-picture-hint = JPEG, PNG oder WebP, bis 5 MB, am besten im Querformat. Verwenden Sie nur Bilder, an denen Sie die Rechte haben.
form-picture-remove = Bild entfernen
form-pictureText = Alternativtext
form-pictureText-hint = Beschreibt das Bild für Menschen, die einen Screenreader nutzen.
form-intervalMinutes = Pause
form-intervalMinutes-hint = In Minuten. Ohne Pause geben Sie 0 ein.
form-doorsMinutes = Einlass
form-doorsMinutes-hint = Minuten vor Beginn.
form-ageMin = Mindestalter
form-ageMin-hint = Ohne Altersbeschränkung geben Sie 0 ein.
form-show-button = Veranstaltung speichern
form-done-show = Veranstaltung gespeichert.
form-elsewhere = Weitere Einstellungen:
form-venue = Angaben zum Veranstaltungsort
form-name = Name
form-address = Adresse
form-city = Stadt
form-timeZone = Zeitzone
form-timeZone-hint = Wenn Sie die Zeitzone korrigieren, behalten Termine und Fristen ihre Ortszeit.
form-access = Barrierefreiheit
form-access-hint = Zum Beispiel stufenloser Zugang, Aufzug, Toiletten oder Induktionsschleife.
form-behindStage = Bereich hinter der Bühne
form-behindStage-hint = Zum Beispiel Chorplätze. Im Saalplan liegt dieser Bereich den anderen gegenüber, sofern der Plan die Bühne nicht selbst einzeichnet.
form-behindStage-none = Keiner
form-venue-button = Veranstaltungsort speichern
form-done-venue = Veranstaltungsort gespeichert.
venues-add = Veranstaltungsort anlegen
venues-none = Noch keine Veranstaltungsorte
venues-none-next = Legen Sie einen Ort mit Saalplan an und nutzen Sie ihn für beliebig viele Veranstaltungen.
form-seller = Kontakt und Bedingungen
settings-seller-lead = Diese Angaben erscheinen im Shop und in E-Mails.
form-email = E-Mail für Kundenfragen
form-phone = Telefon
form-returns = Rückgabebedingungen
form-returns-hint = Ein Satz, der an der Kasse erscheint. Ohne Angabe steht dort, dass keine Rückgabe möglich ist.
form-termsUrl = Link zu den AGB
form-imprintUrl = Link zum Impressum
form-privacyUrl = Link zur Datenschutzerklärung
form-accessibilityUrl = Link zur Erklärung zur Barrierefreiheit
form-seller-button = Angaben speichern
form-done-seller = Angaben gespeichert.
settings-payments = Zahlungen
settings-payments-lead = Bankverbindung und Zahlungsanbieter finden Sie unter Finanzen.
settings-payments-link = Bankverbindung bearbeiten

## Was nicht stimmt

form-error-needed = Bitte füllen Sie dieses Feld aus.
length-limit = Höchstens { $max } Zeichen
form-error-too-long = Dieser Text hat { $count } Zeichen. Bitte kürzen Sie ihn auf { $max }.
list-line = Zeile { $line }:
list-cell = Zeile { $line }, Spalte { $column }:
list-empty = (leer)
list-lines-head = Zeilen der Liste
list-lines-count = Anzahl
list-lines-numbers = Zeilennummern
list-lines-read = Gelesen
list-lines-title = Übersprungen: über der Kopfzeile
list-lines-header = Kopfzeile
list-lines-sectionheading = Name eines Bereichs
list-lines-remark = Übersprungen: Text ohne Plätze
list-lines-totals = Übersprungen: Summen
list-lines-duplicate = Übersprungen: wiederholt einen Code
list-lines-hidden = Übersprungen: ausgeblendet oder herausgefiltert
list-lines-continuation = Teil einer Zelle der Zeile darüber
list-lines-blank = Leer
list-lines-refused = Mit Fehlern
list-lines-total = Alle Zeilen
list-error-stray-quote = Ein Anführungszeichen wird in dieser Zeile nicht geschlossen, sodass die folgenden Zeilen Teil einer Zelle würden. Bitte entfernen Sie es oder schließen Sie es in derselben Zeile.
list-error-extra-cell = Diese Zeile hat mehr Zellen als die Kopfzeile. Setzen Sie Text, der ein Komma oder Semikolon enthält, in Anführungszeichen.
list-error-amount = Wir erwarten einen Betrag wie 1234,50.
list-error-currency = Wir erwarten einen Währungscode wie EUR.
list-error-no-seats = Diese Plätze stehen nicht im Saalplan.
list-error-no-section = Diesen Bereich gibt es im Saalplan nicht.
list-error-no-row = Diese Reihe gibt es in dem Bereich nicht.
list-error-ambiguous-seats = Damit können verschiedene Plätze gemeint sein. Setzen Sie nach dem Bereich und nach der Reihe ein Komma.
list-error-seat-columns = Wir erwarten drei Spalten: Bereich, Reihe und Plätze. Hat Ihre Tabelle weitere, fügen Sie auch ihre Kopfzeile ein.
list-error-seat-lines = Sie können bis zu 2.000 Zeilen auf einmal eingeben. Bitte geben Sie den Rest getrennt ein oder fassen Sie Plätze zusammen.
list-error-seat-title = Bitte entfernen Sie die Zeilen über der Kopfzeile.
list-error-seat-exists = Diesen Platz gibt es in der Reihe schon.
list-error-seat-count = Sie können bis zu 100 Plätze auf einmal hinzufügen.
list-error-repeated-seats = Dieselben Plätze sind zu oft aufgeführt.
list-error-seat-numbers = Wir erwarten Platznummern im gewählten Bereich und in der gewählten Reihe, etwa „13, 14“, „1-12“ oder „1-9 ungerade“.
list-error-code-length = Ein Code braucht 8 bis 100 Buchstaben oder Ziffern.
list-error-code-text = Diese Zeile ist kein einzelner Code. Entfernen Sie Titel, Namen und Nummerierungen. Hat Ihre Liste eine Kopfzeile, überschreiben Sie die Spalte der Codes mit „Code“.
list-error-code-shortened = Die Tabellenkalkulation hat diese Zahl gekürzt. Formatieren Sie die Spalte als Text und tragen Sie die Codes erneut ein.
list-error-code-columns = Wir erkennen nicht, in welcher Spalte die Codes stehen. Ergänzen Sie eine Kopfzeile, in der nur diese Spalte „Code“ heißt.
list-error-code-shape = Das sieht anders aus als die übrigen Codes. Entfernen Sie es oder importieren Sie es getrennt, falls es ein Code ist.
list-error-code-above-header = Das sieht wie ein Code aus, steht aber über der Kopfzeile. Verschieben Sie die Kopfzeile an den Anfang.
list-error-code-count = Sie können bis zu 10.000 Codes auf einmal importieren. Bitte importieren Sie den Rest ab dieser Zeile getrennt.
form-error-text = Der Text ist zu lang oder enthält ein Zeichen, das sich nicht anzeigen lässt.
form-error-number = Bitte geben Sie eine ganze Zahl im erlaubten Bereich ein.
form-error-email = Bitte geben Sie eine E-Mail-Adresse wie karten@example.org ein.
form-error-phone = Bitte geben Sie eine Telefonnummer in Ziffern ein.
form-error-link = Bitte geben Sie die vollständige URL ein, beginnend mit https://
form-error-time = Bitte geben Sie Datum und Uhrzeit ein. Die Stunde der Zeitumstellung ist nicht möglich.
form-error-passed = Bitte wählen Sie einen Termin in der Zukunft, nach dem Verkaufsstart.
form-error-taken = An diesem Ort beginnt innerhalb einer Stunde ein anderer Termin. Wählen Sie eine andere Zeit oder die Option unten.
form-error-price = Bitte geben Sie einen Preis wie 45 oder 45,50 ein.
form-error-no-picture = Das ist kein JPEG-, PNG- oder WebP-Bild, oder die Datei ist beschädigt.
form-error-large = Das Bild ist größer als 5 MB oder 25 Megapixel.
form-error-small = Das Bild ist zu klein. Jede Seite braucht mindestens 100 Pixel.
form-error-quota = Ihr Bildspeicher ist voll. Bitte entfernen Sie zuerst die Bilder früherer Veranstaltungen.
form-error-same = Das ist der bisherige Termin. Bitte geben Sie einen anderen ein.
confirm-move-reset = Alle erneut einlassen
confirm-move-reset-help = Bereits gescannte Tickets gelten wieder, und die Einlasszahlen beginnen bei null. Wählen Sie dies nicht, wenn Ihre Gäste im Haus warten.
