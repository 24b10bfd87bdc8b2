## Settings: the organiser's logo and colour

branding = Branding
branding-head = Logo und Farbe
branding-lead = Ihr Logo und Ihre Farbe erscheinen im Shop, in E-Mails und auf den Tickets.
branding-logo = Aktuelles Logo
branding-remove = Logo entfernen
branding-button = Branding speichern
branding-preview = E-Mail-Vorschau
form-logo = Logo
form-logo-hint = Quadratisch, als JPEG, PNG oder WebP, mindestens 100 × 100 Pixel und höchstens 5 MB. Es steht neben Ihrem Namen.
form-colour = Markenfarbe
form-colour-hint = Für Schaltflächen und Tickets. Die Schriftfarbe passen wir automatisch an, damit alles lesbar bleibt.
form-done-branding = Wir haben Ihr Branding gespeichert.
form-error-colour = Geben Sie eine Farbe wie #7a1f3d ein.
audit-branding = Logo oder Markenfarbe geändert
