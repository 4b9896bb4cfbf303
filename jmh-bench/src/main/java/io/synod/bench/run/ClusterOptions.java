// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import picocli.CommandLine.Option;

import io.synod.bench.synod.SynodContender;
import io.synod.protocol.ConfigException;

/** The options of all commands that put clusters under load. */
class ClusterOptions
{
    private static final int TUNED_MTU_LENGTH = 8192;
    /** The heap is pretouched, because otherwise the first collections wait 100 ms or more for page faults. */
    private static final List<String> TUNED_HEAP =
        List.of("-Xms256m", "-Xmx1g", "-XX:+AlwaysPreTouch", "-XX:+UseParallelGC", "-XX:ParallelGCThreads=1");
    /** The flag that {@code synod node} adds to {@code jvm.flags}. */
    private static final String NO_PERF_FILE = "-XX:+PerfDisableSharedMem";

    @Option(names = "--members", defaultValue = "3", description = "Members per cluster (default: ${DEFAULT-VALUE}).")
    private int members;

    @Option(
        names = "--forced",
        description = "Acknowledge a command once a majority has synced it to disk (fsync). Without this option, a " +
        "write to the page cache suffices, which survives process crashes but not machine crashes.")
    private boolean isForced;

    @Option(
        names = "--mtu",
        description = "Maximum datagram size in bytes (default: 8192, or 1408 in runs with the default options).")
    private Integer mtuLength;

    @Option(
        names = "--set", paramLabel = "NAME=VALUE",
        description = "Sets an option on Synod's members; transport.* also applies to clients. For another system, " +
        "prefix the option with that system's name and a dot.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
        names = "--state", paramLabel = "MIB", defaultValue = "0",
        description =
        "Size of a state machine that each Synod member hosts and snapshots, up to 1024 MiB (default: 0, for none).")
    private int stateMebibytes;

    @Option(
        names = "--jvm", paramLabel = "OPTION",
        description = "JVM options for each member and client, in addition to those that the system needs. They " +
        "replace -Xms256m -Xmx1g -XX:+AlwaysPreTouch -XX:+UseParallelGC -XX:ParallelGCThreads=1.")
    private List<String> jvmOptions = List.of();

    @Option(
        names = "--out", paramLabel = "DIR",
        description = "Directory for results, plots and journals (default: a timestamped directory in bench-results/).")
    private Path out = Path.of(
        "bench-results",
        LocalDateTime.now(ZoneId.systemDefault()).format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")));

    @Option(
        names = "--contenders", paramLabel = "DIR",
        defaultValue = "${sys:synod.bench.contenders:-jmh-bench/contenders}",
        hidden = true)
    private Path contenders;

    void check()
    {
        if (members < 1 || members > 9 || members % 2 == 0)
        {
            throw new ConfigException("--members=" + members + " must be odd and in [1, 9]");
        }
        if (stateMebibytes < 0 || stateMebibytes > 1024)
        {
            throw new ConfigException("--state=" + stateMebibytes + " must be in [0, 1024]");
        }
    }

    final ClassPaths classPaths()
    {
        return new ClassPaths(contenders);
    }

    final int members()
    {
        return members;
    }

    final boolean isForced()
    {
        return isForced;
    }

    final int mtuLength()
    {
        return mtuLengthOr(TUNED_MTU_LENGTH);
    }

    final int mtuLengthOr(final int otherwise)
    {
        return mtuLength == null ? otherwise : mtuLength;
    }

    final Map<String, String> settings()
    {
        final Map<String, String> all = new LinkedHashMap<>(settings);
        if (stateMebibytes > 0)
        {
            all.put(SynodContender.STATE, Integer.toString(stateMebibytes));
        }
        return all;
    }

    /** The JVM flags of a tuned run. */
    final List<String> jvmOptions()
    {
        final List<String> all = new ArrayList<>(jvmOptions.isEmpty() ? TUNED_HEAP : jvmOptions);
        all.addAll(List.of(NO_PERF_FILE, "-Dagrona.disable.bounds.checks=true", "-Djava.net.preferIPv4Stack=true"));
        return all;
    }

    /** The JVM flags of a run with the default options. */
    final List<String> plainJvmOptions()
    {
        final List<String> all = new ArrayList<>(jvmOptions);
        all.add(NO_PERF_FILE);
        return all;
    }

    /** Whether the command line changes an option, the MTU or a JVM flag. */
    final boolean hasOverrides()
    {
        return mtuLength != null || !jvmOptions.isEmpty() || !settings.isEmpty();
    }

    final Path out()
    {
        return out.toAbsolutePath();
    }
}
