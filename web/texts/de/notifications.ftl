## Buyer texts for sites that send email

pay-email-mailed = An diese E-Mail-Adresse senden wir Ihre Karten.
order-show-door = Zeigen Sie Ihre Karten am Einlass auf dem Handy oder ausgedruckt.
order-mailed = Wir haben Ihre Karten an { $email } gesendet.
order-transfer-mailed = Nach Zahlungseingang senden wir Ihnen Ihre Karten per E-Mail. Ihre Bestellnummer lautet { $number }.
order-pdf = PDF herunterladen
order-calendar = In den Kalender
contact-offer = Sie möchten nicht zusehen?
contact-by-mail = E-Mail, wenn Sie dran sind
contact-by-sms = SMS, wenn Sie dran sind
contact-by-both = E-Mail oder SMS, wenn Sie dran sind
contact-head = Nachricht, wenn Sie dran sind
contact-why = Wir senden Ihnen einen Link, der Ihren Platz auf jedem Gerät öffnet. Wir nutzen Ihre Angaben für nichts anderes und löschen sie einen Tag nach der Vorstellung.
contact-phone = Handynummer
contact-phone-hint = Mit Ländervorwahl, etwa +49. Nummern im Ausland erreichen wir möglicherweise nicht.
contact-button = Benachrichtigen Sie mich
contact-change = Änderung speichern
contact-remove = Nicht benachrichtigen
contact-saved = Wir schreiben an { $ways }, wenn Sie dran sind.
contact-abroad = SMS erreichen Nummern im Ausland vielleicht nicht.
contact-saved-next = Ihr Platz bleibt erhalten, wenn Sie die Seite schließen. Nachrichten können sich verspäten: Lassen Sie die Warteschlange zur Sicherheit offen.
contact-removed = Wir schreiben Ihnen nicht. Ihr Platz bleibt erhalten.
contact-back = Zurück zur Warteschlange
form-error-mobile = Geben Sie die Nummer mit Ländervorwahl ein, etwa +49 171 3920012.
form-error-own-email = Geben Sie eine Adresse wie name@example.com ein.

## Organisers: email

notifications-mail = E-Mail
notifications-webhooks = Webhooks
mails-head = E-Mails an Ihre Gäste
mails-lead = Diese E-Mails werden automatisch gesendet, in der Sprache der Bestellung. Betreff und Einleitung können Sie ändern.
mails-which = E-Mail
mails-words = Text
mails-own = Eigener: { $languages }
mails-usual = Standard
mails-messages = Um allen mit Karten zu schreiben, öffnen Sie eine Vorstellung und wählen Sie „Nachrichten“.
mails-look = Ihr Erscheinungsbild
mails-colour-button = Branding bearbeiten
mails-sender = Die E-Mails tragen Ihren Namen. Antworten gehen an Ihre Adresse für Fragen, die Sie bei den Angaben zu einer Vorstellung eintragen.
mails-all = Alle E-Mails
mail-stalled = Zurzeit werden keine E-Mails gesendet.
mail-stalled-next = Karten und andere E-Mails gehen raus, sobald der Versand wieder läuft. Bitte informieren Sie diejenigen, die dieses System für Sie betreiben.
mail-unsent = Es werden noch keine E-Mails gesendet.
mail-unsent-next = Bitten Sie diejenigen, die dieses System für Sie betreiben, das einzurichten.
mail-kind-turn = Sie sind dran
mail-when-turn = Wenn jemand an der Reihe ist und eine Adresse hinterlassen hat
mail-kind-transfer = Bankverbindung
mail-when-transfer = Wenn jemand per Überweisung zahlen will
mail-kind-lapsed = Reservierung beendet
mail-when-lapsed = Wenn eine Überweisung nicht rechtzeitig ankommt
mail-kind-tickets = Karten
mail-when-tickets = Wenn eine Bestellung bezahlt ist
mail-kind-reminder = Erinnerung
mail-when-reminder = 24 Stunden vor der Vorstellung
mail-kind-moved = Vorstellung verlegt
mail-when-moved = Wenn Sie Tag oder Uhrzeit ändern
mail-kind-canceled = Vorstellung abgesagt
mail-when-canceled = Wenn Sie eine Vorstellung absagen
mail-kind-refund = Erstattung
mail-when-refund = Wenn Geld zurückgeht
mail-languages = Sprache der E-Mail
mail-in-en = Auf Englisch
mail-in-de = Auf Deutsch
mail-subject = Betreff
mail-text = Text
mail-placeholders = Das setzen wir für jeden Gast ein:
mail-is-name = Name
mail-is-order = Bestellnummer
mail-is-show = Titel
mail-is-date = Tag und Uhrzeit
mail-is-venue = Spielstätte
mail-is-house = Ihr Name
form-error-placeholder = Dieser Text enthält einen Platzhalter, den wir nicht ausfüllen können. Verwenden Sie nur die unten genannten, in einfachen geschweiften Klammern.
mail-save = Speichern
mail-preview = Vorschau
mail-reset = Standardtext verwenden
mail-preview-title = Vorschau der E-Mail
form-done-wording = Gespeichert. Ihre Gäste erhalten ab jetzt diesen Text.
form-done-reset = Ihre Gäste erhalten wieder den Standardtext.
mail-test = Test an sich selbst senden
form-to = Ihre E-Mail-Adresse
form-to-hint = Sie erhalten den gespeicherten Text mit Beispielkarten. Bis zu 30 Tests pro Stunde werden gesendet.
mail-test-button = Test senden
form-done-trial = Der Test ist unterwegs. Wenn er nach einer Minute nicht da ist, sehen Sie im Spam-Ordner nach.
org-part-messages = Nachrichten
messages-head = An alle mit Karten schreiben
messages-lead = { $count ->
    [one] Ihre Nachricht geht an die eine Bestellung mit Karten für diesen Termin.
   *[other] Ihre Nachricht geht an alle { $count } Bestellungen mit Karten für diesen Termin.
}
messages-no-adverts = Schreiben Sie nur, was sie wissen müssen, und keine Werbung. Wer die Nachrichten abbestellt hat, erhält sie nicht.
messages-next = Weiter
messages-sure = { $count ->
    [one] An { $count } Bestellung senden?
   *[other] An { $count } Bestellungen senden?
}
messages-sure-next = Sie können die Nachricht nicht zurückholen.
messages-send = Jetzt senden
messages-edit = Ändern
messages-sent = Bereits gesendet
messages-none-left = Zu diesem Termin sind keine Nachrichten mehr möglich: Es waren schon 20.
form-done-message = Ihre Nachricht ist unterwegs.
form-move-mailed = Wir senden allen mit Karten den neuen Termin per E-Mail.
form-sure-mailed = Wir schreiben allen Gästen per E-Mail, mit Ihrem Grund. Wenn Sie die Adressen brauchen, laden Sie vorher die Gästeliste herunter: Danach ist sie leer.
bulk-refund-mailed = Alle Gäste erhalten die Absage per E-Mail.
office-resend = Karten noch einmal senden
office-resent = Die Karten sind unterwegs an { $email }.
office-bounced = Unsere E-Mail an { $email } ist nicht angekommen.
office-bounced-next = Prüfen Sie die Adresse mit dem Gast, ändern Sie sie unten und senden Sie die Karten noch einmal. Der Mailserver meldet:
office-note-bounced = E-Mail an { $before } nicht angekommen
office-note-resent = Karten erneut an { $before } gesendet

## Organisers: webhooks

webhook-lead = Ein Webhook meldet einem anderen System, etwa Ihrem Shop oder Ihrer Buchhaltung, sofort, wenn etwas verkauft oder erstattet wird. Die Adresse erhalten Sie von denen, die dieses System betreuen.
webhook-docs = Einzelheiten zum Programmieren
webhook-unsent = Es werden noch keine Webhooks gesendet.
webhook-none = Sie haben noch keine Endpunkte.
webhook-add = Endpunkt hinzufügen
webhook-add-button = Endpunkt hinzufügen
webhook-full = Mehr Endpunkte sind nicht möglich. Entfernen Sie einen, um einen anderen hinzuzufügen.
form-url = Adresse
form-url-hint = Sie beginnt mit https:// und ist öffentlich erreichbar.
form-error-url = Geben Sie eine öffentlich erreichbare Adresse ein, die mit https:// beginnt und kein Passwort enthält.
webhook-events = Was gemeldet wird
form-error-events = Kreuzen Sie mindestens eines an.
webhook-type-all = Alles
webhook-type-orders = Bestellungen
webhook-type-payments = Zahlungen und Erstattungen
webhook-type-showtimes = Verlegungen und Absagen
webhook-type-inventory = Plätze
webhook-type-queue = Die Warteschlange
webhook-type-waitlist = Die Warteliste
webhook-type-passes = Einlass, Weitergabe und Rückgabe von Karten
webhook-single = Einzelne Ereignisse
webhook-on = An
webhook-off = Aus
webhook-all = Alle Endpunkte
webhook-secret = Geheimnis
webhook-secret-now = Kopieren Sie das Geheimnis jetzt: Es wird nur einmal gezeigt. Ihr System prüft damit, dass ein Webhook von uns kommt.
webhook-off-byHand = Sie haben diesen Endpunkt abgeschaltet.
webhook-off-gone = Wir haben diesen Endpunkt abgeschaltet, weil er mit 410 geantwortet hat.
webhook-off-failing = Wir haben diesen Endpunkt abgeschaltet, weil er dauerhaft nicht funktioniert hat.
webhook-off-next = Was geschieht, solange er aus ist, erfährt er nicht.
webhook-switch-on = Einschalten
webhook-switch-off = Abschalten
webhook-waiting = { $count ->
    [one] { $count } Ereignis wartet auf diesen Endpunkt.
   *[other] { $count } Ereignisse warten auf diesen Endpunkt.
}
webhook-next = Nächster Versuch: { $when }.
webhook-drop = Wartendes verwerfen
webhook-log = Letzte Zustellungen
webhook-log-empty = Bisher wurde nichts gesendet.
webhook-test = Test senden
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
webhook-renew = Neues Geheimnis erzeugen
webhook-renew-how = 24 Stunden lang tragen Webhooks beide Signaturen. So kann Ihr System ohne Lücke umstellen.
webhook-leaked = Das alte ist bekannt geworden: sofort nicht mehr verwenden
webhook-former = Das alte Geheimnis signiert noch bis { $when }.
webhook-remove = Endpunkt entfernen
webhook-remove-lost = Er erhält nichts mehr, auch nicht, was noch wartet. Das lässt sich nicht rückgängig machen.
form-done-removed = Der Endpunkt ist entfernt.
webhook-done-saved = Gespeichert.
webhook-done-tested = Der Test wurde zugestellt.
webhook-done-failed = Der Test ist fehlgeschlagen. Den Grund nennt die Liste unten.
webhook-done-pending = Der Test hat noch kein Ergebnis. Laden Sie die Seite gleich noch einmal.
webhook-done-sending = Wir senden jetzt. Laden Sie die Seite gleich noch einmal, um das Ergebnis zu sehen.
webhook-done-dropped = Was gewartet hat, ist verworfen.

## Operators

deliveries = Zustellungen
deliveries-head = { $count ->
    [one] { $count } Zustellung ist geparkt
   *[other] { $count } Zustellungen sind geparkt
}
deliveries-head-well = Alles wird zugestellt
deliveries-head-late = Zustellungen verspäten sich
deliveries-head-none = Es lief noch kein Relay
deliveries-start = E-Mails, Webhooks und Ereignisse für Broker sendet
deliveries-late = Ereignisse warten auf { $sinks }. Entweder bedient sie kein Relay, oder der Empfänger ist langsam.
deliveries-silent = { $count ->
    [one] Eine Gruppe hat nicht geantwortet und fehlt in diesen Zahlen.
   *[other] { $count } Gruppen haben nicht geantwortet und fehlen in diesen Zahlen.
}
deliveries-sink = Senke
deliveries-delay = Verzögerung
deliveries-dead-lettered = Geparkt
deliveries-given-up = Aufgegeben
deliveries-do = Aktionen
deliveries-why = Grund
deliveries-dead-letters = Unzustellbares
deliveries-dead-letters-hint = Jede Zeile ist eine fehlgeschlagene Zustellung mit denen, die dahinter warten. Je Senke werden bis zu 50 Zeilen gezeigt.
deliveries-retry = Jetzt versuchen
deliveries-retry-all = Alle jetzt versuchen
deliveries-drop = Verwerfen
deliveries-drop-all = Alle verwerfen
deliveries-skip = Nur die erste verwerfen
deliveries-drop-lost = Was verworfen ist, wird nie gesendet.
deliveries-drop-sure = { $count } endgültig verwerfen
deliveries-remove = Senke entfernen
deliveries-remove-lost = Nur wenn kein Relay sie mehr bedienen soll. Was auf sie wartet, wird nie gesendet.
deliveries-done-retried = Sie werden jetzt versucht. Laden Sie die Seite gleich noch einmal.
deliveries-done-dropped = Verworfen: { $count }.
deliveries-done-removed = Die Senke ist entfernt.

## The mailbox of the demo

mailbox = Postfach
mailbox-lead = Diese Demo versendet keine E-Mails. Sie bewahrt die letzten 500 hier auf, an wen auch immer sie gehen.
mailbox-again = Nach neuer Post sehen
mailbox-instead = In dieser Demo landen E-Mails in einem Postfach im Browser.
mailbox-open = Postfach öffnen
mailbox-from-to = Von { $from } an { $to }
mailbox-text = Als reiner Text
mailbox-empty = Noch keine Post.
mailbox-buy = Karte kaufen
