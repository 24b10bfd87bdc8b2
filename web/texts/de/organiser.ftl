## Anmelden

sign-in = Anmelden
sign-in-head = Anmelden
sign-in-lead = Mit diesem Link melden Sie sich auf diesem Gerät an. Er gilt nur einmal.
sign-in-over = Dieser Link ist abgelaufen oder wurde schon benutzt
sign-in-how = Einen Anmeldelink erhalten Sie von Ihrem Systemadministrator. Dieser Befehl erstellt ihn:

## Navigation

org-menu = Verwaltung
org-menu-orders = Bestellungen
org-menu-money = Finanzen
org-menu-figures = Analysen
org-menu-settings = Einstellungen
org-all-dates = Alle kommenden Termine
org-switch-date = Termin wechseln:
org-part-orders = Bestellungen
org-part-attendees = Besucher
org-part-reports = Berichte
org-part-settings = Einstellungen
settings-organisation = Organisation
settings-branding = Branding
settings-venues = Veranstaltungsorte
settings-team = Team
settings-mail = E-Mails
settings-keys = API-Schlüssel
settings-webhooks = Webhooks
settings-log = Audit-Log
settings-privacy = Datenschutz

## Die Vorstellungen eines Veranstalters

org-showtimes = Veranstaltungen
org-as-buyer = Zum Shop
org-sign-out = Abmelden
org-which = Veranstaltungslisten
org-coming = Kommende
org-past = Vergangene
org-none = Keine kommenden Veranstaltungen
org-none-next = Legen Sie eine Veranstaltung an, um Tickets zu verkaufen.
org-none-past = Keine vergangenen Veranstaltungen
org-show = Veranstaltung
org-sale = Status
org-sold = Verkauft
org-of = Kapazität
org-silent = Die Verkaufszahlen sind vorübergehend nicht verfügbar.
org-soon = Noch nicht im Verkauf
org-opens = Verkauf ab { $when }
org-selling = Im Verkauf
org-selling-waiting = Im Verkauf, { $count ->
    [one] { $count } Person wartet
   *[other] { $count } Personen warten
}
org-paused = Pausiert
org-sold_out = Ausverkauft
org-closed = Verkauf beendet

## Eine Vorstellung im Verkauf

org-live = Dashboard
org-seats-sold = Verkaufte Tickets
org-seats-held = dazu { $count } gesperrt
org-seats-of = von { $seats } im Verkauf
org-reserved = Reserviert
org-reserved-hint = im Warenkorb oder noch unbezahlt
org-orders = { $count ->
    [one] { $count } Bestellung
   *[other] { $count } Bestellungen
}
org-waiting = In der Warteschlange
org-waiting-hint = warten auf ihren Aufruf
org-let-in = Zugelassen
org-let-in-max = in der letzten Minute (Limit { $max })
org-let-in-course = In der letzten Minute zugelassen: { $count }. Das Limit ist { $max }.
org-limit = Limit: { $max }
org-inside = Kunden im Shop
org-inside-max = von höchstens { $max }
org-full-at = Voraussichtlich ausverkauft
org-full-pace = beim aktuellen Tempo
org-full = { $seats } im Verkauf
org-course = { $sold } von { $seats } verkauft
org-live-map = Saalplan
org-area = { $taken } verkauft oder reserviert, { $free } frei, { $held } gesperrt
org-is-sold = Verkauft
org-is-held = Reserviert
org-is-free = Frei
org-is-blocked = Gesperrt
org-queue = Warteschlange
org-open = Verkauf jetzt starten
org-open-hint = Der Verkauf startet sofort, vor der geplanten Zeit. Sie können das rückgängig machen: Unbezahlte Plätze werden dann wieder frei, und wer sie hatte, ist beim Verkaufsstart zuerst dran.
org-open-final = Die Reihenfolge wird sofort ausgelost, und der Verkauf startet. Eine Auslosung lässt sich nicht rückgängig machen.
org-open-announced = Die Reihenfolge wird zur angekündigten Zeit ausgelost, damit niemand die Auslosung verpasst: { $when }.
org-open-move = Verkaufsstart ändern
org-wait = Vorzeitigen Start zurücknehmen
org-wait-until = Der Verkauf startet dann wie geplant: { $when }.
org-wait-hint = Wenn Sie den Start zurücknehmen, werden unbezahlte Plätze frei, und wer sie hatte, ist später zuerst dran. Alle anderen behalten ihren Platz in der Warteschlange.
org-wait-hint-sale = Wenn Sie den Start zurücknehmen, können Plätze im Warenkorb noch bezahlt werden.
org-open-again = Verkauf wieder starten
org-pause = Warteschlange pausieren
org-pause-sale = Verkauf pausieren
org-resume = Warteschlange fortsetzen
org-resume-sale = Verkauf fortsetzen
org-pause-hint = Während einer Pause verliert niemand seinen Platz, und Kunden im Shop können ihre Bestellung abschließen.
org-close = Verkauf beenden
org-close-soon = Der Verkauf startet dann nicht und wird im Shop als beendet angezeigt.
org-close-now = Verkaufsstart absagen
org-rate = Zulassungen pro Minute
org-rate-chart = Zulassungen pro Minute
org-inside-at-once = Maximale Kundenzahl im Shop
org-set-pace = Limits speichern
org-tell = Mitteilung an die Warteschlange
org-message = Nachricht an alle Wartenden
org-show-it = Mitteilung veröffentlichen
org-see-as-buyer = Im Shop ansehen
org-published = Ihre Veranstaltung wurde veröffentlicht.
org-published-next = Sie steht jetzt im Shop, und der Verkauf startet automatisch.
org-published-open = Sie steht jetzt im Shop, und der Verkauf läuft.
org-replaced = Dieser Eintrag wurde ersetzt.
org-replaced-next = Hier verkaufte Tickets bleiben gültig, und ihre Plätze werden nicht noch einmal verkauft.
org-replaced-see = Neuen Eintrag ansehen
org-replaced-for-good = Dieser Verkauf ist endgültig beendet.
org-did-pause = Die Warteschlange ist pausiert.
org-did-pause-sale = Der Verkauf ist pausiert.
org-did-resume = Die Warteschlange läuft wieder.
org-did-resume-sale = Der Verkauf läuft wieder.
org-did-open = Der Verkauf läuft.
org-did-close = Der Verkauf ist beendet.
org-did-wait = Der Verkauf startet wie geplant.
org-did-pace = Limits gespeichert: { $rate } pro Minute, { $inside } gleichzeitig.
org-did-message = Die Mitteilung wurde aktualisiert.
org-undo = Rückgängig

## Spätere Änderungen eines Verkaufs

terms-done = Änderungen gespeichert.
terms-all = { $count ->
    [one] Danach Vorschau für den anderen kommenden Termin zeigen
   *[other] Danach Vorschau für die { $count } anderen kommenden Termine zeigen
}
terms-fixed = Das lässt sich nicht mehr ändern.
terms-opens-hint = Ohne Angabe starten Sie den Verkauf manuell. Verschieben Sie den Start, öffnet auch die Warteschlange entsprechend früher oder später.
terms-each-hint = Änderungen gelten nicht für Plätze, die schon im Warenkorb liegen.
terms-choose = Zeit für die Platzwahl (Minuten)
terms-returns-deadline = Frist für Rückgaben
terms-start = Datum und Uhrzeit
terms-save = Änderungen speichern
terms-rush = Verkaufsstart mit hoher Nachfrage
terms-rush-off = Wenn Sie 10.000 Personen oder mehr erwarten, kann dieser Termin eigene Serverkapazität erhalten. Andere Veranstaltungen bremsen ihn dann nicht.
terms-rush-on = Dieser Termin hat eigene Kapazität bis { $when }.
terms-rush-others = { $count ->
    [one] Er teilt sie mit einem anderen Termin.
   *[other] Er teilt sie mit { $count } anderen Terminen.
}
terms-rush-moves = Seine Seite erhält dafür eine neue URL. Die alte URL und Ihre Zugangscodes gelten weiter.
terms-rush-live = Das ist nicht mehr möglich, weil bereits Kunden im Shop oder in der Warteschlange waren.
terms-rush-not-selling = Das geht nicht, solange der Verkauf pausiert oder beendet ist.
terms-rush-former-sales = Dieser Verkauf hat einen anderen mit Tickets ersetzt und muss bei ihm bleiben, damit Ticketlimits und Codes weiter zählen.
terms-rush-other-plan = Das geht nicht, weil sich der Saalplan seit der Veröffentlichung geändert hat.
terms-rush-none-left = Zurzeit ist keine eigene Kapazität frei. Ihr Systemadministrator kann weitere hinzufügen.
terms-rush-begin = Eigene Kapazität nutzen
terms-rush-stop = Eigene Kapazität freigeben
terms-rush-moved = Dieser Termin hat jetzt eigene Kapazität.
terms-rush-moved-next = Seine Seite hat eine neue URL. Die alte URL und Ihre Zugangscodes gelten weiter.
terms-rush-page = Im Shop ansehen
terms-addresses = Limit pro E-Mail-Adresse
terms-addresses-off = Das Limit gilt pro Konto und Browser. Wer mehrere Browser nutzt, kann mit derselben E-Mail-Adresse mehr kaufen.
terms-addresses-on = Das Limit gilt auch für alle Bestellungen mit derselben E-Mail-Adresse zusammen.
terms-addresses-count = Limit aktivieren
terms-addresses-ignore = Limit deaktivieren
jobs-head = Einige Änderungen werden noch übernommen
jobs-next = Sie werden automatisch abgeschlossen. Wenn eine nicht vorankommt, informieren Sie bitte Ihre Systemadministration.
jobs-since = seit { $when }
jobs-progress = { $done } von { $total } Terminen erledigt
job-publish = Veröffentlichung
job-reschedule = Neuer Termin
job-cancel = Absage
job-relocate = Vorbereitung auf hohe Nachfrage
job-tax = Steuereinstellungen
job-statement = Kontoauszug (nach einem Abbruch bitte erneut importieren)
job-erase = Löschung personenbezogener Daten (wartet, bis offene Zahlungen und Erstattungen erledigt sind)
job-other = Andere Änderung
