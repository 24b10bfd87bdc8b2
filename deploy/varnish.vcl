# Varnish 6.0 or newer in front of two gateways. Put in your addresses. See docs/operations/proxy.md.
# Varnish has no TLS, so put it behind a proxy that has, and list both in the gateways' `--trusted-proxies`.
vcl 4.1;

import directors;

probe serving {
    .url = "/health/serving";
    .interval = 2s;
}

backend gateway1 { .host = "10.0.0.11"; .port = "8080"; .probe = serving; }
backend gateway2 { .host = "10.0.0.12"; .port = "8080"; .probe = serving; }
# If all fail the check, buyers still get a page that retries.
backend unchecked { .host = "10.0.0.11"; .port = "8080"; }
# Each live stream occupies two of Varnish's threads, of which there are 10,000 by default (`thread_pools` times
# `thread_pool_max`). Keep the sum of these limits below a quarter of that. Further browsers get 503, and poll instead.
backend streams1 { .host = "10.0.0.11"; .port = "8080"; .probe = serving; .max_connections = 1000; }
backend streams2 { .host = "10.0.0.12"; .port = "8080"; .probe = serving; .max_connections = 1000; }

sub vcl_init {
    new healthy = directors.round_robin();
    healthy.add_backend(gateway1);
    healthy.add_backend(gateway2);
    new gateways = directors.fallback();
    gateways.add_backend(healthy.backend());
    gateways.add_backend(unchecked);
    new streams = directors.round_robin();
    streams.add_backend(streams1);
    streams.add_backend(streams2);
}

sub vcl_recv {
    set req.backend_hint = gateways.backend();
    unset req.http.Forwarded;
    # Metrics are for operators, who scrape each gateway directly.
    if (req.url ~ "^/metrics") {
        return (synth(404));
    }
    if (req.url ~ "^/api/v1/showtimes/[^/]+/(queue/)?live") {
        set req.backend_hint = streams.backend();
        # A pipe over the limit is closed without a 503, so only WebSockets get one.
        if (req.http.Upgrade) {
            return (pipe);
        }
        return (pass);
    }
    if (req.url !~ "^/(assets/|pictures/|api/v1/(showtimes/[^/]+/queue|rooms/[^/]+/status)$)") {
        return (pass);
    }
    unset req.http.Cookie;
}

sub vcl_pipe {
    set bereq.http.Upgrade = req.http.Upgrade;
    set bereq.http.Connection = req.http.Connection;
}

sub vcl_backend_response {
    if (!bereq.uncacheable) {
        # These show the quota of the first client.
        unset beresp.http.RateLimit;
        unset beresp.http.RateLimit-Policy;
    }
}
