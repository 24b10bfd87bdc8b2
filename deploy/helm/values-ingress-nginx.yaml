# Behind ingress-nginx, which gets no more security fixes: prefer values-traefik.yaml.
# Put in your host name, and the network of the controller's pods.
#
# The controller forwards WebSockets by itself. In its own ConfigMap, set `upstream-keepalive-timeout: "5"`, because a gateway
# closes idle connections after 10 seconds. Its Service needs `externalTrafficPolicy: Local` or the PROXY protocol to see
# the buyers' addresses.
ingress:
  enabled: true
  className: nginx
  host: tickets.example
  tlsSecret: tickets-tls
  annotations:
    # Live streams must not be buffered. A gateway sends something on each of them every 20 seconds.
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "60"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "60"
    # A seating plan may have 16 MiB.
    nginx.ingress.kubernetes.io/proxy-body-size: 17m
    # Room for the cookies.
    nginx.ingress.kubernetes.io/proxy-buffer-size: 16k
    # nginx would send a PUT or DELETE twice.
    nginx.ingress.kubernetes.io/proxy-next-upstream: "off"
    # Some paths hold secrets.
    nginx.ingress.kubernetes.io/enable-access-log: "false"
gateways:
  trustedProxies: [10.244.0.0/16]
networkPolicy:
  gatewaysFrom:
    - namespaceSelector:
        matchLabels: { kubernetes.io/metadata.name: ingress-nginx }
