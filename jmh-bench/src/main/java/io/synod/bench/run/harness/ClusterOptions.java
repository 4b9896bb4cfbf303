// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import picocli.CommandLine.Option;

import io.synod.bench.synod.SynodContender;

/** The options of the commands that let the user describe the cluster. */
public class ClusterOptions extends RunOptions
{
    public static final int TUNED_MTU_LENGTH = 8192;
    /** The heap is pretouched, because otherwise the first collections wait 100 ms or more for page faults. */
    private static final List<String> TUNED_HEAP =
        List.of("-Xms256m", "-Xmx1g", "-XX:+AlwaysPreTouch", "-XX:+UseParallelGC", "-XX:ParallelGCThreads=1");

    @Option(names = "--members", description = "Members per cluster (default: ${DEFAULT-VALUE}).")
    public int members = 3;

    @Option(
        names = "--forced",
        description = "Acknowledge a command once a majority has synced it to disk (fsync). Without this option, a " +
            "write to the page cache suffices, which survives process crashes but not machine crashes.")
    public boolean isForced;

    @Option(
        names = "--mtu",
        description = "Maximum datagram size in bytes (default: 8192, or 1408 in runs with the default options).")
    private Integer mtuLength;

    @Option(
        names = "--state", paramLabel = "MIB",
        description = "Size of a state machine that each Synod member hosts and snapshots, up to 1024 MiB " +
            "(default: 0, for none).")
    private int stateMebibytes;

    public void check()
    {
        Scenario.require(members >= 1 && members <= 9 && members % 2 == 1,
            "--members=" + members + " must be odd and in [1, 9]");
        Scenario.requireRange("--state", stateMebibytes, 0, 1024);
    }

    public int mtuLengthOr(final int otherwise)
    {
        return mtuLength == null ? otherwise : mtuLength;
    }

    /** The options for Synod's members. */
    public Map<String, String> settings()
    {
        final Map<String, String> all = new LinkedHashMap<>(overrides);
        if (stateMebibytes > 0)
        {
            all.put(SynodContender.STATE, Integer.toString(stateMebibytes));
        }
        return all;
    }

    public List<String> tunedJvmOptions()
    {
        final List<String> all = new ArrayList<>(jvm.isEmpty() ? TUNED_HEAP : jvm);
        all.addAll(List.of(NO_PERF_FILE, "-Dagrona.disable.bounds.checks=true", "-Djava.net.preferIPv4Stack=true"));
        return all;
    }

    /** Whether the command line changes an option, the MTU or a JVM flag. */
    public boolean hasOverrides()
    {
        return mtuLength != null || !jvm.isEmpty() || !overrides.isEmpty();
    }
}
