// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import io.synod.bench.load.RunFailure;
import io.synod.bench.network.Rig;
import io.synod.bench.network.Shape;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Figures;
import io.synod.bench.run.harness.Scenario;

/** Runs the selected {@link NetworkCases}, and prints a line as each one ends. */
@Command(
    name = "network",
    description = "Measures three members over emulated links with delay, loss, bandwidth limits and NAT, and prints " +
    "each figure with its target. Needs root on Linux, cc and ip. Exits with 1 if a case could not be completed.")
public final class NetworkCommand extends Scenario
{
    /** The cases, in the order in which they run. Those that restart members or rewire the network come last. */
    enum Kind
    {
        baseline, saturate, narrow, single, tcp, nat, catchup, failover, mtu, snapshot, etcd, veth
    }

    @Parameters(
        paramLabel = "CASE",
        description = {
            "The cases to run (default: all but etcd and veth):",
            "baseline: saturating load without delay",
            "saturate: the same for each --rtt and --loss",
            "narrow: the same on 2 Mbit/s",
            "single: one command at a time",
            "tcp: a TCP flow shares 20 Mbit/s",
            "nat: a client's NAT mapping changes (needs nft)",
            "catchup, snapshot: a member returns",
            "failover: the leader is killed",
            "mtu: packets above 1,400 bytes are dropped",
            "etcd: etcd under the saturating load",
            "veth: throughput without the relay (needs ethtool)" })
    private Set<Kind> kinds = EnumSet.range(Kind.baseline, Kind.snapshot);

    @Mixin
    private NetworkOptions options;

    private NetworkCases cases;
    private int completed;
    private int missed;
    private int failed;

    @Override
    protected void run() throws IOException
    {
        check();
        final Path directory = Files.createDirectories(Cluster.requireNew(options.out()));
        reportFile = directory.resolve("network.txt");
        try (Rig rig = Rig.create(directory);
            NetworkCases opened = new NetworkCases(options, new RigHosts(rig, directory, options.jvm)))
        {
            cases = opened;
            output("%s", command());
            EnumSet.copyOf(kinds).forEach(kind -> run(kind, rig));
            output("%d cases completed, %d of them missed a target; %d failed. Logs and metrics are in %s", completed,
                missed, failed, directory);
        }
        exitCode = failed == 0 ? 0 : 1;
    }

    private void check()
    {
        options.check();
        final List<String> programs = kinds.stream().flatMap(kind -> switch (kind)
        {
            case nat -> Stream.of("nft");
            case etcd -> Stream.of("etcd");
            case veth -> Stream.of("ethtool");
            default -> Stream.<String>empty();
        }).toList();
        Rig.obstacle(programs).ifPresent(obstacle -> require(false, obstacle));
        require(!kinds.contains(Kind.etcd) || options.classPaths().isBuilt("etcd"),
            "etcd needs its Java client: run ./mvnw -Pcontenders -DskipTests package");
    }

    private void run(final Kind kind, final Rig rig)
    {
        final int distanceMs = options.distanceMs;
        final List<Shape> distances = options.roundTrips.stream().map(ms -> Shape.of(ms, 0)).toList();
        final Shape shared = new Shape(distanceMs, 0, 20, 0);
        final Shape tunnel = new Shape(distanceMs, 0, 0, 1400);
        switch (kind)
        {
            case baseline -> saturate(kind, Shape.CLEAR);
            case saturate ->
                options.roundTrips.forEach(ms -> options.losses.forEach(loss -> saturate(kind, Shape.of(ms, loss))));
            case narrow -> saturate(kind, new Shape(distanceMs, 0, 2, 0));
            case single -> distances.forEach(shape -> report("single, " + shape, () -> cases.single(shape)));
            case tcp -> options.tcpAlgorithms.forEach(tcp ->
                report("tcp " + tcp + ", " + shared, () -> cases.shareWithTcp(shared, tcp)));
            case nat -> report("nat, " + distanceMs + " ms", cases::nat);
            case catchup -> report("catchup, " + distanceMs + " ms", cases::catchUp);
            case failover -> distances.forEach(shape -> report("failover, " + shape, () -> cases.failOver(shape)));
            case mtu -> report("mtu, " + tunnel, () -> cases.smallMtu(tunnel));
            case snapshot -> report("snapshot, " + distanceMs + " ms", cases::snapshot);
            case etcd ->
            {
                cases.close();
                options.tcpAlgorithms.forEach(tcp -> options.losses.forEach(loss -> etcd(tcp, loss)));
            }
            case veth ->
            {
                cases.close();
                rig.bypassRelay();
                options.payloads.forEach(length -> report("veth, " + length + " B", () -> cases.overVeth(length)));
            }
            default -> throw new IllegalStateException("unknown case " + kind);
        }
    }

    private void saturate(final Kind kind, final Shape shape)
    {
        options.payloads.forEach(length ->
            report(kind + ", " + shape + ", " + length + " B", () -> cases.saturate(shape, length)));
    }

    private void etcd(final String tcp, final double loss)
    {
        final Shape shape = Shape.of(options.distanceMs, loss);
        options.payloads.forEach(length ->
            report("etcd with " + tcp + ", " + shape + ", " + length + " B", () -> cases.etcd(shape, length, tcp)));
    }

    private void report(final String title, final Supplier<Figures> measurement)
    {
        try
        {
            final Figures figures = measurement.get();
            completed++;
            missed += figures.hasMissed() ? 1 : 0;
            output("%s: %s", title, figures);
        }
        catch (final RunFailure ex)
        {
            failed++;
            output("%s: FAILED: %s", title, ex.getMessage());
            cases.close();
        }
    }
}
