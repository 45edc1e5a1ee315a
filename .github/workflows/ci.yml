name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 13 * * 1'   # advisories appear without a commit

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The tests install Debian's packages. Ubuntu has Chromium only as a snap.
    container:
      image: debian:12
      options: --init --shm-size=2g
    steps:
      - name: Install what the checkout, the SDK and Node.js need
        run: apt-get update -q && apt-get install -q -y --no-install-recommends ca-certificates curl git libatomic1 libicu72 procps tzdata
      - uses: actions/checkout@v5.0.0
        with:
          fetch-depth: 0   # .ci/scripts reads the history of its exemptions
          persist-credentials: false
      - uses: actions/setup-dotnet@v5.0.0
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v5.0.0
        with:
          node-version: 26
      - name: Let root use the runner's checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
      - uses: actions/upload-artifact@v4.6.2
        if: failure()
        with:
          name: test-logs
          path: artifacts/tests

  everyday:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: ubuntu-24.04, test: ./test.sh --quick }
          - { system: macos-15, test: /bin/bash test.sh }   # the system's own bash, which is 3.2
          - { system: windows-2025, test: dotnet test }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5.0.0
        with:
          global-json-file: global.json
      - uses: microsoft/setup-msbuild@v2.0.0
        if: runner.os == 'Windows'
      - name: Load the projects with Visual Studio's MSBuild
        if: runner.os == 'Windows'
        run: msbuild CalCities.Collab.sln -nologo -t:Restore
      - run: ${{ matrix.test }}

  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5.0.0
        with:
          global-json-file: global.json
      # Warnings are errors, so an advisory fails the restore.
      - run: dotnet restore -p:NuGetAudit=true -p:NuGetAuditMode=all
      - run: npm audit --prefix .ci/js
        if: ${{ !cancelled() }}
