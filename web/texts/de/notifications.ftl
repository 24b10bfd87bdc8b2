## Buyer texts for sites that send email

pay-email-mailed = An diese E-Mail-Adresse senden wir Ihre Tickets. Wir nutzen sie nur für diese Bestellung.
order-show-door = Zeigen Sie Ihre Tickets am Einlass, auf dem Handy oder ausgedruckt.
order-mailed = Wir haben Ihre Tickets an { $email } gesendet.
order-transfer-mailed = Nach Zahlungseingang senden wir Ihnen Ihre Tickets per E-Mail. Ihre Bestellnummer lautet { $number }.
order-pdf = PDF herunterladen
order-calendar = Zum Kalender hinzufügen
contact-offer = Sie müssen kurz weg?
contact-by-mail = Per E-Mail benachrichtigen
contact-by-sms = Per SMS benachrichtigen
contact-by-both = E-Mail oder SMS erhalten
contact-head = Benachrichtigung, wenn Sie dran sind
contact-why = Wir senden Ihnen einen Link, der auf jedem Gerät funktioniert. Ihre Angaben nutzen wir nur dafür und löschen sie einen Tag nach der Veranstaltung.
contact-phone = Handynummer
contact-phone-hint = Mit Ländervorwahl, etwa +49. Nummern im Ausland erreichen wir möglicherweise nicht.
contact-button = Benachrichtigung aktivieren
contact-change = Änderungen speichern
contact-remove = Benachrichtigung ausschalten
contact-saved = Wir benachrichtigen Sie unter { $ways }, wenn Sie dran sind.
contact-abroad = SMS erreichen Nummern im Ausland vielleicht nicht.
contact-saved-next = Ihre Position bleibt erhalten, wenn Sie die Seite schließen. Nachrichten können sich verspäten. Lassen Sie die Warteschlange deshalb möglichst geöffnet.
contact-removed = Wir benachrichtigen Sie nicht. Sie sind weiterhin in der Warteschlange.
contact-back = Zurück zur Warteschlange
form-error-mobile = Geben Sie die Nummer mit Ländervorwahl ein, etwa +49 171 3920012.
form-error-own-email = Geben Sie eine E-Mail-Adresse wie name@example.com ein.

## Organisers: email

notifications-mail = E-Mails
notifications-webhooks = Webhooks
mails-head = E-Mails
mails-lead = Diese E-Mails werden automatisch gesendet, in der Sprache der Bestellung. Betreff und Einleitung können Sie ändern.
mails-which = E-Mail
mails-words = Vorlage
mails-own = Angepasst: { $languages }
mails-usual = Standard
mails-messages = Um allen Besuchern zu schreiben, öffnen Sie einen Termin und wählen Sie „Nachrichten“.
mails-look = Absender und Branding
mails-colour-button = Branding bearbeiten
mails-sender = Die E-Mails werden im Namen Ihrer Organisation gesendet. Antworten gehen an die E-Mail für Kundenfragen unter „Organisation“.
mails-all = E-Mails
mail-stalled = E-Mails verzögern sich.
mail-stalled-next = Tickets und andere E-Mails werden gesendet, sobald der Versand wieder läuft. Bitte informieren Sie Ihren Systemadministrator.
mail-unsent = Der E-Mail-Versand ist noch nicht eingerichtet.
mail-unsent-next = Bitte wenden Sie sich an Ihren Systemadministrator.
mail-kind-turn = Sie sind dran
mail-when-turn = Wenn jemand an der Reihe ist und benachrichtigt werden möchte
mail-kind-transfer = Bankverbindung
mail-when-transfer = Wenn jemand per Überweisung zahlen will
mail-kind-lapsed = Bestellung abgelaufen
mail-when-lapsed = Wenn eine Überweisung nicht rechtzeitig ankommt
mail-kind-tickets = Bestellbestätigung
mail-when-tickets = Wenn eine Bestellung bezahlt ist
mail-kind-reminder = Erinnerung
mail-when-reminder = 24 Stunden vor dem Termin
mail-kind-moved = Termin verschoben
mail-when-moved = Wenn Sie Tag oder Uhrzeit ändern
mail-kind-canceled = Termin abgesagt
mail-when-canceled = Wenn Sie einen Termin absagen
mail-kind-refund = Erstattung
mail-when-refund = Wenn eine Bestellung erstattet wird
mail-languages = Sprache der E-Mail
mail-in-en = Englisch
mail-in-de = Deutsch
mail-subject = Betreff
mail-text = Nachricht
mail-placeholders = Platzhalter:
mail-is-name = Name des Kunden
mail-is-order = Bestellnummer
mail-is-show = Veranstaltung
mail-is-date = Datum und Uhrzeit
mail-is-venue = Veranstaltungsort
mail-is-house = Veranstalter
form-error-placeholder = Dieser Text enthält einen Platzhalter, den wir nicht ausfüllen können. Verwenden Sie nur die unten genannten, in einfachen geschweiften Klammern.
mail-save = Änderungen speichern
mail-preview = Vorschau
mail-reset = Auf Standard zurücksetzen
mail-preview-title = Vorschau der E-Mail
form-done-wording = Vorlage gespeichert.
form-done-reset = Wir haben die Standardvorlage wiederhergestellt.
mail-test = Test-E-Mail senden
form-to = Ihre E-Mail-Adresse
form-to-hint = Der Test nutzt die gespeicherte Vorlage und Beispieltickets. Bis zu 30 Tests pro Stunde sind möglich.
mail-test-button = Test senden
form-done-trial = Der Test ist unterwegs. Wenn er nach einer Minute nicht da ist, sehen Sie im Spam-Ordner nach.
org-part-messages = Nachrichten
messages-head = E-Mail an Besucher
messages-lead = { $count ->
    [0] Bisher hat niemand Tickets gekauft.
    [one] Wir senden die E-Mail an die Besucher aus { $count } Bestellung.
   *[other] Wir senden die E-Mail an die Besucher aus { $count } Bestellungen.
}
messages-no-adverts = Sie geht auch an Kunden mit offener Überweisung, aber nicht an abgemeldete Empfänger. Senden Sie nur Informationen zur Veranstaltung, keine Werbung.
messages-next = Nachricht prüfen
messages-sure = { $count ->
    [one] An die Besucher aus { $count } Bestellung senden?
   *[other] An die Besucher aus { $count } Bestellungen senden?
}
messages-sure-next = Kunden mit offener Überweisung erhalten die E-Mail ebenfalls. Das lässt sich nicht rückgängig machen.
messages-send = E-Mail senden
messages-edit = Bearbeiten
messages-sent = Gesendete Nachrichten
messages-recipients = { $count ->
    [one] { $count } Empfänger
   *[other] { $count } Empfänger
}
messages-none-left = Sie haben das Limit von 20 Nachrichten für diesen Termin erreicht.
form-done-message = Ihre Nachricht ist unterwegs.
form-move-mailed = Wir senden den neuen Termin sofort per E-Mail an alle Besucher, auch bei unbezahlten Bestellungen.
form-sure-mailed = Wir senden allen Kunden eine E-Mail mit Ihrem Grund. Wenn Sie die Besucherliste brauchen, laden Sie sie vorher herunter, denn danach ist sie leer.
bulk-refund-mailed = Alle Kunden mit E-Mail-Adresse werden über die Absage informiert.
office-resend = Tickets erneut senden
office-resent = Die Tickets sind unterwegs an { $email }.
office-resend-bank-details = Bankverbindung erneut senden
office-resent-bank-details = Die Bankverbindung ist unterwegs an { $email }.
office-note-resent-bank-details = Bankverbindung erneut an { $before } gesendet
office-bounced = Unsere E-Mail an { $email } war unzustellbar.
office-bounced-next = Prüfen Sie die E-Mail-Adresse mit dem Kunden, korrigieren Sie sie und senden Sie die Tickets erneut. Der Mailserver meldet:
office-note-bounced = E-Mail an { $before } unzustellbar
office-note-resent = Tickets erneut an { $before } gesendet

## Organisers: webhooks

webhook-lead = Webhooks informieren Ihre anderen Systeme, etwa Ihre Website oder Buchhaltung, über Bestellungen, Erstattungen und mehr.
webhook-docs = API-Referenz
webhook-unsent = Der Versand von Webhooks ist noch nicht eingerichtet.
webhook-none = Noch keine Endpunkte
webhook-add = Neuer Endpunkt
webhook-add-button = Endpunkt hinzufügen
webhook-full = Mehr Endpunkte sind nicht möglich. Entfernen Sie einen, um einen anderen hinzuzufügen.
form-url = Endpunkt-URL
form-url-hint = Muss öffentlich erreichbar sein und mit https:// beginnen.
form-error-url = Geben Sie eine öffentlich erreichbare URL ein, die mit https:// beginnt und kein Passwort enthält.
webhook-events = Ereignisse
form-error-events = Wählen Sie mindestens ein Ereignis.
webhook-type-all = Alle Ereignisse
webhook-type-orders = Bestellungen
webhook-type-payments = Zahlungen und Erstattungen
webhook-type-showtimes = Verschiebungen und Absagen
webhook-type-inventory = Plätze
webhook-type-queue = Warteschlange
webhook-type-waitlist = Warteliste
webhook-type-passes = Einlass, Weitergabe und Rückgabe von Tickets
webhook-single = Einzelne Ereignisse
webhook-on = Aktiv
webhook-off = Deaktiviert
webhook-all = Webhooks
webhook-secret = Signaturschlüssel
webhook-secret-now = Kopieren Sie den Signaturschlüssel jetzt. Er wird nur einmal angezeigt, und Ihr System prüft damit die Webhooks.
webhook-off-byHand = Sie haben diesen Endpunkt deaktiviert.
webhook-off-gone = Wir haben diesen Endpunkt deaktiviert, weil er mit HTTP 410 (Gone) geantwortet hat.
webhook-off-failing = Wir haben diesen Endpunkt deaktiviert, weil Zustellungen wiederholt fehlgeschlagen sind.
webhook-off-next = Ereignisse aus der Zeit der Deaktivierung werden nicht zugestellt.
webhook-switch-on = Endpunkt aktivieren
webhook-switch-off = Endpunkt deaktivieren
webhook-waiting = { $count ->
    [one] { $count } Ereignis wartet auf diesen Endpunkt.
   *[other] { $count } Ereignisse warten auf diesen Endpunkt.
}
webhook-next = Nächster Versuch: { $when }.
webhook-drop = Ausstehende Ereignisse verwerfen
webhook-log = Letzte Zustellungen
webhook-log-empty = Noch keine Zustellungen.
webhook-test = Testereignis senden
webhook-event = Ereignis
webhook-result = Ergebnis
webhook-arrived = Zugestellt
webhook-failed = Fehlgeschlagen
webhook-replay = Erneut senden
webhook-settings = Einstellungen
webhook-ordering = Reihenfolge der Zustellung
webhook-ordering-showtime = Alle Ereignisse eines Termins kommen einzeln und der Reihe nach an. Bei einem großen Verkauf können sie sich verspäten.
webhook-ordering-order = Die Ereignisse jeder Bestellung kommen der Reihe nach an, verschiedene Bestellungen parallel.
webhook-use-showtime = Einzeln zustellen
webhook-use-order = Bestellungen parallel zustellen
webhook-renew = Signaturschlüssel erneuern
webhook-renew-how = 24 Stunden lang tragen Webhooks beide Signaturen. So kann Ihr System ohne Lücke umstellen.
webhook-leaked = Alten Schlüssel sofort widerrufen
webhook-former = Der alte Schlüssel gilt noch bis { $when }.
webhook-remove = Endpunkt entfernen
webhook-remove-lost = Ausstehende Ereignisse werden nicht mehr zugestellt. Das lässt sich nicht rückgängig machen.
form-done-removed = Endpunkt entfernt.
webhook-done-saved = Änderungen gespeichert.
webhook-done-tested = Der Test wurde zugestellt.
webhook-done-failed = Der Test ist fehlgeschlagen. Den Grund nennt die Liste unten.
webhook-done-pending = Der Test läuft noch. Laden Sie die Seite gleich noch einmal.
webhook-done-sending = Wir senden jetzt. Laden Sie die Seite gleich noch einmal, um das Ergebnis zu sehen.
webhook-done-dropped = Ausstehende Ereignisse verworfen.

## Operators

deliveries = Zustellungen
deliveries-head = { $count ->
    [one] { $count } Zustellung ist fehlgeschlagen
   *[other] { $count } Zustellungen sind fehlgeschlagen
}
deliveries-head-well = Alles wird zugestellt
deliveries-head-late = Zustellungen verspäten sich
deliveries-head-none = Es lief noch kein Relay
deliveries-start = Den Versand von E-Mails, Webhooks und Broker-Ereignissen übernimmt
deliveries-late = Ereignisse warten auf { $sinks }. Entweder bedient sie kein Relay, oder der Empfänger ist langsam.
deliveries-silent = { $count ->
    [one] Eine Gruppe hat nicht geantwortet und fehlt in diesen Zahlen.
   *[other] { $count } Gruppen haben nicht geantwortet und fehlen in diesen Zahlen.
}
deliveries-sink = Ziel
deliveries-delay = Verzögerung
deliveries-dead-lettered = Unzustellbar
deliveries-given-up = Aufgegeben
deliveries-do = Aktionen
deliveries-why = Grund
deliveries-dead-letters = Fehlgeschlagene Zustellungen
deliveries-dead-letters-hint = Jede Zeile ist eine fehlgeschlagene Zustellung mit denen, die dahinter warten. Je Ziel werden bis zu 50 Zeilen gezeigt.
deliveries-retry = Jetzt wiederholen
deliveries-retry-all = Alle wiederholen
deliveries-drop = Verwerfen
deliveries-drop-all = Alle verwerfen
deliveries-skip = Nur die erste verwerfen
deliveries-drop-lost = Verworfene Zustellungen werden nie gesendet.
deliveries-drop-sure = { $count } endgültig verwerfen
deliveries-remove = Ziel entfernen
deliveries-remove-lost = Entfernen Sie ein Ziel nur, wenn kein Relay es mehr bedienen soll. Ausstehende Zustellungen werden nie gesendet.
deliveries-done-retried = Wir wiederholen die Zustellung. Laden Sie die Seite gleich noch einmal.
deliveries-done-dropped = Verworfen: { $count }.
deliveries-done-removed = Ziel entfernt.

## The mailbox of the demo

mailbox = Postfach
mailbox-lead = Diese Demo versendet keine echten E-Mails. Hier erscheinen die letzten 500 E-Mails an alle Empfänger.
mailbox-again = Aktualisieren
mailbox-instead = In dieser Demo landen E-Mails in einem Postfach im Browser.
mailbox-open = Postfach öffnen
mailbox-from-to = Von { $from } an { $to }
mailbox-text = Textversion anzeigen
mailbox-empty = Noch keine E-Mails.
mailbox-buy = Ticket kaufen
messages-essential = Dies ist ein wichtiger Hinweis
messages-essential-hint = Er erreicht auch Personen, die sich abgemeldet haben. Nutzen Sie das nur für Änderungen am Besuch, etwa einen anderen Eingang.
