# A waiting room in front of a site: a dynamic configuration for the file provider of Traefik 3. See docs/rooms.md.
# Replace:
#   ROOM_ID                the room's id
#   https://shop.example   the site's public URL, and its host name in both rules
#   127.0.0.1:8080         a Vestibule gateway
#   127.0.0.1:3000         the site's own server
# The routers use every entry point, with its TLS settings.

http:
  routers:
    # Give paths that need no queue, such as assets and payment webhooks, a router without the middleware.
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
        address: http://127.0.0.1:8080/guard/ROOM_ID?origin=https://shop.example
        authResponseHeaders: [Vestibule-Ticket]
        trustForwardHeader: false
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
