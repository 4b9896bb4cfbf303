# shellcheck shell=bash disable=SC2034 # the scripts use these variables
# What the scripts that compare Synod with ZooKeeper have in common. They read it with `source`.
set -euo pipefail

support=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd -- "$support/../../../.." && pwd -P)
target=$root/gateways/zookeeper/target
release=3.9.6
jars=$target/zookeeper-$release
java=("${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1
    -Dorg.slf4j.simpleLogger.defaultLogLevel=warn)
javac=${JAVA_HOME:+$JAVA_HOME/bin/}javac
# Debian's packages are for Debian's Python, which need not be the first on the path.
python=${PYTHON:-/usr/bin/python3}
export PYTHONDONTWRITEBYTECODE=1

# need PACKAGES COMMAND...: ends the script unless the command succeeds.
need() {
    "${@:2}" > /dev/null 2>&1 || { echo "missing: $1. On Debian: apt-get install $1" >&2; exit 2; }
}

# Makes $directory. When the script ends, so do its jobs and the clusters in there.
make_directory() {
    directory=$(mktemp -d "${TMPDIR:-/tmp}/synod-zookeeper.XXXXXX")
    trap finish EXIT
    "$root/synod" zookeeper --version > /dev/null # Builds it, if need be, before several do so at once.
}

finish() {
    trap - EXIT
    local job settings
    for job in $(jobs -p); do kill -- "-$job" 2> /dev/null || kill "$job" 2> /dev/null || true; done
    wait
    for settings in "$directory"/*/settings; do
        [[ ! -f $settings ]] || "$support/cluster" stop "${settings%/*}"
    done
    rm -rf "$directory"
}

# ask PORT WORD: the answer to one of ZooKeeper's words of four letters.
ask() (
    { exec 3<> "/dev/tcp/127.0.0.1/$1" && printf %s "$2" >&3 && timeout 5 cat <&3; } 2> /dev/null
)

# dependency GROUP ARTIFACT VERSION [MORE]
dependency() {
    echo "<dependency><groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version>${4:-}</dependency>"
}

# ZooKeeper's server, client and tests, with all that they need, into $jars.
fetch_zookeeper() {
    [[ ! -d $jars ]] || return 0
    echo "== Maven fetches ZooKeeper $release"
    local plain='<exclusions><exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>'
    plain+='</exclusions>'
    cat > "$directory/pom.xml" << POM
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.synod.examples</groupId><artifactId>zookeeper</artifactId><version>1</version><packaging>pom</packaging>
  <dependencies>
    $(dependency org.apache.zookeeper zookeeper $release "$plain")
    $(dependency org.apache.zookeeper zookeeper $release "<classifier>tests</classifier>$plain")
    $(dependency org.slf4j slf4j-simple 2.0.13)
    $(dependency io.dropwizard.metrics metrics-core 4.2.30)
    $(dependency org.xerial.snappy snappy-java 1.1.10.12)
    $(dependency commons-cli commons-cli 1.5.0)
    $(dependency org.apache.commons commons-collections4 4.4)
    $(dependency org.junit.jupiter junit-jupiter 5.10.2)
    $(dependency org.junit.platform junit-platform-console 1.10.2)
    $(dependency org.hamcrest hamcrest 2.2)
    $(dependency org.mockito mockito-core 4.9.0)
  </dependencies>
</project>
POM
    "$root/mvnw" -q -B -ntp -Dstyle.color=never -f "$directory/pom.xml" \
        dependency:copy-dependencies -DoutputDirectory="$directory/jars"
    mv "$directory/jars" "$jars"
}
