## Der Spielplan

home-head = Spielplan
home-q = Titel, Künstler oder Ort
home-filters = Ort, Datum, Sparte
home-city = Ort
home-any-city = Alle Orte
home-category = Sparte
home-any-category = Alle Sparten
home-from = Von
home-to = Bis
home-search = Suchen
home-more = { $count ->
    [one] und { $count } weiterer Termin
   *[other] und { $count } weitere Termine
}
home-no-date = Termine folgen
home-next = Mehr anzeigen
home-nothing = Nichts gefunden
home-nothing-filters = Versuchen Sie es mit weniger Wörtern, einem anderen Tag oder einem anderen Ort.
home-all = Alles anzeigen
home-nothing-yet = Noch ist nichts im Verkauf. Bitte schauen Sie später wieder vorbei.

## Ein Stück

event-choose = Wählen Sie einen Termin
event-no-dates = Es gibt noch keine Termine.
event-when = Wann
event-tickets = Zu den Karten
event-where = Wo
event-category = Sparte
sale-soon = Der Verkauf hat noch nicht begonnen.
sale-soon-at = Der Verkauf beginnt am { $day } um { $clock }.
sale-open = Im Verkauf
sale-paused = Im Verkauf. Die Warteschlange pausiert gerade.
sale-sold_out = Ausverkauft
sale-closed = Der Verkauf ist beendet.
sale-canceled = Abgesagt
event-tickets-row = Karten
event-sold-out = Zurückgegebene Karten kommen hier wieder in den Verkauf. Es lohnt sich, später noch einmal nachzusehen.
event-others = Zum Spielplan
fact-length = Dauer
fact-interval = Pause
fact-interval-of = { $count ->
    [0] Keine
    [one] { $count } Minute
   *[other] { $count } Minuten
}
fact-doors = Einlass
fact-doors-before = { $count ->
    [one] { $count } Minute vorher
   *[other] { $count } Minuten vorher
}
fact-age = Alter
fact-age-from = { $count ->
    [0] Für jedes Alter
    [one] Ab { $count } Jahr
   *[other] Ab { $count } Jahren
}
directions-map = Auf dem Stadtplan ansehen
directions-access = Barrierefreiheit
seller-ask = Fragen?
seller-is = Die Karten verkauft { $name }.
seller-terms = AGB
seller-imprint = Impressum
seller-privacy = Datenschutz
seller-accessibility = Barrierefreiheit

## Ein Termin, der abgesagt oder verlegt ist

canceled-head = Die Vorstellung am { $day } fällt aus
canceled-money = Wenn Sie Karten gekauft haben, bekommen Sie Ihr Geld zurück. Sie müssen nichts tun.
change-reason = Grund: { $reason }
moved-head = Diese Vorstellung ist verlegt auf { $when }
moved-from = Geplant war { $when }. Die Karten gelten für den neuen Termin. Wenn Sie Karten haben und nicht kommen können, bitten Sie den Veranstalter um Erstattung.
moved-short = Verlegt vom { $when }.
moved-just-now = Diese Vorstellung wurde gerade auf { $when } verlegt.
moved-just-now-next = Es wurde nichts abgebucht. Wenn Ihnen der neue Termin passt, bestellen Sie bitte noch einmal.

## Sparten

kind-none = Keine Angabe
kind-concert = Konzert
kind-theatre = Schauspiel
kind-musical = Musical
kind-opera = Oper
kind-dance = Tanz
kind-comedy = Comedy und Kabarett
kind-family = Kinder und Familie
kind-festival = Festival
kind-sport = Sport
kind-talk = Vortrag und Lesung
kind-film = Film
kind-exhibition = Ausstellung
