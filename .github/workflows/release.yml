# Publishes a tag such as v0.4.0. Only the last job may write, and it starts after all others have passed.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Check that the tag is the version in Cargo.toml
        run: grep -Fx "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml

  ci:
    needs: version
    uses: ./.github/workflows/ci.yml

  packages:
    needs: version
    strategy: &architectures
      matrix:
        include:
          - { architecture: amd64, runner: ubuntu-24.04 }
          - { architecture: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    # The binary runs on this Debian's C library and on newer ones.
    container: rust:1.100.1-bookworm
    env:
      ARCHITECTURE: ${{ matrix.architecture }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Build the package and the archive
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          cargo build --profile dist --locked -p vestibule --features full
          deploy/debian/build target/dist/vestibule dist
          name=vestibule-${GITHUB_REF_NAME#v}-linux-$ARCHITECTURE
          mkdir "$name"
          cp target/dist/vestibule LICENSE "$name"
          deploy/licenses >"$name/THIRD-PARTY-LICENSES"
          tar --create --xz --owner 0 --group 0 --file "dist/$name.tar.xz" "$name"
      - name: Install the package
        run: apt-get update -qq && apt-get install -y --no-install-recommends ./dist/*.deb && vestibule --version
      - uses: actions/upload-artifact@v6
        with:
          name: packages-${{ matrix.architecture }}
          path: dist
          if-no-files-found: error

  image:
    needs: version
    strategy: *architectures
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    env:
      ARCHITECTURE: ${{ matrix.architecture }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Build the image
        run: |
          docker build --tag "vestibule:$ARCHITECTURE" --build-arg "VESTIBULE_COMMIT=$(git rev-parse --short=8 HEAD)" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          docker run --rm "vestibule:$ARCHITECTURE" --version
          docker save --output "$ARCHITECTURE.tar" "vestibule:$ARCHITECTURE"
      - uses: actions/upload-artifact@v6
        with:
          name: image-${{ matrix.architecture }}
          path: ${{ matrix.architecture }}.tar
          if-no-files-found: error
          retention-days: 7

  publish:
    needs: [ci, packages, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          pattern: packages-*
          merge-multiple: true
          path: dist
      - uses: actions/download-artifact@v7
        with:
          pattern: image-*
          merge-multiple: true
          path: images
      - name: Name the image, and sign in to the registry
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          printf '%s\n' "IMAGE=ghcr.io/${GITHUB_REPOSITORY,,}" "VERSION=${GITHUB_REF_NAME#v}" >>"$GITHUB_ENV"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
      - name: Package the chart, with the published image as its default
        run: |
          yq --inplace '.image.repository = strenv(IMAGE) | .image.tag = strenv(VERSION)' deploy/helm/values.yaml
          helm package deploy/helm --version "$VERSION" --app-version "$VERSION" --destination dist
      - name: Push the image and the chart
        run: |
          for architecture in amd64 arm64; do
            docker load --input "images/$architecture.tar"
            docker tag "vestibule:$architecture" "$IMAGE:$VERSION-$architecture"
            docker push "$IMAGE:$VERSION-$architecture"
          done
          docker buildx imagetools create --tag "$IMAGE:$VERSION" "$IMAGE:$VERSION-amd64" "$IMAGE:$VERSION-arm64"
          helm push "dist/vestibule-$VERSION.tgz" "oci://$IMAGE/charts"
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: |
          cd dist
          # GitHub would replace the tilde in a pre-release package's name, and its checksum would then name a missing file.
          for file in *~*; do [ ! -e "$file" ] || mv "$file" "${file//\~/-}"; done
          sha256sum vestibule* >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes --prerelease="$PRERELEASE" ./*
