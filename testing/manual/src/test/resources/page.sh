#!/usr/bin/env bash
# The beginning of each page's script. It runs in new network, mount and process namespaces, in an empty directory.
set -eo pipefail

ip link set lo up
ip address add 10.0.0.0/24 dev lo
mount -t tmpfs tmpfs /dev/shm
mkdir -p bin tmp var/backups/synod var/lib/synod etc/synod

# A page can run only these programs, so that it cannot install a package or stop a service of this machine.
for program in bash cat cut env etcdctl grep gunzip gzip head kcat ls mkdir mv seq sleep sort tail tr wc; do
    ln -s "$(type -P "$program")" bin/
done
cat > synod << 'END'
#!/usr/bin/env bash
case ${1:-} in
    etcd) main=io.synod.etcd.command.EtcdCommand ;;
    zookeeper) main=io.synod.zookeeper.command.ZooKeeperCommand ;;
    *) main=io.synod.tools.SynodCommand ;;
esac
exec "$SYNOD_JAVA" -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djava.io.tmpdir="$TMPDIR" \
    -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote \
    ${SYNOD_ARCHIVE:+"-XX:SharedArchiveFile=$SYNOD_ARCHIVE"} '-Xlog:cds*=off' \
    --add-opens java.base/jdk.internal.misc=ALL-UNNAMED "$main" "$@"
END
chmod +x synod
ln -s ../synod bin/
export PATH=$PWD/bin TMPDIR=$PWD/tmp ETCDCTL_API=3

readonly patience=120
members=()
servers=0
started=()

# start_cluster MEMBERS: starts these members with named logs, and sets M.
start_cluster() {
    M=$1
    local member
    for member in ${M//,/ }; do
        ./synod node --id "${member%%=*}" --members "$M" --dir "cluster/${member%%=*}" --set namedLogs=true \
            > "member-${member%%=*}.log" 2>&1 &
        members[${member%%=*}]=$!
    done
    for member in "${!members[@]}"; do
        await_output "${members[member]}" "member-$member.log" 'leads'
    done
}

# kill_member ID: kills a member of start_cluster.
kill_member() {
    kill -9 "${members[$1]}"
    wait "${members[$1]}" || true
}

# await_output PID FILE TEXT
await_output() {
    local deadline=$((SECONDS + patience))
    until grep -qsF -- "$3" "$2"; do
        if ! kill -0 "$1" || ((SECONDS > deadline)); then
            cat "$2"
            echo "it did not print: $3"
            exit 1
        fi
        sleep 0.1
    done
}

# serves COMMAND TEXT
serves() {
    servers=$((servers + 1))
    eval "exec $1" > "server-$servers.log" 2>&1 &
    await_output $! "server-$servers.log" "$2"
    started+=($!)
}

# interrupt COMMAND TEXT. Background jobs ignore SIGINT, and the commands treat SIGTERM like it.
interrupt() {
    serves "$1" "$2"
    kill "${started[-1]}"
    wait "${started[-1]}" || expect_code $? 143
    unset 'started[-1]'
}

# retry COMMAND OPTIONS
retry() {
    local deadline=$((SECONDS + patience)) command=$1
    until eval "$command"; do
        command="${1%% #*} $2"
        ((SECONDS < deadline)) || exit 1
        sleep 1
    done
}

# exits COMMAND CODE
exits() {
    local code=0
    eval "$1" || code=$?
    expect_code "$code" "$2"
}

# expect_code ACTUAL EXPECTED. 'set -e' alone misses the failure of a in 'a && b'.
expect_code() {
    [[ $1 == "$2" ]] || { echo "exit code $1, expected $2" && exit 1; }
}

# Each server must still be running. The end of the process namespace stops them all.
finish() {
    local pid
    for pid in "${started[@]}"; do
        kill -0 "$pid" || { tail -n 20 server-*.log && echo "a server has exited" && exit 1; }
    done
}
