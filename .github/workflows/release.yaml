# Publishes the folder of ./dao release for a tag: docs/contributing/release.md.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  tag:
    name: the tag is the version
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
      - run: .github/release-notes "$GITHUB_REF_NAME"

  test:
    needs: tag
    uses: ./.github/workflows/ci.yaml

  publish:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      attestations: write
      contents: write
      id-token: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Without a cache, so that a release has nothing that another run has written.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - run: ./dao release target/published
      - uses: actions/attest-build-provenance@v3
        with:
          subject-path: target/published/*
      - name: push the images and the chart
        if: vars.RELEASE_REGISTRY != ''
        env:
          REGISTRY: ${{ vars.RELEASE_REGISTRY }}
          USERNAME: ${{ vars.RELEASE_REGISTRY_USER || github.actor }}
          PASSWORD: ${{ secrets.RELEASE_REGISTRY_PASSWORD }}
        run: |
          version=$(./dao version)
          printf %s "${PASSWORD:?set the secret RELEASE_REGISTRY_PASSWORD}" |
            docker login "${REGISTRY%%/*}" -u "$USERNAME" --password-stdin
          for image in $(docker images --format '{{.Repository}}' "rechain-dao/*:$version"); do
            docker tag "$image:$version" "$REGISTRY/$image:$version"
            docker push "$REGISTRY/$image:$version"
          done
          helm push "target/published/rechain-dao-$version.tgz" "oci://$REGISTRY/charts"
      - name: publish the files
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          .github/release-notes "$GITHUB_REF_NAME" >target/notes.md
          options=(--verify-tag --title "REChain DAO ${GITHUB_REF_NAME#v}" --notes-file target/notes.md)
          [[ $GITHUB_REF_NAME != *-* ]] || options+=(--prerelease)
          gh release create "$GITHUB_REF_NAME" "${options[@]}" target/published/*
