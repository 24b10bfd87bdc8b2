## Der Spielplan

home-head = Veranstaltungen
home-q = Titel, Künstler oder Ort suchen
home-filters = Filter
home-apply = Filter anwenden
home-city = Ort
home-any-city = Alle Orte
home-category = Kategorie
home-any-category = Alle Kategorien
home-from = Von
home-to = Bis
home-search = Suchen
home-more = { $count ->
    [one] und { $count } weiterer Termin
   *[other] und { $count } weitere Termine
}
home-no-date = Termine folgen
home-next = Mehr Veranstaltungen anzeigen
home-nothing = Keine Veranstaltungen gefunden
home-nothing-filters = Versuchen Sie es mit einem anderen Suchbegriff, Datum oder Ort.
home-all = Filter zurücksetzen
home-nothing-yet = Noch ist nichts im Verkauf. Bitte schauen Sie später wieder vorbei.

## Ein Stück

event-choose = Termin wählen
event-no-dates = Die Termine werden noch bekannt gegeben.
event-when = Tickets
event-about = Über die Veranstaltung
event-tickets = Tickets kaufen
event-where = Veranstaltungsort
event-category = Kategorie
sale-soon = Bald im Verkauf
sale-soon-at = Der Verkauf beginnt am { $day } um { $clock }.
sale-open = Im Verkauf
sale-paused = Warteschlange pausiert
sale-sold_out = Ausverkauft
sale-closed = Verkauf beendet
event-left = { $count ->
    [one] Nur noch { $count } Ticket
   *[other] Nur noch { $count } Tickets
}
sale-canceled = Abgesagt
event-tickets-row = Tickets
event-sold-out = Möglicherweise werden noch Tickets frei. Schauen Sie später wieder vorbei.
event-others = Weitere Veranstaltungen ansehen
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
directions-map = Stadtplan öffnen
directions-access = Barrierefreiheit
seller-ask = Fragen?
seller-is = Wenden Sie sich an den Veranstalter, { $name }.
seller-terms = AGB
seller-imprint = Impressum
seller-privacy = Datenschutz
seller-accessibility = Barrierefreiheit

## Ein Termin, der abgesagt oder verlegt ist

canceled-head = Die Veranstaltung am { $day } wurde abgesagt
canceled-money = Gekaufte Tickets werden erstattet. Sie müssen nichts weiter tun.
change-reason = Grund: { $reason }
moved-head = Diese Veranstaltung wurde auf { $when } verschoben
moved-from = Ursprünglicher Termin: { $when }. Die Tickets bleiben gültig. Wenn Sie nicht kommen können, wenden Sie sich für eine Erstattung an den Veranstalter.
moved-short = Ursprünglicher Termin: { $when }.
moved-just-now = Diese Veranstaltung wurde gerade auf { $when } verschoben.
moved-just-now-next = Es wurde nichts abgebucht. Wenn Ihnen der neue Termin passt, bestellen Sie bitte noch einmal.

## Sparten

kind-none = Keine Kategorie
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
