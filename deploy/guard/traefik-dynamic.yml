# A waiting room in front of a site: a dynamic configuration for the file provider of Traefik 3. See docs/rooms.md.
# Replace:
#   ROOM_ID                the room's id
#   https://shop.example   the site's public URL, and its host name in all rules
#   127.0.0.1:8080         a Vestibule gateway, or the load balancer in front of several
#   127.0.0.1:3000         the site's own server
# The routers use every entry point, with its TLS settings. While no gateway answers, Traefik refuses everybody:
# `forwardAuth` cannot fail open.

http:
  routers:
    # These paths need no queue. Put in your own, above all those of payment webhooks.
    shop-exempt:
      rule: Host(`shop.example`) && (PathPrefix(`/assets/`) || PathPrefix(`/webhooks/`))
      middlewares: [vestibule-no-ticket]
      service: shop
    shop:
      rule: Host(`shop.example`)
      middlewares: [vestibule-guard]
      service: shop
    vestibule-callback:
      rule: Host(`shop.example`) && Path(`/.vestibule/callback`)
      middlewares: [vestibule-callback]
      service: vestibule

  middlewares:
    vestibule-guard:
      forwardAuth:
        address: http://127.0.0.1:8080/guard/ROOM_ID?origin=https://shop.example&setCookie=1
        addAuthCookiesToResponse: [__cfwaitingroom]
        authResponseHeaders: [Vestibule-Ticket]
        trustForwardHeader: false
    vestibule-no-ticket:
      headers:
        customRequestHeaders: { Vestibule-Ticket: none }
    vestibule-callback:
      replacePath:
        path: /guard/ROOM_ID/callback

  services:
    shop:
      loadBalancer:
        servers:
          - url: http://127.0.0.1:3000
    vestibule:
      loadBalancer:
        servers:
          - url: http://127.0.0.1:8080
