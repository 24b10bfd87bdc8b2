# Review, exclusion and support, for organisers.

## Review

review-tab = Prüfung
review-lead = Finden Sie Warteplätze und Bestellungen, die zusammengehören, und schließen Sie Schwarzhändler aus. Niemand wird automatisch ausgeschlossen: Sie entscheiden.
review-is-off = Die Prüfung ist ausgeschaltet
review-stores = Ist die Prüfung eingeschaltet, speichern wir Netzwerk, E-Mail-Domain und Zahlungskarte der Kaufenden in codierter Form, ebenso ein Label, falls Ihr CDN der Anfrage eines gibt. IP-Adressen und Kartennummern sehen Sie nie. Die Kaufenden erfahren das, bevor sie sich anstellen.
review-retention = Netzwerke, E-Mail-Domains und Labels werden 90 Tage nach Beginn ihrer Runde gelöscht, Karten und die Personen eines Ausschlusses 28 Tage nach dem letzten Termin.
review-from-now = Warteplätze und Bestellungen aus der Zeit vor dem Einschalten bilden keine Gruppen.
review-switch-on = Prüfung einschalten
review-stored = Datenspeicherung und Ausschalten der Prüfung
review-switch-off = Prüfung ausschalten
review-switch-off-next = Wenn Sie die Prüfung ausschalten, wird nichts mehr erfasst, und die Karten ausgeschlossener Personen werden nicht mehr erkannt. Im Übrigen bleiben Ausschlüsse bestehen, und die gespeicherten Daten werden zu denselben Zeiten gelöscht.
form-done-review-on = Die Prüfung ist eingeschaltet.
form-done-review-off = Die Prüfung ist ausgeschaltet.
review-groups = Größte Gruppen
review-by = Gruppieren nach
review-by-network = Netzwerk
review-by-mailDomain = E-Mail-Domain
review-by-card = Karte
review-by-label = Label
review-within = Nur innerhalb von
review-everybody = Alle anzeigen
review-places = Warteplätze
review-orders = Bestellungen
review-tickets = Tickets
review-cards = Karten
review-actions = Aktionen
review-members = Mitglieder
review-narrow = Eingrenzen
review-strangers-network = Eine große Gruppe beweist für sich nichts. Fremde teilen sich das Netz eines Mobilfunkanbieters, einer Hochschule, eines Büros oder eines VPN-Dienstes.
review-strangers-mailDomain = Eine große Gruppe beweist für sich nichts. Fremde haben denselben E-Mail-Anbieter, Arbeitgeber oder dieselbe Hochschule.
review-strangers-card = Eine große Gruppe beweist für sich nichts. Eine Person kann für Verwandte oder Freunde mit eigenen Warteplätzen bezahlen.
review-strangers-label = Eine große Gruppe beweist für sich nichts. Ihr CDN gibt vielen Fremden dasselbe Label, und es kann sich irren.
review-no-groups = Es gibt keine Gruppe ab zwei Mitgliedern.
review-needs-network = Falls diese Liste immer leer ist, bitten Sie Ihre Systemadministration, die vertrauenswürdigen Proxys des Gateways einzutragen. Ohne sie sind Netzwerke unbekannt.
review-needs-mailDomain = Eine E-Mail-Domain hat nur, wer mit einer bestätigten E-Mail-Adresse angemeldet ist. Das können Sie unter „Presale und Zugang“ verlangen.
review-needs-card = Karten sind nur bei bezahlten Bestellungen bekannt, und nur, wenn der Zahlungsanbieter sie kenntlich macht, wie Stripe und Mollie.
review-needs-label = Labels sind nur bekannt, wenn Ihre Systemadministration den Header eingetragen hat, in dem Ihr CDN sie sendet, etwa seine Bot-Bewertung.
review-counted = Gezählt am { $when }, ohne ausgeschlossene Personen. Beendete Warteplätze zählen mit.
review-of-total = von { $total }
review-totals = Die Gesamtzahlen enthalten auch Personen außerhalb der aufgeführten Gruppen, aber nur, wenn dieses Merkmal bei ihnen bekannt ist.
review-counting = Wir zählen noch. Bei Millionen von Warteplätzen kann das eine Minute dauern.
review-count-again = Erneut nachsehen
review-members-head = Mitglieder der Gruppe
review-members-none = Diese Gruppe hat keine weiteren Mitglieder, die nicht ausgeschlossen sind.
plan-look-for-touts = Nach Schwarzhändlern suchen
plan-look-for-touts-hint = Wir speichern Netzwerk, E-Mail-Domain und Zahlungskarte der Kaufenden in codierter Form, damit Sie Gruppen erkennen und Schwarzhändler ausschließen können. Die Kaufenden erfahren das, bevor sie sich anstellen, und die Daten werden nach dem Verkauf gelöscht. { $count ->
    [one] Termine, die Sie später hinzufügen, teilen sich die Warteschlange dieses Termins.
   *[other] Diese Termine teilen sich dann eine Warteschlange.
}
plan-look-for-touts-access = Wer kaufen darf, bleibt gleich. Jede Phase, die das ändert, wird zu einer Runde mit eigener Auslosung. Geben Sie nach dem Veröffentlichen den gemeinsamen Zugangscode und die Nachricht an die Warteschlange erneut ein.
plan-joined-review-on = Im bereits veröffentlichten Verkauf ist die Prüfung auf Schwarzhändler eingeschaltet. Sie gilt auch für die Termine, die Sie hinzufügen.
plan-joined-review-off = Im bereits veröffentlichten Verkauf ist die Prüfung auf Schwarzhändler ausgeschaltet. Sie können sie dort unter „Prüfung“ einschalten.

## Exclusions

exclude-group = Ausschließen…
exclude-list = Eine Liste ausschließen
form-people = Auszuschließende Personen
form-people-hint = Fügen Sie bis zu 10.000 Referenzen, Bestellnummern oder E-Mail-Adressen ein, eine pro Zeile. Sie sehen zuerst eine Vorschau.
form-error-exclude-people = Geben Sie 1 bis 10.000 Referenzen, Bestellnummern oder E-Mail-Adressen ein, die zu höchstens 10.000 Personen gehören.
form-error-exclude-entries = Bitte korrigieren oder entfernen Sie die Einträge, die unter diesem Feld stehen. Jeder muss eine Referenz aus diesem Verkauf, eine Bestellnummer oder eine E-Mail-Adresse sein.
form-error-exclude-group = Diese Gruppe lässt sich nicht auf einmal ausschließen, weil sie mehr als 250.000 Personen hat. Grenzen Sie sie zuerst ein.
exclude-preview = Vorschau
exclude-preview-head = Vorschau des Ausschlusses
exclude-places = Betroffene Warteplätze
exclude-tickets = Zu erstattende Tickets
exclude-in-orders = { $count ->
    [one] in einer Bestellung
   *[other] in { $count } Bestellungen
}
exclude-amount = Zu erstattender Betrag
exclude-not-yet = Bisher wurde niemand ausgeschlossen.
exclude-nobody = Es gibt niemanden auszuschließen.
exclude-already = { $count ->
    [one] Eine Person ist bereits ausgeschlossen und zählt nicht mit.
   *[other] { $count } Personen sind bereits ausgeschlossen und zählen nicht mit.
}
exclude-unmatched = { $count ->
    [one] Ein Eintrag passt zu niemandem in diesem Verkauf und wird übersprungen
   *[other] { $count } Einträge passen zu niemandem in diesem Verkauf und werden übersprungen
}
exclude-matched = Personen auf der Liste
exclude-matched-check = Prüfen Sie, ob Sie diese Personen meinen. Eine vertippte Bestellnummer kann jemand anderem gehören.
exclude-matched-some = Sie sehen nur { $shown } von { $total } Personen. Um alle zu prüfen, rufen Sie die Vorschau für Teile der Liste auf.
exclude-change-list = Liste ändern
exclude-effects = Was passiert
exclude-effect-places = Die Warteplätze, Warenkörbe und Wartelisteneinträge dieser Personen enden sofort. Mit demselben Konto oder Zugangscode und derselben E-Mail-Adresse können sie nicht zurückkehren. Solange die Prüfung eingeschaltet ist, werden auch ihre Karten abgelehnt.
exclude-effect-unpaid = { $count ->
    [one] Eine unbezahlte Bestellung wird storniert.
   *[other] { $count } unbezahlte Bestellungen werden storniert.
}
exclude-effect-told = Die Personen sehen Ihren Grund und Ihren Kontakt auf der Verkaufsseite und erhalten eine E-Mail, wenn wir ihre Adresse haben.
exclude-effect-refunds = Nach der Frist werden ihre Tickets erstattet und gehen an die Nächsten in der ausgelosten Reihenfolge. Ihr Zahlungsanbieter behält möglicherweise seine Gebühren.
exclude-effect-transferred = { $count ->
    [one] Ein Ticket wurde weitergegeben. Wer es erhalten hat, verliert es und wird benachrichtigt.
   *[other] { $count } Tickets wurden weitergegeben. Wer sie erhalten hat, verliert sie und wird benachrichtigt.
}
exclude-effect-used = { $count ->
    [one] Ein Ticket wurde benutzt und wird nicht erstattet.
   *[other] { $count } Tickets wurden benutzt und werden nicht erstattet.
}
exclude-effect-undo = Sie können das für eine Person oder für alle rückgängig machen. Die Warteplätze gelten dann wieder, aber erstattete Tickets bleiben erstattet.
exclude-cutoff = Wer nach dieser Vorschau zur Gruppe hinzukommt, wird nicht ausgeschlossen.
exclude-check-members = Mitglieder prüfen
exclude-decide = Ihre Entscheidung
form-exclude-reason = Grund
form-exclude-reason-hint = Das lesen die Ausgeschlossenen. Nennen Sie die Verkaufsbedingung, gegen die sie verstoßen haben.
form-exclude-contact = Kontakt für Einsprüche
form-exclude-contact-hint = Eine E-Mail-Adresse, Telefonnummer oder Webseite, unter der man Sie erreicht.
form-exclude-delay = Stunden bis zu den Erstattungen
form-exclude-delay-hint = Von 0 bis 168. Wen Sie bis dahin wieder zulassen, der behält seine Tickets. Andere Fans bekommen die Plätze erst danach. Wählen Sie also eine kurze Frist, wenn sie gerade warten.
form-error-exclude-delay = Geben Sie 0 bis 168 Stunden ein.
form-error-exclude-outdated = Die Vorschau war veraltet, deshalb wurde niemand ausgeschlossen. Bitte prüfen Sie diese neue.
form-error-exclude-limit = Dieser Verkauf hat sein Limit von 1.000 Ausschlüssen erreicht, deshalb wurde niemand ausgeschlossen.
exclude-now = { $count ->
    [one] Eine Person ausschließen
   *[other] { $count } Personen ausschließen
}
exclude-needs-money = Ein Ausschluss erstattet Tickets. Deshalb kann ihn nur bestätigen, wer Erstattungen veranlassen darf.
exclude-all = Ausschlüsse
exclude-one = Ausschluss
exclude-number = Ausschluss { $number }
exclude-by-list = Liste
exclude-count-people = Personen
exclude-count-places = Beendete Warteplätze
exclude-count-refunded_tickets = Erstattete Tickets
exclude-count-readmitted = Wieder zugelassen
exclude-stage-barring = Warteplätze werden beendet
exclude-stage-barring-next = Wir beenden die Warteplätze dieser Personen. Erstattet wird erst, wenn alle beendet sind.
exclude-stage-waiting = Frist läuft
exclude-stage-waiting-next = Alle Warteplätze sind beendet. Die Tickets werden ab { $when } erstattet. Wen Sie vorher wieder zulassen, der behält seine.
exclude-stage-refunding = Wird erstattet
exclude-stage-refunding-next = Wir erstatten die Tickets. Die Plätze gehen an die Nächsten in der ausgelosten Reihenfolge.
exclude-stage-finished = Abgeschlossen
exclude-stage-finished-next = Alle unbenutzten Tickets sind zurückgenommen, und diese Personen bleiben ausgeschlossen. Erstattungen, die Sie selbst zahlen müssen, stehen unter „Finanzen“.
exclude-stage-undoing = Wird aufgehoben
exclude-stage-undoing-next = Die Erstattungen sind gestoppt, und wir lassen alle wieder zu.
exclude-stage-undone = Aufgehoben
exclude-stage-undone-next = Alle sind wieder zugelassen.
exclude-update = Das läuft weiter, wenn Sie die Seite schließen. Nächste Aktualisierung in { $time }.
exclude-erased = Der Verkauf ist vorbei, deshalb wurden die Personen, der Grund und der Kontakt gelöscht.
exclude-selected-by = Ausgewählt nach
exclude-no-values = Ein Ausschluss bewahrt Netzwerk, E-Mail-Domain, Karte und Label seiner Gruppe nicht auf, damit diese Daten fristgerecht gelöscht werden.
exclude-decided = Entschieden
exclude-refunds-from = Erstattungen ab
exclude-undo = Für alle rückgängig machen
exclude-undo-next = Es werden keine weiteren Tickets erstattet. Alle werden benachrichtigt und erhalten ihren Warteplatz zurück. Ist die Warteschlange schon weiter, kommen sie erneut an die Reihe. Bereits erstattete Tickets bleiben erstattet.
exclude-undo-now = Alle wieder zulassen
exclude-readmit = Wieder zulassen
exclude-readmitted = Wieder zugelassen
exclude-again = Jetzt in Ausschluss { $number }

## Support

support-tab = Support
support-lead = Sehen Sie nach, was aus einem Warteplatz geworden ist, und lassen Sie jemanden erneut an die Reihe kommen. Die Referenz steht auf der Seite der Warteschlange und in den E-Mails.
support-q = Referenz, Bestellnummer oder E-Mail-Adresse
form-error-support-q = Das ist keine Referenz aus diesem Verkauf, keine Bestellnummer und keine E-Mail-Adresse. Bitte prüfen Sie die Eingabe auf Tippfehler.
support-nobody = Dazu passt niemand in diesem Verkauf
support-nobody-next = Gäste ohne E-Mail-Adresse finden Sie nur über ihre Referenz. Sie sieht aus wie B-8F3K2-7Q.
support-from-order = Warteplätze dieser Person ansehen
office-buyer-excluded = Diese Person wurde am { $when } vom Verkauf ausgeschlossen.
office-buyer-excluded-refund = Die unbenutzten Tickets dieser Bestellung werden ab { $when } erstattet, falls die Person nicht vorher wieder zugelassen wird.
support-person = Person
support-status = Status
support-no-email = Keine E-Mail-Adresse
support-no-orders = Keine Bestellungen
support-no-places = Diese Person hatte keinen Platz in einer Warteschlange.
support-excluded = Ausgeschlossen am { $when }.
support-readmitted = Wieder zugelassen am { $when }.
support-refunded = { $count ->
    [one] Ein Ticket wurde erstattet.
   *[other] { $count } Tickets wurden erstattet.
}
support-refund-due = Die Tickets werden ab { $when } erstattet.
support-ask-to-readmit = Die Veranstaltungsleitung oder ein Admin kann diese Person wieder zulassen.
form-done-support-readmitted = Wir haben diese Person wieder zugelassen.
support-round = Runde
support-position = Position
support-at-position = Position { $position }
support-no-position = Noch keine
support-reached = Von der Warteschlange erreicht
support-seats = Plätze
support-seats-chosen = Gewählt
support-seats-none = Nicht gewählt
support-restored = Wiederhergestellt
support-state-prequeue = Eingereiht
support-state-waiting = Wartet
support-state-called = Aufgerufen
support-state-shopping = Wählt Tickets
support-state-done = Gekauft
support-state-left = Verlassen
support-state-removed = Entfernt
support-state-expired = Abgelaufen
support-state-closed = Warteschlange geschlossen
support-ending-givenUp = Dieser Warteplatz wurde vor seinem Aufruf aufgegeben. Das passiert auch, wenn sich jemand bei einem Konto mit besserem Platz anmeldet oder der Zugangscode anderswo benutzt wird.
support-ending-turnGivenUp = Die Person hat ihren Einkauf beendet.
support-ending-missedCall = Die Person wurde aufgerufen, hat aber nicht rechtzeitig begonnen.
support-ending-timedOut = Die Zeit für die Platzwahl ist abgelaufen.
support-ending-bought = Der Warteplatz endete mit einem Kauf.
support-ending-excluded = Ein Ausschluss hat diesen Warteplatz beendet.
support-ending-roundEnded = Die Runde endete, bevor dieser Warteplatz aufgerufen wurde.
support-restore = Warteplatz wiederherstellen
support-reason = Grund, für das Audit-Log
support-restore-next = Der Warteplatz behält seine Position. Ist die Warteschlange schon weiter, wird die Person aufgerufen, sobald Plätze frei sind. Ein späterer Warteplatz dieser Person in derselben Runde endet.
form-done-support-restored = Wir haben den Warteplatz wiederhergestellt.
form-error-support-obstacle = Wir konnten den Warteplatz nicht wiederherstellen, weil sich etwas geändert hat. Der Grund steht unten beim Warteplatz.
support-obstacle-roundEnded = Diese Runde ist beendet, deshalb lässt sich der Warteplatz nicht wiederherstellen.
support-obstacle-notEnded = Dieser Warteplatz gilt noch, deshalb gibt es nichts wiederherzustellen.
support-obstacle-excluded = Der Warteplatz lässt sich nicht wiederherstellen, solange die Person ausgeschlossen ist.
support-obstacle-notEligible = Der Warteplatz lässt sich nicht wiederherstellen, weil die Person ihren Zugangscode verloren oder das Konto geschlossen hat, mit dem sie teilgenommen hat.
support-obstacle-hasBetterPlace = Der Warteplatz lässt sich nicht wiederherstellen, weil die Person in dieser Runde an der Reihe ist oder einen besseren Platz hat.
support-obstacle-hadOtherEntry = Der Warteplatz lässt sich nicht wiederherstellen, weil die Person ihn aufgegeben und ein weiteres Mal an der Auslosung teilgenommen hat.
support-obstacle-atLimit = Der Warteplatz lässt sich nicht wiederherstellen, weil die Person das Ticketlimit erreicht hat.
support-obstacle-tooOften = Ein Warteplatz lässt sich höchstens zehnmal wiederherstellen.

## A ballot’s entrants

entrants-head = Teilnehmende
entrants-all = Teilnehmende der Verlosungen
entrants-see = Teilnehmende ansehen
entrants-reference = Referenz
entrants-closed = Geschlossenes Konto
entrants-excluded = Ausgeschlossen
entrants-state-called = Eingeladen
entrants-state-left = Zurückgezogen
entrants-order = Die Teilnahmen stehen in der Reihenfolge ihres Eingangs, auch zurückgezogene. Exporte werden im Audit-Log vermerkt.
entrants-none = Bisher hat niemand teilgenommen.
office-note-payment-barred = Zahlung nicht angenommen, weil ein Ausschluss die Karte, die Adresse oder die Person sperrt
