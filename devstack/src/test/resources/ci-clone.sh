#!/bin/sh
# For CiRunTest: makes the repository "clone", in which every heavy step has passed, and "bin", with all programs of its machine.
set -eu

stand_in() { # BODY FILE...
    body=$1
    shift
    for file in "$@"; do
        printf '#!/bin/sh\n%s\n' "$body" >"$file"
    done
    chmod +x "$@"
}

mkdir -p bin clone/.ci clone/e2e/src/test clone/voting-service/src/test
cd bin
for program in bash cut dirname git grep sort tail; do
    ln -s "$(command -v "$program")" .
done
stand_in true mvn setsid ps curl shellcheck nginx haproxy python3 postfix promtool amtool npm ssh-agent chromium firefox-esr docker k6
stand_in false apt-get micromamba go
stand_in 'echo "$*" >../started' timeout
stand_in 'echo v24.0.0' node
stand_in 'echo Version: ImageMagick 7' convert
stand_in 'echo libcrypt.so.1 libsystemd.so.0 libstdc++.so.6 libvips.so.42' ldconfig

cd ../clone
cp "${SOURCES:?}/.ci/run" "$SOURCES/.ci/heavy-steps" .ci
stand_in true e2e/src/test/install-strangers voting-service/src/test/install-log-peers voting-service/src/test/install-belenios-tool
# shellcheck disable=SC2016 # the stand-in expands them
stand_in 'echo "$*" >>../calls
case $* in
    *--plant-loss) echo was acknowledged but is not stored && false ;;
    *"${FAILING:-no call}") false ;;
esac' dao
git init -q
git config user.name Test
git config user.email test@example.org
git config commit.gpgsign false
git add -A
git commit -q -m first
sed "/^#/!s/ .*/ $(git rev-parse HEAD)/" "$SOURCES/.ci/passed" >.ci/passed
