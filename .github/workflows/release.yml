# Publishes what docs/internals/releases.md describes: a tag starts it.
name: release
on:
  push:
    tags: ["v*"]
permissions: {}
jobs:
  test:
    uses: ./.github/workflows/test.yml
    permissions:
      contents: read
  # Runs the code of dependencies, so it has no right to publish.
  pack:
    runs-on: ubuntu-26.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with: { node-version: 26, package-manager-cache: false }
      # Writes the address of this repository into the manifests. The registry compares it with the origin of the build.
      - run: npm run pack -- --for-registry
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: packages
          path: dist/packages/*.tgz
          if-no-files-found: error
  # Each architecture has its own runner, because the code cache is made by running the Node binary.
  executables:
    strategy:
      matrix:
        include:
          - { arch: amd64, runner: ubuntu-26.04 }
          - { arch: arm64, runner: ubuntu-26.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with: { node-version: 26, package-manager-cache: false }
      - run: npm run tool -- release:package --build
      - name: Run the smoke test on the programs in the archive
        env:
          ARCH: ${{ matrix.arch }}
        run: |
          name=kontiki-$GITHUB_REF_NAME-linux-$ARCH
          tar --extract --file "dist/release/$name.tar.gz" --directory dist
          KONTIKI_SERVER="$PWD/dist/$name/kontikid" KONTIKI_CTL="$PWD/dist/$name/kontikictl" npm test -- programs.smoke
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: linux-${{ matrix.arch }}
          path: dist/release/*
          if-no-files-found: error
  # Pushes nothing: the image and the chart are artifacts of the run.
  image-and-chart:
    runs-on: ubuntu-26.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - name: Package the chart
        run: |
          helm lint --strict deploy/helm/kontiki
          helm package deploy/helm/kontiki --destination dist/deploy
          helm show chart dist/deploy/*.tgz | grep -Fx "appVersion: ${GITHUB_REF_NAME#v}"
      - name: Build the image, and write a key with it
        run: |
          version=${GITHUB_REF_NAME#v}
          docker build --tag "kontiki:$version" .
          docker run --detach --name member --network none "kontiki:$version"
          docker exec member kontikictl --dial-timeout=1m --command-timeout=1m put greeting hello
          docker rm --force member
          docker save --output "dist/deploy/kontiki-image-$version.tar" "kontiki:$version"
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: image-and-chart
          path: dist/deploy
          if-no-files-found: error
  publish:
    needs: [test, pack, executables, image-and-chart]
    runs-on: ubuntu-26.04
    timeout-minutes: 15
    environment: release
    permissions:
      # Proves to the registry which workflow publishes, in place of a secret.
      id-token: write
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false, sparse-checkout: tools/build/src }
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with: { node-version: 26, package-manager-cache: false }
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with: { name: packages, path: dist/packages }
      - run: node tools/build/src/publish.mjs dist/packages "$GITHUB_REF_NAME"
  # Has the right to write to the repository, so it runs none of its code.
  github-release:
    needs: [publish]
    runs-on: ubuntu-26.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with: { pattern: linux-*, path: artifacts }
      - env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir assets && cd assets
          mv ../artifacts/*/kontiki* .
          cat ../artifacts/*/SHA256SUMS > SHA256SUMS
          sha256sum --check SHA256SUMS
          case $GITHUB_REF_NAME in *-*) prerelease=true ;; *) prerelease=false ;; esac
          files=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME
          gh release create "$GITHUB_REF_NAME" ./* --repo "$GITHUB_REPOSITORY" --verify-tag --prerelease="$prerelease" \
            --notes "See the [changelog]($files/CHANGELOG.md) and [how to install]($files/docs/install.md)."
