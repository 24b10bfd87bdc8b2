## Settings: the organiser's logo and colour

branding = Branding
branding-head = Logo and colour
branding-lead = Your logo and colour appear in the shop, in emails and on tickets.
branding-logo = Current logo
branding-remove = Remove logo
branding-button = Save branding
branding-preview = Email preview
form-logo = Logo
form-logo-hint = A square JPEG, PNG or WebP, at least 100 × 100 pixels and up to 5 MB. It appears beside your name.
form-colour = Brand colour
form-colour-hint = Used for buttons and tickets. We’ll adjust text colours so that they stay readable.
form-done-branding = We’ve saved your branding.
form-error-colour = Enter a colour such as #7a1f3d.
audit-branding = Changed the logo or brand colour
