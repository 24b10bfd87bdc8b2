# syntax=docker/dockerfile:1

FROM rust:1.100-slim-bookworm AS build
WORKDIR /src
COPY . .
# For `--version`: pass `--build-arg VESTIBULE_COMMIT=$(git rev-parse --short=8 HEAD)`.
ARG VESTIBULE_COMMIT
# The sources of crates and the compiled files are cached between builds. The binary is copied out, since the cache is
# not part of the image. Without `-p vestibule`, Cargo would add the features that the simulator and the tests need.
RUN --mount=type=cache,target=/usr/local/cargo/registry \
    --mount=type=cache,target=/src/target \
    cargo build --profile dist --locked -p vestibule --features full \
    && install -D target/dist/vestibule /out/usr/local/bin/vestibule \
    && install -D -m 0644 LICENSE /out/doc/LICENSE \
    && deploy/licenses >/out/doc/THIRD-PARTY-LICENSES \
    && install -d -m 0700 /out/data /out/certs

FROM debian:bookworm-slim AS fonts
# The program has fonts for European scripts, Arabic and Hebrew. These put all other names on tickets.
# hadolint ignore=DL3008
RUN apt-get update \
    && apt-get install --yes --no-install-recommends fonts-noto-core fonts-noto-cjk \
    && rm -rf /var/lib/apt/lists/*

# This base has the C libraries, but no shell or package manager. The binary has its own root certificates and time zones.
# It is published without version tags.
# hadolint ignore=DL3007
FROM gcr.io/distroless/cc-debian13:latest
COPY --from=fonts /usr/share/fonts /usr/share/fonts
COPY --from=fonts /usr/share/doc/fonts-noto-core/copyright /usr/share/doc/fonts-noto-core/
COPY --from=fonts /usr/share/doc/fonts-noto-cjk/copyright /usr/share/doc/fonts-noto-cjk/
LABEL org.opencontainers.image.title="Vestibule" \
      org.opencontainers.image.description="A virtual waiting room and a seat-booking engine in one replicated system" \
      org.opencontainers.image.licenses="Apache-2.0"
# Owned by the user that runs the program, so that volumes mounted there are too.
COPY --from=build --chown=10001:10001 /out/data /data
COPY --from=build --chown=10001:10001 /out/certs /certs
COPY --from=build /out/usr/local/bin/vestibule /usr/local/bin/vestibule
COPY --from=build /out/doc /usr/share/doc/vestibule
USER 10001:10001
VOLUME /data
STOPSIGNAL SIGTERM
ENTRYPOINT ["/usr/local/bin/vestibule"]
CMD ["--help"]
