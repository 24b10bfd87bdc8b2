# A waiting room in front of a site, with Envoy. See docs/rooms.md. No test runs this configuration.
# Replace:
#   ROOM_ID                the room's id
#   https://shop.example   the site's public URL
#   127.0.0.1, 8080        a Vestibule gateway
#   127.0.0.1, 3000        the site's own server
# Then add the site's certificate to the listener.

static_resources:
  listeners:
    - address:
        socket_address: {address: 0.0.0.0, port_value: 80}
      filter_chains:
        - filters:
            - name: envoy.filters.network.http_connection_manager
              typed_config:
                "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
                stat_prefix: shop
                use_remote_address: true
                normalize_path: true
                route_config:
                  internal_only_headers: [vestibule-ticket]
                  virtual_hosts:
                    - name: shop
                      domains: ["*"]
                      routes:
                        - match: {path: /.vestibule/callback}
                          route: {cluster: vestibule, prefix_rewrite: /guard/ROOM_ID/callback}
                          typed_per_filter_config:
                            envoy.filters.http.ext_authz:
                              "@type": type.googleapis.com/envoy.extensions.filters.http.ext_authz.v3.ExtAuthzPerRoute
                              disabled: true
                        # These paths need no queue. Put in your own, above all those of payment webhooks.
                        - match: {safe_regex: {regex: "/(assets|webhooks)/.*"}}
                          route: {cluster: shop}
                          typed_per_filter_config:
                            envoy.filters.http.ext_authz:
                              "@type": type.googleapis.com/envoy.extensions.filters.http.ext_authz.v3.ExtAuthzPerRoute
                              disabled: true
                        - match: {prefix: /}
                          route: {cluster: shop}
                http_filters:
                  - name: envoy.filters.http.ext_authz
                    typed_config:
                      "@type": type.googleapis.com/envoy.extensions.filters.http.ext_authz.v3.ExtAuthz
                      transport_api_version: V3
                      # `true` lets everybody in while no gateway answers.
                      failure_mode_allow: true
                      status_on_error: {code: ServiceUnavailable}
                      # Envoy sends the visitor's cookies only if they are listed here.
                      allowed_headers:
                        patterns:
                          - exact: accept
                          - exact: cookie
                          - exact: referer
                          - exact: sec-fetch-dest
                          - exact: sec-fetch-mode
                          - exact: x-forwarded-for
                      http_service:
                        server_uri: {uri: "http://127.0.0.1:8080", cluster: vestibule, timeout: 10s}
                        # Envoy appends the visitor's path and query.
                        path_prefix: "/guard/ROOM_ID?origin=https://shop.example&setCookie=1&uri="
                        authorization_response:
                          allowed_client_headers_on_success:
                            patterns:
                              - exact: set-cookie
                          allowed_upstream_headers:
                            patterns:
                              - exact: vestibule-ticket
                  - name: envoy.filters.http.router
                    typed_config:
                      "@type": type.googleapis.com/envoy.extensions.filters.http.router.v3.Router

  clusters:
    - name: vestibule
      connect_timeout: 2s
      type: STRICT_DNS
      typed_extension_protocol_options:
        envoy.extensions.upstreams.http.v3.HttpProtocolOptions:
          "@type": type.googleapis.com/envoy.extensions.upstreams.http.v3.HttpProtocolOptions
          explicit_http_config: {http_protocol_options: {}}
          # Shorter than the gateway's idle timeout.
          common_http_protocol_options: {idle_timeout: 5s}
      load_assignment:
        cluster_name: vestibule
        endpoints:
          - lb_endpoints:
              - endpoint:
                  address:
                    socket_address: {address: 127.0.0.1, port_value: 8080}
    - name: shop
      connect_timeout: 2s
      type: STRICT_DNS
      load_assignment:
        cluster_name: shop
        endpoints:
          - lb_endpoints:
              - endpoint:
                  address:
                    socket_address: {address: 127.0.0.1, port_value: 3000}
