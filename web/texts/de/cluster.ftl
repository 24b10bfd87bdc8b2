## Wer die Knoten betreibt

cluster = Cluster
cluster-head = { $count ->
    [0] Alles in Ordnung
    [one] { $count } Problem
   *[other] { $count } Probleme
}
cluster-sum = { $nodes ->
    [one] { $nodes } Knoten
   *[other] { $nodes } Knoten
}, { $groups ->
    [one] { $groups } Gruppe.
   *[other] { $groups } Gruppen.
}
cluster-spare = { $count ->
    [0] Fällt noch ein Knoten aus, können Gruppen stillstehen.
    [one] Ein beliebiger Knoten darf ausfallen, ohne dass etwas verloren geht.
   *[other] { $count } beliebige Knoten dürfen ausfallen, ohne dass etwas verloren geht.
}
cluster-at = Stand: { $time }
cluster-old = Diese Zahlen sind veraltet
cluster-old-next = Das Gateway antwortet nicht. Wir versuchen es weiter; ändert sich nichts, laden Sie die Seite neu.
cluster-renews = Diese Seite aktualisiert sich automatisch.
cluster-still = Diese Seite aktualisiert sich nicht automatisch. Laden Sie sie neu, um den aktuellen Stand zu sehen.

## Was nicht stimmt

cluster-trouble-nobody = Kein Knoten ist erreichbar; nichts kann verkauft werden
cluster-trouble-nobody-next = Prüfen Sie, ob die Knoten laufen und für das Gateway erreichbar sind.
cluster-trouble-silent = { $count ->
    [one] Knoten { $nodes } ist nicht erreichbar;
   *[other] Die Knoten { $nodes } sind nicht erreichbar;
}
cluster-stuck = {" "}{ $count ->
    [0] jede Gruppe hat noch eine Mehrheit
    [one] { $count } Gruppe hat keine Mehrheit und steht still
   *[other] { $count } Gruppen haben keine Mehrheit und stehen still
}
cluster-trouble-silent-next = Prüfen Sie Strom, Prozess und Netzwerk. Ein Knoten holt nach seiner Rückkehr automatisch auf. Sind seine Daten verloren, entfernen Sie ihn und fügen einen neuen hinzu.
cluster-trouble-no_leader = { $count ->
    [one] { $count } Gruppe hat gerade keinen Leader
   *[other] { $count } Gruppen haben gerade keinen Leader
}
cluster-trouble-no_leader-next = Ein neuer Leader wird in ein bis zwei Sekunden automatisch gewählt. Käufe warten so lange.
cluster-trouble-disk_full = Die Festplatte von Knoten { $node } ist voll
cluster-trouble-disk_full-next = Der Knoten schreibt nichts mehr, und andere führen seine Gruppen. Schaffen Sie Platz oder vergrößern Sie die Festplatte.
cluster-trouble-disk_fills = Die Festplatte von Knoten { $node } ist zu { $percent } % voll
cluster-trouble-disk_fills-next = Schaffen Sie Platz oder vergrößern Sie die Festplatte. Mit voller Festplatte kann ein Knoten keine Gruppe führen.
cluster-trouble-memory = Knoten { $node } belegt { $percent } % seines Arbeitsspeichers
cluster-trouble-memory_short-next = Neue Veranstaltungsorte, Entwürfe und Veranstaltungen werden abgelehnt; laufende Verkäufe gehen weiter. Fügen Sie einen Knoten hinzu, oder geben Sie diesem mehr Arbeitsspeicher.
cluster-trouble-memory_fills-next = Fügen Sie einen Knoten hinzu, oder geben Sie diesem mehr Arbeitsspeicher. Wird er knapp, werden neue Veranstaltungsorte, Entwürfe und Veranstaltungen abgelehnt.
cluster-trouble-clock_off = Die Uhr von Knoten { $node } geht um { $ahead } ms falsch
cluster-trouble-clock_off-next = Er führt keine Gruppe, bis seine Uhr stimmt. Prüfen Sie seinen Zeitdienst.
cluster-trouble-certificate_ends = { $days ->
    [0] Das Zertifikat von Knoten { $node } ist abgelaufen
    [one] Das Zertifikat von Knoten { $node } läuft innerhalb eines Tages ab
   *[other] Das Zertifikat von Knoten { $node } läuft in { $days } Tagen ab
}
cluster-trouble-certificate_ends-next = Erneuern Sie es mit vestibule ctl certs; ein Neustart ist nicht nötig. Ohne gültiges Zertifikat führt der Knoten keine Gruppe, und neue Verbindungen zu ihm scheitern.
cluster-trouble-authority_ends = { $days ->
    [0] Das CA-Zertifikat des Clusters ist abgelaufen
    [one] Das CA-Zertifikat des Clusters läuft innerhalb eines Tages ab
   *[other] Das CA-Zertifikat des Clusters läuft in { $days } Tagen ab
}
cluster-trouble-authority_ends-next = Erneuern Sie es mit vestibule ctl certs und verteilen Sie es an alle Knoten und Gateways.
cluster-trouble-versions = Es laufen verschiedene Versionen
cluster-trouble-versions-next = Neue Funktionen gibt es, sobald alle Knoten und Gateways aktualisiert sind.
cluster-trouble-obstacle = Eine Gruppe lässt sich nicht verschieben
cluster-moving = { $count ->
    [one] { $count } Gruppe wird auf andere Knoten verschoben.
   *[other] { $count } Gruppen werden auf andere Knoten verschoben.
}
cluster-freeze = { $count ->
    [one] Bis { $time } wird auf Knoten { $nodes } nichts verschoben, weil in Gruppe { $group } ein großer Verkauf startet.
   *[other] Bis { $time } wird auf den Knoten { $nodes } nichts verschoben, weil in Gruppe { $group } ein großer Verkauf startet.
}
cluster-freeze-next = Verteilen, Leeren und Entfernen warten auf das Ende dieser Sperre. Wenn Sie sie aufheben, können Käufe kurz stocken.
cluster-ignore-freeze = Sperre aufheben und verteilen

## Zahlen

cluster-lag = Replikations-Lag
cluster-lag-of = { $count ->
    [one] Eintrag, auf dem langsamsten Knoten
   *[other] Einträge, auf dem langsamsten Knoten
}
cluster-apart = Zeitabweichung
cluster-apart-of = größter Abstand zwischen Knoten
cluster-write = Schreiblatenz
cluster-write-of = auf der langsamsten Festplatte
cluster-ms = { $count } ms

## Knoten

cluster-nodes = Knoten
cluster-node = Knoten { $node }
cluster-node-head = Knoten
cluster-state = Status
cluster-share = Anteil
cluster-percent = { $percent } %
cluster-share-about = Der Anteil eines Knotens umfasst seine Daten, seine Last und den erwarteten Andrang; 100 % passen zu seinem Arbeitsspeicher. Der Cluster gleicht die Anteile selbst aus, auch nach dem Hinzufügen eines Knotens.
cluster-leads = Geführte Gruppen
cluster-disk = Festplatte
cluster-disk-of = Festplatte von Knoten { $node }
cluster-free = { $count } GB frei
cluster-clock = Zeitversatz
cluster-version = Version
cluster-do = Aktionen
cluster-well = In Ordnung
cluster-silent = Keine Antwort
cluster-unwell = Bitte prüfen
cluster-draining = { $count ->
    [one] Wird geleert, noch { $count } Gruppe
   *[other] Wird geleert, noch { $count } Gruppen
}
cluster-drained = Geleert
cluster-leaving = { $count ->
    [one] Wird entfernt, noch { $count } Gruppe
   *[other] Wird entfernt, noch { $count } Gruppen
}
cluster-kill = Hart beenden
cluster-restart = Neu starten
cluster-drain = Leeren
cluster-activate = Reaktivieren
cluster-remove = Entfernen
cluster-rebalance = Jetzt neu verteilen
cluster-look-only = Dieses Gateway hat nur Lesezugriff. Für Änderungen nutzen Sie diese Befehle mit der Nummer des Knotens:

## Gruppen

cluster-zone = Zone { $name }
cluster-advice = Empfehlungen
cluster-moves = Zuletzt verschobene Gruppen
cluster-groups = Gruppen
cluster-group-head = Gruppe
cluster-memory = Arbeitsspeicher
cluster-mib = { $count } MiB
cluster-directory = Verzeichnis
cluster-part-leads = Leader
cluster-part-follows = Follower
cluster-part-silent = keine Antwort
cluster-behind = { $count } zurück

## Was getan wurde, oder nicht

cluster-did-drain = Knoten { $node } gibt seine Gruppen ab.
cluster-did-activate = Knoten { $node } kann wieder Gruppen übernehmen.
cluster-did-remove = Knoten { $node } wird entfernt.
cluster-did-rebalance = Die Neuverteilung hat begonnen.
cluster-too-few = { $left ->
    [one] Ohne Knoten { $node } bleibt nur { $left } aktiver Knoten
   *[other] Ohne Knoten { $node } bleiben nur { $left } aktive Knoten
}
cluster-too-few-next = Jede Gruppe sollte drei Kopien haben. Fügen Sie deshalb zuerst einen Knoten hinzu. Wenn Sie fortfahren, liegen die Gruppen nur auf den verbleibenden Knoten.
cluster-force-drain = Knoten { $node } trotzdem leeren
cluster-force-remove = Knoten { $node } trotzdem entfernen
cluster-refused = Nichts wurde geändert
cluster-remove-sure = Knoten { $node } endgültig entfernen?
cluster-remove-what = Seine Gruppen werden vorher auf andere Knoten verschoben. Seine Nummer lässt sich nicht wieder verwenden.
cluster-remove-now = Knoten { $node } entfernen
cluster-keep = Knoten behalten
