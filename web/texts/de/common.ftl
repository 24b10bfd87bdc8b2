### Texte sind HTML. Was eingesetzt wird, ist maskiert.

## Jede Seite

product-name = Vestibule
skip = Zum Inhalt
my-tickets = Meine Tickets
tickets-by = Ticketverkauf: { $organisation }
aside = Gut zu wissen
comma = ,{" "}
try-now = Jetzt versuchen
try-again = Erneut versuchen
all = Alle
total = Gesamt
price = Preis
price-group = Preiskategorie
left = Frei
price-from = ab { $price }
price-range = { $low } bis { $high }
people = { $count ->
    [one] { $count } Person
   *[other] { $count } Personen
}
seats = { $count ->
    [0] Keine Plätze
    [one] { $count } Platz
   *[other] { $count } Plätze
}
seats-left = { $count ->
    [0] Es sind keine Plätze mehr frei.
    [one] Noch { $count } Platz ist frei.
   *[other] Noch { $count } Plätze sind frei.
}
only-accessible = Es gibt nur noch Rollstuhl- und Begleitplätze.
section-numbered = Block{"\u00A0"}{ $section }
seat-name = { KIND($section) ->
    [number] { section-numbered }
   *[name] { $section }
}, Reihe{"\u00A0"}{ $row }, Platz{"\u00A0"}{ $seat }
places = { $quantity ->
    [one] { $quantity } Ticket, { $area }
   *[other] { $quantity } Tickets, { $area }
}
choose-seats = Plätze wählen
other-showtimes = Weitere Termine
other-showtimes-see = Weitere Termine ansehen
pager = Seiten
pager-range = { $first }–{ $last } von { $total }
pager-previous = Zurück
pager-next = Weiter
pager-date = Zum Datum springen
pager-go = Anzeigen
pager-beyond-end = Die Liste endet vor diesem Datum. Dies sind ihre letzten Termine.
home-see = Veranstaltungen ansehen

## Zeiten

date = { $weekday }, { $day }. { $month } { $year }, { $clock }
day = { $weekday }, { $day }. { $month }
clock = { $time } Uhr
clock-utc = { $time } Uhr UTC
weekday-1 = Montag
weekday-2 = Dienstag
weekday-3 = Mittwoch
weekday-4 = Donnerstag
weekday-5 = Freitag
weekday-6 = Samstag
weekday-7 = Sonntag
weekday-short-1 = Mo
weekday-short-2 = Di
weekday-short-3 = Mi
weekday-short-4 = Do
weekday-short-5 = Fr
weekday-short-6 = Sa
weekday-short-7 = So
month-1 = Januar
month-2 = Februar
month-3 = März
month-4 = April
month-5 = Mai
month-6 = Juni
month-7 = Juli
month-8 = August
month-9 = September
month-10 = Oktober
month-11 = November
month-12 = Dezember
list-and = {" "}und{" "}
span-seconds = { $count ->
    [one] { $count } Sekunde
   *[other] { $count } Sekunden
}
span-minutes = { $count ->
    [one] { $count } Minute
   *[other] { $count } Minuten
}
span-hours = { $count ->
    [one] { $count } Stunde
   *[other] { $count } Stunden
}
say-left-120 = Noch 2 Minuten
say-left-60 = Noch 1 Minute
say-left-30 = Noch 30 Sekunden

## Wie ein Formular ausging

notice-canceled = Wir haben die Bestellung storniert.
notice-not_open = Zurzeit sind keine Tickets im Verkauf.
notice-not_open-next = Es wurde nichts geändert.
notice-order_over = Diese Bestellung lässt sich nicht mehr ändern.
notice-order_over-next = Sie ist bereits bezahlt, storniert oder abgelaufen. Den Status sehen Sie unten.
notice-busy = Gerade ist der Andrang sehr groß.
notice-busy-next = Bitte versuchen Sie es gleich noch einmal.
notice-unknown = Das hat länger gedauert als erwartet.
notice-unknown-next = Sie können es bedenkenlos noch einmal versuchen.
notice-as_of = Stand: { $when }.
notice-as_of-next = Wir stellen die Verbindung wieder her. Ihre Position bleibt erhalten, und diese Seite aktualisiert sich automatisch.
notice-incomplete = Wir konnten nicht alle Ihre Tickets laden.
notice-incomplete-next = Sie bleiben gültig. Bitte versuchen Sie es in einigen Minuten noch einmal.
notice-other = Das hat nicht geklappt.
notice-other-next = Es wurde nichts geändert. Bitte versuchen Sie es noch einmal.
notice-short_of_memory = Wir können das gerade nicht speichern.
notice-short_of_memory-next = Das System ist ausgelastet; laufende Verkäufe sind nicht betroffen. Bitte versuchen Sie es später noch einmal.

edit-conflict = Jemand anderes hat hier inzwischen etwas geändert
edit-conflict-next = Ihre Eingaben sind noch da, und nichts wurde überschrieben. Wenn Sie erneut speichern, gelten stattdessen Ihre Eingaben.
edit-conflict-saved = Gespeichert ist jetzt:
edit-conflict-on = ein
edit-conflict-off = aus
