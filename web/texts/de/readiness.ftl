# Die Prüfung, ob ein Verkauf bereit ist.

ready-review = Prüfen Sie diese Punkte vor dem Verkauf
ready-published = Sie steht jetzt im Shop. Klären Sie die folgenden Punkte vor dem Verkaufsstart.
ready-failed = Wir konnten nicht prüfen, ob dieser Verkauf bereit ist. Laden Sie die Seite neu.
ready-elsewhere = { $count ->
    [one] Bei einem Termin:
   *[other] Bei { $count } Terminen:
}
ready-on = Das betrifft:
ready-also-on = Das betrifft auch:
ready-unchecked = { $count ->
    [one] Wir konnten bei einem weiteren Termin nicht prüfen, ob er bereit ist. Laden Sie die Seite neu.
   *[other] Wir konnten bei { $count } weiteren Terminen nicht prüfen, ob sie bereit sind. Laden Sie die Seite neu.
}
ready-unchecked-short = Nicht geprüft
ready-beacon-value = Veröffentlichter Wert
ready-beacon-wrong = Das ist nicht der Wert, der für diese Ziehung angekündigt wurde. Kopieren Sie ihn vollständig.
ready-beacon-draw = Jetzt ziehen
ready-no_payment_method = Niemand kann bezahlen: Es gibt keine Zahlungsart.
ready-no_payment_method-short = Keine Zahlungsart
ready-no_payment_method-next = Bitten Sie den Betreiber, einen Zahlungsanbieter anzubinden, oder hinterlegen Sie Ihr Bankkonto und bieten Sie Überweisungen an.
ready-no_payment_method-link = Bankkonto hinterlegen
ready-no_transfers-next = Bieten Sie Überweisungen mit einer Frist an, die zum Bezahlen reicht, oder bitten Sie den Betreiber, einen Zahlungsanbieter anzubinden.
ready-no_transfers-link = Überweisungen anbieten
ready-no_access_codes = Im Vorverkauf kann niemand kaufen: Es gibt keine Zugangscodes.
ready-no_access_codes-short = Keine Zugangscodes
ready-no_access_codes-next = Erstellen oder importieren Sie Codes, oder legen Sie einen gemeinsamen fest.
ready-no_access_codes-link = Codes hinzufügen
ready-no_general_sale = Auf den Vorverkauf folgt kein freier Verkauf.
ready-no_general_sale-short = Kein freier Verkauf
ready-no_general_sale-next = Solange Sie keinen planen, kann nur kaufen, wer einen Code hat.
ready-no_general_sale-link = Freien Verkauf planen
ready-beacon_unreachable = Die Ziehung braucht öffentlichen Zufall, den wir nicht erreichen.
ready-beacon_unreachable-short = Zufall nicht erreichbar
ready-beacon_unreachable-next = Bitten Sie den Betreiber, die drand-URL der Gateways zu prüfen. Sonst müssen Sie den Zufallswert von Hand eingeben.
ready-beacon_unreachable-link = Einstellungen der Ziehung
ready-draw_overdue = Die Ziehung wartet auf ihren öffentlichen Zufallswert.
ready-draw_overdue-short = Ziehung überfällig
ready-draw_overdue-next = Bis dahin kann niemand kaufen. Kopieren Sie den ganzen veröffentlichten Wert, und fügen Sie ihn hier ein.
ready-draw_overdue-link = Wert öffnen
ready-timetable_conflict = Manche Zeiten passen nicht zusammen.
ready-timetable_conflict-short = Zeiten passen nicht
ready-phase_time-next = Prüfen Sie den Beginn einer Verkaufsphase.
ready-type_time-next = Prüfen Sie das Ende einer Ticketart.
ready-promo_time-next = Prüfen Sie das Ende eines Aktionscodes.
ready-day_time-next = Prüfen Sie die Zeit eines Einlasstags.
ready-transfers_time-next = Prüfen Sie den letzten Tag für Überweisungen.
ready-returns_time-next = Prüfen Sie die Rückgabefrist.
ready-closing_time-next = Prüfen Sie das Verkaufsende.
ready-timetable_conflict-link = Zeit korrigieren
ready-no_email = Dieser Verkauf braucht E-Mails, aber es werden keine verschickt.
ready-no_email-short = Kein E-Mail-Versand
ready-no_email-next = Bestätigte Adressen, Verlosungen, Wartelisten und zurückgehaltene Codes hängen davon ab. Bitten Sie den Betreiber, den Versand einzurichten oder neu zu starten.
ready-late_codes = Die E-Mails mit den Einlasscodes kommen möglicherweise erst nach Einlassbeginn an.
ready-late_codes-short = Einlasscodes zu spät
ready-late_codes-next = Zeigen Sie die Codes mindestens { $hours } Stunden vor Beginn.
ready-late_codes-link = Bedingungen zum Weiterverkauf
ready-shared_shard = Dieser große Verkauf teilt sich seine Kapazität mit anderen.
ready-shared_shard-short = Geteilte Kapazität
ready-shared_shard-next = Sie könnten sich gegenseitig bremsen. Nutzen Sie eigene Kapazität, oder bitten Sie den Betreiber um einen weiteren Shard, wenn keiner frei ist.
ready-shared_shard-link = Kapazität
ready-opening_clash = Ein anderer großer Verkauf startet etwa zur selben Zeit auf demselben Server.
ready-opening_clash-short = Zwei große Verkaufsstarts
ready-opening_clash-next = Sie könnten sich gegenseitig bremsen. Starten Sie mindestens zwei Stunden früher oder später, oder bitten Sie den Betreiber um mehr Kapazität.
ready-opening_clash-link = Verkaufsstart ändern
ready-above_payment_limit = Die Warteschlange lässt mehr Kunden zu, als Ihr Zahlungsanbieter verarbeiten kann.
ready-above_payment_limit-short = Rate zu hoch für Zahlungen
ready-above_payment_limit-next = Sie lässt bis zu { $rate } Personen pro Minute zu, Ihr Anbieter nimmt aber für alle Ihre Veranstaltungen zusammen nur etwa { $max } Zahlungen pro Minute an.
ready-above_payment_limit-link = Einlassrate senken
ready-above_daily_email_limit = Diese Verlosung hat mehr Teilnehmer, als an einem Tag angeschrieben werden können.
ready-above_daily_email_limit-short = Zu viele Teilnehmer für E-Mails
ready-above_daily_email_limit-next = Sie hat { $rate } Teilnehmer, es können aber nur { $max } solcher E-Mails pro Tag verschickt werden. Mitteilungen kämen Tage später an. Einladungen und Tickets haben Vorrang. Bitten Sie den Betreiber, das Limit des Mailservers zu erhöhen.
ready-above_email_limit = Die Warteschlange lässt mehr Kunden zu, als der Mailserver bedienen kann.
ready-above_email_limit-short = Rate zu hoch für E-Mails
ready-above_email_limit-next = Sie lässt bis zu { $rate } Personen pro Minute zu, es können aber nur { $max } E-Mails pro Minute verschickt werden. Tickets kämen verspätet an.
ready-above_email_limit-link = Einlassrate senken
