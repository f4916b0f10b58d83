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
  build:
    name: build and lint
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/toolchain
      - run: ./dao check --all
      # With the sources and exact times, by which ./dao knows that nothing has changed. Class paths point into ~/.m2.
      - run: tar --zstd --format=posix --exclude=.git -cPf "$RUNNER_TEMP/build.tar.zst" "$PWD" ~/.m2/repository
      - uses: actions/upload-artifact@v6
        with:
          name: build
          path: ${{ runner.temp }}/build.tar.zst
          compression-level: 0
          retention-days: 1

  # TestGroupsTest checks that every group of --integration is named here.
  test:
    name: ./dao test ${{ matrix.steps }} ${{ matrix.groups }}
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - {steps: --java --web-unit --journeys}
          - {steps: --integration, groups: suite}
          - {steps: --integration, groups: user-service media-service}
          - {steps: --integration, groups: voting-service gateway budgets}
          - {steps: --integration, groups: proposal-service notification-service}
          - {steps: --integration, groups: platform backup release}
          - {steps: --web-journeys}
          - {steps: --pages}
          - {steps: --tools --releases}
          - {steps: --compose}
    env:
      CHROMIUM: /usr/bin/google-chrome
      DAO_CI_GROUPS: ${{ matrix.groups }}
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/toolchain
        with: {restore-build: true}
      - run: >-
          sudo apt-get update && sudo DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends
          haproxy imagemagick libvips42t64 nginx-light postfix prometheus prometheus-alertmanager
      - run: ./dao test --strict ${{ matrix.steps }}
      - uses: actions/upload-artifact@v6
        if: contains(matrix.groups, '-service')
        with:
          name: statements-${{ strategy.job-index }}
          path: '*-service/target/statements.jsonl'
      - name: keep the logs and reports of a failure
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports-${{ strategy.job-index }}
          path: |
            target/tests-*.log
            target/test-reports

  statements:
    name: the SQL that the tests have recorded
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/toolchain
        with: {restore-build: true}
      - uses: actions/download-artifact@v6
        with:
          pattern: statements-*
          merge-multiple: true
      - run: DAO_CI_GROUPS=statements ./dao test --strict --integration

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
