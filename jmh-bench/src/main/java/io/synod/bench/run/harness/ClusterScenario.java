// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.util.List;
import java.util.Map;

import picocli.CommandLine.Mixin;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;

/** A benchmark command that runs a custom measurement on a cluster configured by {@link ClusterOptions}. */
public abstract class ClusterScenario extends Scenario
{
    @Mixin
    public ClusterOptions options;

    protected final void onCluster(final String system, final Cluster.Measurement measurement) throws Exception
    {
        onCluster(system, options.settings(), options.tunedJvmOptions(), measurement);
    }

    /** Runs a measurement on a new cluster, and then adds the cluster's settings to the report. */
    protected final void onCluster(
        final String system, final Map<String, String> settings, final List<String> jvmOptions,
        final Cluster.Measurement measurement) throws Exception
    {
        options.check();
        reportFile = options.out().resolve("report.md");
        final Build build = options.classPaths().build(system);
        final ClusterSetup setup = new ClusterSetup(
            options.members, Cluster.findPorts(options.members + 1), options.out().resolve(system), options.isForced,
            options.mtuLengthOr(ClusterOptions.TUNED_MTU_LENGTH), FailOver.DEFAULT, settings);
        Cluster.run(build, setup, jvmOptions, measurement);
        output("%n%d members; %s. `%s`%n%n- %s: %s%n- JVM flags: %s", options.members, machine(), command(), system,
            build.contender().settings(setup), build.describeFlags(jvmOptions));
    }
}
