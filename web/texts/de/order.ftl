## Eine Bestellung

order = Bestellung
order-paid-title = Ihre Karten
order-no-codes-head = Sie haben in dieser Bestellung keine Karten mehr
order-paid-head = Wir sehen uns am { $day }
order-can = Was Sie tun können
order-show = Zeigen Sie am Einlass diese Codes, auf dem Handy oder auf Papier. Wir schicken keine E-Mail: Bitte bewahren Sie den Link unten auf.
order-what = Was Sie bezahlt haben
print = Drucken
pass-name = Name
pass-when = Wann
pass-place = Eine Karte
pass-code = Einlasscode für { $seat }
pass-count = Karte { $index } von { $count }
pass-used = Benutzt
pass-void = Nicht mehr gültig
passes-soon = Ihre Bestellung ist bezahlt. Die Codes für den Einlass stehen gleich hier.
order-canceled-title = Bestellung storniert
order-canceled-head = Diese Bestellung ist storniert
order-canceled-lead = Die Plätze sind wieder freigegeben. Falls etwas abgebucht wurde, erstatten wir es automatisch.
order-expired-title = Nicht rechtzeitig bezahlt
order-expired-head = Ihre Plätze wurden freigegeben
order-expired-lead = Die Bestellung wurde nicht rechtzeitig bezahlt. Es wurde nichts abgebucht.
order-expired-late = Die Bestellung wurde nicht rechtzeitig bezahlt.
order-again = Neu wählen
order-refunded-title = Erstattet
order-refunded-head = Wir haben { $amount } erstattet
order-refunded-lead = Es kann einige Tage dauern, bis das Geld auf Ihrem Konto ist.
order-refunding-head = Sie bekommen { $amount } zurück
order-refunding-lead = Sie müssen nichts tun.
order-back-done = Wir haben { $amount } erstattet. Es kann einige Tage dauern, bis das Geld auf Ihrem Konto ist.
order-back-soon = Sie bekommen { $amount } zurück. Sie müssen nichts tun.

## Alle Bestellungen

tickets-places = Ihre Plätze in der Warteschlange
tickets-bought = Ihre Bestellungen
tickets-none = Noch keine Karten
tickets-none-why = Hier stehen Karten, die Sie auf diesem Gerät kaufen oder öffnen.
tickets-missing = Fehlen Karten?
tickets-missing-why = Wenn Sie auf einem anderen Gerät gekauft haben, senden wir Ihnen die Links per E-Mail. Sie brauchen nur die E-Mail-Adresse Ihrer Bestellung.
tickets-find-guest = Ohne Konto gekauft?
tickets-sign-in = Sie haben ein Konto? Anmelden
order-waits = Noch nicht bezahlt
tickets-count = { $count ->
    [one] { $count } Karte
   *[other] { $count } Karten
}
tickets-returned = Erstattung: { $amount }
tickets-code = Sie haben einen Kartencode?
tickets-code-hint = Er hat fünf Gruppen mit je vier Zeichen und ist nicht die Bestellnummer. Die Kasse kann ihn Ihnen vorlesen.
tickets-code-button = Karten öffnen
tickets-code-wrong = Mit diesem Code lassen sich keine Karten öffnen. Bitte prüfen Sie ihn Zeichen für Zeichen.
tickets-code-replaced = Dieser Link wurde ersetzt. Den neuen bekommen Sie von der Person, die gekauft hat, oder an der Kasse.

## Karten auf jedem Gerät

order-void = Die Karten der Bestellung { $number } gelten nicht mehr.
pass-wheelchair = Rollstuhlplatz
pass-companion = Begleitplatz
gift-on = Als Geschenk anzeigen, ohne Name und Preis
gift-off = Name und Preis wieder anzeigen
link-head = Auf dem Handy öffnen
link-head-other = Auf einem anderen Gerät öffnen
link-how = Scannen Sie diesen Code mit der Kamera, oder schicken Sie sich den Link. Er öffnet Ihre Karten in jedem Browser.
link-picture = QR-Code mit dem Link zu Ihren Karten
link-share = Link senden oder kopieren
link-copied = Link kopiert
link-code = Oder geben Sie { $code } unter „Meine Karten“ ein.
link-secret = Wer den Link hat, kann Ihre Karten benutzen und verwalten.
link-lost = Ist der Link in falsche Hände geraten?
link-lost-what = Der alte Link funktioniert dann nicht mehr, auch nicht auf Ihrem Handy. Die Einlasscodes bleiben gleich: Falls jemand sie kopiert haben könnte, sagen Sie bitte der Kasse Bescheid.
link-renew = Link ersetzen
link-renewed = Das ist Ihr neuer Link. Der alte funktioniert nicht mehr.
offline-kept = Auf diesem Gerät gespeichert: Diese Seite öffnet sich auch ohne Empfang.
offline-head = Das ist die Kopie auf Ihrem Gerät.
offline-text = Wir können gerade nicht prüfen, ob sich etwas geändert hat.
