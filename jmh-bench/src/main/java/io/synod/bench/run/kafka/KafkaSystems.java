// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.kafka;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import picocli.CommandLine.Option;

import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.ClassPaths;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.RunOptions;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;

/** The systems that benchmarks of Kafka's clients compare: three servers each, with their default options. */
public final class KafkaSystems
{
    public static final String KAFKA = "kafka";

    public static final String GATEWAY = "kafka-gateway";
    private static final int MEMBERS = 3;

    @Option(
        names = "--systems", split = ",", paramLabel = "NAME", defaultValue = GATEWAY + "," + KAFKA,
        description = "The systems, in alternating turns (default: ${DEFAULT-VALUE}).")
    private List<String> names;

    /** See {@link ClassPaths#builds} for {@code older}. */
    List<Build> builds(final RunOptions options, final Path older)
    {
        for (final String name : names)
        {
            Scenario.require(KAFKA.equals(name) || GATEWAY.equals(name),
                "--systems=" + name + " must be kafka-gateway or kafka");
            Scenario.require(options.classPaths().isBuilt(name) && options.classPaths().isBuilt(KAFKA),
                name + " is not built: run ./mvnw -Pcontenders -DskipTests package");
        }
        return options.classPaths().builds(names, older);
    }

    public static ClusterSetup setup(final RunOptions options, final Build build, final int run)
    {
        final boolean isSynod = GATEWAY.equals(build.contender().name());
        final Map<String, String> settings = new LinkedHashMap<>();
        if (isSynod)
        {
            settings.putAll(Profile.DEFAULT.settings());
            settings.putAll(options.overrides);
        }
        return new ClusterSetup(
            MEMBERS, Cluster.findPorts(MEMBERS), options.out().resolve(build.name() + "-" + run), isSynod,
            Profile.ETHERNET_MTU_LENGTH, FailOver.DEFAULT, settings);
    }
}
