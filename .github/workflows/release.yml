name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  # Packages that are built on Debian 12 also install on later systems.
  packages:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 45
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl dpkg-dev file git libatomic1 libicu72
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-dotnet@v6 # compiles the PowerShell modules
        with:
          dotnet-version: 11.0.x
      - name: The tag is the version
        run: tools/wsfcsim --version | grep -Fx "wsfcsim ${GITHUB_REF_NAME#v}"
      - name: Debian packages and pages
        run: |
          mkdir release
          cmake --preset release
          cmake --build build/release --target package
          cp build/release/*.deb release/
          tools/wsfcsim lab page --out release/labs.html
          tools/wsfcsim whatif --page release/planner.html
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: release
          if-no-files-found: error

  windows:
    runs-on: ubuntu-24.04
    container: debian:12 # the libraries are built from source packages, and only those of Debian 12 are tested
    timeout-minutes: 45
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git libatomic1
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: packaging/windows_package.sh
      - uses: actions/upload-artifact@v7
        with:
          name: windows
          path: build/wsfcsim-*-windows-x64.zip
          if-no-files-found: error

  publish:
    needs: [packages, windows]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          path: release
          merge-multiple: true
      - uses: mamba-org/setup-micromamba@v3
      - name: Build and try the image
        run: |
          packaging/image.sh release
          docker run --rm --volume "$PWD/tests:/tests:ro" wsfcsim \
            sh /tests/manual/examples.sh /usr/bin /usr/share/wsfcsim /tmp/tutorial /usr/share/doc/wsfcsim/docs/testing/tutorial.md
      - name: Publish the image
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker tag wsfcsim "$image"
          docker push "$image"
      - name: Publish the files
        run: |
          (cd release && sha256sum -- * >../SHA256SUMS)
          sed '/^ -- /,$d' packaging/changelog >notes
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes SHA256SUMS release/*
