# Proposes updates of dependencies once a week. Security updates come at once.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    groups:
      patches: {update-types: [patch]}
    ignore:
      # The platform stays on a Quarkus with long-term support, and on the lines of the libraries that it brings.
      - dependency-name: io.quarkus*
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
      - dependency-name: io.netty:*
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
      - dependency-name: io.vertx:*
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
      - dependency-name: com.fasterxml.jackson*
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
      - dependency-name: org.hibernate*
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
  - package-ecosystem: npm
    directories: [/web, /perf/artillery]
    schedule: {interval: weekly}
    groups:
      patches: {update-types: [patch]}
    ignore:
      # The app stays on Preact 10 until a newer line is tested in the browsers of docs/browsers.md.
      - dependency-name: preact
        update-types: ['version-update:semver-major']
  - package-ecosystem: pip
    directories: [/e2e/src/test/resources/strangers, /docs/site]
    schedule: {interval: weekly}
  - package-ecosystem: docker
    directories: ['/*-service', /gateway, /backup, /devstack]
    schedule: {interval: weekly}
  - package-ecosystem: docker-compose
    directory: /
    schedule: {interval: weekly}
  - package-ecosystem: helm
    directory: /helm/rechain-dao
    schedule: {interval: weekly}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
