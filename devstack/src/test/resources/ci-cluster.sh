#!/bin/sh
# For CiRunTest, after ci-clone.sh: a cluster that is down, and a ./dao that kills and revives its node as the tests do.
set -eu

mkdir -p shared/cluster state/run
: >calls
ln -s "$(command -v cat)" "$(command -v sh)" bin
echo "STATE='$PWD/state'" >shared/cluster/env
for program in up down; do
    printf '#!/bin/sh\necho %s >>../calls\n' "$program" >"shared/cluster/$program"
done
cat >clone/dao <<'END'
#!/bin/sh
[ "$1" = test ] && [ -n "${DAO_CLUSTER_LOAD:-}" ] || exit 0
echo "$DAO_CLUSTER_LOAD" >>../calls
tail -f /dev/null &
echo $! >../state/run/node-b.pid
sh -c "$DAO_CLUSTER_KILL_NODE \"\$@\"" kill node-b || kill $!
wait $!
[ $? -ne 137 ] || echo node-b killed >>../calls
sh -c "$DAO_CLUSTER_REVIVE_NODE \"\$@\"" revive node-b
END
chmod +x shared/cluster/up shared/cluster/down
