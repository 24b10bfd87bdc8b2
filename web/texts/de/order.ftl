## Eine Bestellung

order = Bestellung
order-paid-title = Ihre Karten
order-paid-head = Bis { $day }
order-can = Was Sie tun können
order-show = Ihre Karten stehen auf dieser Seite und unter „Meine Karten“ auf diesem Gerät. Bewahren Sie den Link zu dieser Seite auf: Wir schicken keine E-Mail. Zeigen Sie am Einlass diese Seite, oder bringen Sie sie auf Papier mit.
order-what = Was Sie bezahlt haben
print = Drucken
pass-name = Name
pass-when = Wann
pass-place = Ein Platz
pass-code = Einlasscode für { $seat }
pass-count = Code { $index } von { $count }
pass-used = Benutzt
pass-void = Nicht mehr gültig
passes-soon = Ihre Bestellung ist bezahlt. Die Codes für den Einlass stehen gleich hier.
order-canceled-title = Bestellung storniert
order-canceled-head = Diese Bestellung ist storniert
order-canceled-lead = Ihre Plätze sind wieder frei. Falls etwas abgebucht wurde, bekommen Sie es von selbst zurück.
order-expired-title = Nicht rechtzeitig bezahlt
order-expired-head = Ihre Plätze sind wieder frei
order-expired-lead = Die Bestellung wurde nicht rechtzeitig bezahlt. Es wurde nichts abgebucht.
order-expired-late = Die Bestellung wurde nicht rechtzeitig bezahlt.
order-again = Neu wählen
order-refunded-title = Geld zurück
order-refunded-head = { $amount } sind zurück bei Ihnen
order-refunded-lead = Ihre Bank braucht vielleicht ein paar Tage, bis sie es zeigt.
order-refunding-head = Sie bekommen { $amount } zurück
order-refunding-lead = Sie brauchen nichts zu tun.
order-back-done = { $amount } sind zurück bei Ihnen. Ihre Bank braucht vielleicht ein paar Tage, bis sie es zeigt.
order-back-soon = Sie bekommen { $amount } zurück. Sie brauchen nichts zu tun.

## Alle Bestellungen

tickets-places = Wo Sie anstehen
tickets-bought = Was Sie gekauft haben
tickets-none = Noch keine Karten
tickets-none-why = Was Sie auf diesem Gerät kaufen, steht hier. Karten, die Sie auf einem anderen Gerät gekauft haben, stehen dort unter „Meine Karten“.
order-waits = Noch nicht bezahlt
order-money-back = Geld zurück
