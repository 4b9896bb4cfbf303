// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import picocli.CommandLine.Option;

/** The options of all commands that start member processes. */
public class RunOptions
{
    /** Disables the JVM's memory-mapped counters file, which can cause stalls. {@code synod node} does so too. */
    static final String NO_PERF_FILE = "-XX:+PerfDisableSharedMem";

    @Option(
        names = "--set", paramLabel = "NAME=VALUE",
        description = "Sets an option on Synod's members; transport.* and keys also apply to clients. For another " +
            "system, prefix the option with that system's name and a dot.")
    public Map<String, String> overrides = new LinkedHashMap<>();

    @Option(
        names = "--jvm", paramLabel = "OPTION",
        description = "A JVM option for each member and client process. In tuned runs, these options replace " +
            "-Xms256m -Xmx1g -XX:+AlwaysPreTouch -XX:+UseParallelGC -XX:ParallelGCThreads=1.")
    public List<String> jvm = List.of();

    @Option(
        names = "--out", paramLabel = "DIR",
        description = "Directory for results, logs and journals (default: a timestamped directory in bench-results/).")
    private Path out = Path.of("bench-results",
        LocalDateTime.now(ZoneId.systemDefault()).format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")));

    @Option(
        names = "--contenders", paramLabel = "DIR", hidden = true,
        defaultValue = "${sys:synod.bench.contenders:-jmh-bench/contenders}")
    private Path contenders;

    public Path out()
    {
        return out.toAbsolutePath();
    }

    public ClassPaths classPaths()
    {
        return new ClassPaths(contenders);
    }

    public List<String> plainJvmOptions()
    {
        return Stream.concat(jvm.stream(), Stream.of(NO_PERF_FILE)).toList();
    }
}
