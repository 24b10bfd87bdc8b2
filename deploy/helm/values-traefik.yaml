# Behind Traefik 3. Put in your host name, and the namespace and network of Traefik's pods.
#
# Traefik forwards WebSockets and live streams by itself. Give this route neither a retry nor a buffering middleware, and
# leave the access log off, because some paths hold secrets. Traefik's Service needs `externalTrafficPolicy: Local` or the
# PROXY protocol to see the buyers' addresses.
ingress:
  enabled: true
  className: traefik
  host: tickets.example
  tlsSecret: tickets-tls
  annotations:
    traefik.ingress.kubernetes.io/router.entrypoints: websecure
    traefik.ingress.kubernetes.io/router.tls: "true"
gateways:
  trustedProxies: [10.244.0.0/16]
  # Traefik keeps idle connections for 90 seconds, and must close them first.
  env: [{ name: VESTIBULE_IDLE_TIMEOUT, value: "100" }]
networkPolicy:
  gatewaysFrom:
    - namespaceSelector:
        matchLabels: { kubernetes.io/metadata.name: traefik }
