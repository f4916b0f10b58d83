name: nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

# Every step of ./dao test runs in one of these jobs, and fails if it lacks a tool. TestGroupsTest checks that.
jobs:
  steps:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: checks, unit tests, journeys, tools and pages
            command: >-
              ./dao test --strict --java-lint --scripts --web-lint --java --web-unit --journeys --tools --releases --pages
              --web-journeys
          - name: Schemathesis and h2spec
            command: e2e/src/test/install-strangers && ./dao test --strict --strangers
          - name: the load lab
            command: go install go.k6.io/k6@v1.8.1 && ./dao test --strict --lab
          - name: images
            command: ./dao test --strict --compose --jib
          - name: integration tests on MariaDB
            command: ./dao test --strict --integration -Ddao.backing=embedded
          - name: integration tests on MySQL, with more rounds of races
            command: ./dao test --strict --containers -Ddao.backing.complete=true
          - name: shards
            command: .github/start-vitess && ./dao test --strict --vitess
          - name: the chart on a cluster
            command: ./dao images && . .github/start-cluster && ./dao test --strict --cluster
          - name: chaos
            command: ./dao chaos
          - name: integration tests on a disturbed machine
            command: ./dao test --disturbed --strict --integration
          - name: a release
            command: ./dao release
    env:
      CHROMIUM: /usr/bin/google-chrome
      PROMETHEUS_CHARTS: ${{ vars.PROMETHEUS_CHARTS }}
      METRICS_SERVER_CHARTS: ${{ vars.METRICS_SERVER_CHARTS }}
    steps:
      - uses: actions/checkout@v5
        with:
          # The cluster tests build the previous release from the history.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: actions/setup-node@v6
        with:
          node-version: '24'
      - run: >-
          sudo apt-get update && sudo DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends
          haproxy imagemagick libvips42t64 nginx-light postfix prometheus prometheus-alertmanager shellcheck
      - run: ${{ matrix.command }}
      - name: keep reports and bills
        if: always()
        uses: actions/upload-artifact@v6
        with:
          name: nightly-${{ strategy.job-index }}
          path: |
            target/test-reports
            target/tests-*.log
            **/target/sbom*.json
            perf/results

  # belenios-tool comes from Debian.
  peers:
    name: ./dao test --strict --slow
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 120
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates gcc git libc6-dev
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: actions/setup-node@v6
        with:
          node-version: '24'
      - run: .ci/run slow
