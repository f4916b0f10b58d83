#!/bin/sh
# For ReleaseCommandTest: makes "clone", which looks built and trained, and "bin", with stand-ins for Docker and Maven.
set -eu

mkdir bin clone
cat >bin/docker <<'END'
#!/bin/sh
echo "$*" >>"$0.calls"
case $* in
    *"${FAILING:-no call}"*) exit 1 ;;
    save*) echo "$*" ;;
    -v) echo 'Apache Maven 3.9.0' ;;
esac
END
chmod +x bin/docker
cp bin/docker bin/mvn

create() { # FILE...
    for file in "$@"; do
        mkdir -p "$(dirname "$file")"
        touch "$file"
    done
}

cd clone
tar -cf - -C "${SOURCES:?}" dao devstack/shell .github docker compose.yaml compose.production.yaml docs/install.md \
    helm/rechain-dao observability/rules observability/dashboards voting-service/src/main/vitess | tar -xmf -
echo '<revision>7.8.0</revision>' >pom.xml
printf '## 7.8.1\nLater notes\n## 7.8 (a day)\nThese notes\n## 7.7\nEarlier notes\n' >CHANGELOG.md
create README.md SECURITY.md LICENSE NOTICE docker/brand/logo.svg platform/pom.xml backup/pom.xml
for module in tally tally/proofs; do
    create "$module/pom.xml" "$module/target/flattened.pom" "$module/target/$(echo "$module" | tr / -)-7.8.0.jar"
done
mkdir -p tally/counting/target tally/chain/target tally/verifier/target platform/core/target platform/service/target \
    platform/service-list/target devstack/kafka-broker/target
for service in "$SOURCES"/*-service gateway; do
    create "${service##*/}/target/quarkus-app/service-runner.jar"
done
create tally/target/dao-verify.jar web/target/classes/site/downloads/dao-verify.html target/sbom.json web/target/sbom-web.json \
    backup/target/backup-7.7.0.jar backup/target/backup-7.8.0.jar backup/target/runtime.classpath \
    devstack/target/runtime.classpath .dao/aot/images/untrained target/dao.built
