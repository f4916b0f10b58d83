name: ci

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ./dao test ${{ matrix.steps }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        steps: ['', --integration, --tools --releases, --browser, --containers --sample, --compose]
    env:
      CHROMIUM: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: actions/setup-node@v6
        with:
          node-version: '24'
      - run: >-
          sudo apt-get update && sudo DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends
          haproxy imagemagick libvips42t64 nginx-light postfix prometheus prometheus-alertmanager shellcheck
      - run: ./dao test --strict ${{ matrix.steps }}
      - name: keep the logs and reports of a failure
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports-${{ strategy.job-index }}
          path: |
            target/tests-*.log
            target/test-reports

  docs:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - run: ./dao docs check
      - uses: actions/upload-artifact@v6
        with:
          name: docs
          path: target/docs
