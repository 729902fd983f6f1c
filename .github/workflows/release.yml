# A tag such as v1.0.0 publishes the files of .ci/release, an image and, if the variable APT_URL is set, an apt
# repository. The jobs that may write run no code from the repository or its dependencies.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

# One at a time, so that an older apt repository cannot replace a newer one.
concurrency: release

defaults:
  run:
    shell: bash

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Compare the tag with the version
        run: |
          version=$(.ci/release --version)
          if [[ $GITHUB_REF_NAME != "v$version" ]]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the version in pom.xml is $version."
            exit 1
          fi

  test:
    needs: version
    uses: ./.github/workflows/test.yml

  # A known vulnerability in a library stops the release.
  scan:
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 50
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/release-tests sbom

  build:
    needs: version
    strategy:
      matrix:
        include:
          - { arch: amd64, runner: ubuntu-24.04 }
          - { arch: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    env:
      ARCH: ${{ matrix.arch }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # No cache: another workflow could have written to it.
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/release
        env:
          APT_URL: ${{ vars.APT_URL }}
          APT_PUBLIC_KEY: ${{ vars.APT_PUBLIC_KEY }}
      - run: target/parley docs target/docs
      - name: Install the package and start a node
        run: |
          sudo DEBIAN_FRONTEND=noninteractive apt-get install -y ./target/release/*.deb
          sudo systemctl start parley
          curl --fail --retry 30 --retry-delay 2 --retry-all-errors http://127.0.0.1:3000/health/ready
      - name: Build the image and start a node
        run: |
          docker build -f conf/Dockerfile -t "parley:$ARCH" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --label "org.opencontainers.image.revision=$GITHUB_SHA" \
            --label "org.opencontainers.image.version=${GITHUB_REF_NAME#v}" .
          docker run -d -p 127.0.0.1:3001:3000 "parley:$ARCH"
          curl --fail --retry 30 --retry-delay 2 --retry-all-errors http://127.0.0.1:3001/health/ready
          docker save -o target/image.tar "parley:$ARCH"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: built-${{ matrix.arch }}
          path: |
            target/release
            target/image.tar
            target/docs
          if-no-files-found: error
          retention-days: 7

  publish:
    needs: [test, scan, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: built-*
      - name: Collect the files
        run: |
          mkdir files
          # Both builds make the jar. That of amd64 is published.
          for arch in arm64 amd64; do
            (cd "built-$arch/release" && sha256sum --check SHA256SUMS)
            cp "built-$arch"/release/parley* files
          done
          cd files
          sha256sum parley* >SHA256SUMS
      - name: Publish the image
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,} version=${GITHUB_REF_NAME#v}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for arch in amd64 arm64; do
            docker load -i "built-$arch/image.tar"
            docker tag "parley:$arch" "$image:$version-$arch"
            docker push "$image:$version-$arch"
          done
          tags=(--tag "$image:$version")
          [[ $version == *-* ]] || tags+=(--tag "$image:latest")
          docker buildx imagetools create "${tags[@]}" "$image:$version-amd64" "$image:$version-arm64"
      - name: Publish the files
        run: |
          options=(--verify-tag --title "Parley ${GITHUB_REF_NAME#v}")
          [[ $GITHUB_REF_NAME != *-* ]] || options+=(--prerelease)
          changes=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/src/main/resources/docs/reference/changes.md
          gh release create "$GITHUB_REF_NAME" "${options[@]}" --notes "[What has changed]($changes)" files/*

  # Only this job gets the private key. It builds nothing, so no dependency runs here.
  sign-apt:
    needs: publish
    if: vars.APT_URL != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: apt
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: source .ci/install && install_missing apt-utils gpg gpg-agent gpgv
      # GitHub Pages takes 1 GB, and each release has two packages of 70 MB.
      - name: Download the packages of this release and of the three highest stable ones
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release list --exclude-drafts --exclude-pre-releases --limit 1000 --json tagName --jq '.[].tagName' |
            sort --version-sort | tail -n 3 >tags
          echo "$GITHUB_REF_NAME" >>tags
          sort --unique tags | xargs -n 1 gh release download --pattern '*.deb' --dir packages
      - run: .ci/make-apt site packages/*.deb
        env:
          APT_PUBLIC_KEY: ${{ vars.APT_PUBLIC_KEY }}
          APT_SIGNING_KEY: ${{ secrets.APT_SIGNING_KEY }}
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: built-amd64
          path: built
      - name: Put the documentation beside the repository
        run: cp -r built/docs site/docs
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: site

  publish-site:
    needs: sign-apt
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
