// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.network;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.synod.bench.load.Child;
import io.synod.bench.network.Rig;
import io.synod.bench.network.RigWriter.Interval;
import io.synod.bench.network.Shape;
import io.synod.bench.network.TcpFlow;
import io.synod.bench.network.Traffic;
import io.synod.bench.run.harness.Figures;

import static io.synod.bench.run.harness.Text.secondsSince;

/**
 * The measurements of {@code synod bench network}, and their targets. They run on a {@link Rig}, which is an emulated
 * wide-area network. Consecutive measurements share a warm cluster if possible.
 */
final class NetworkCases implements AutoCloseable
{
    private static final double NO_TARGET = Double.NaN;
    private static final int KIB = 1024;
    private static final int BYTES_IN_FLIGHT = 8 << 20;
    private static final int MAX_IN_FLIGHT = 32 * 1024;
    /** etcd rejects requests while 5,000 entries wait to be applied. */
    private static final int ETCD_IN_FLIGHT = 2048;
    private static final double TARGET_MB_PER_SECOND = 20;
    /** A packet of 1,500 bytes carries 1,448 bytes of a TCP stream. */
    private static final double TCP_OVERHEAD = 1500.0 / 1448;
    private static final int LEADER_TIMEOUT_MS = 300;
    private static final int FAILOVERS = 3;

    private final NetworkOptions options;
    private final RigHosts hosts;
    private final Rig rig;
    /** The throughput of each saturating load so far, in MB/s. Some later targets are computed from these rates. */
    private final Map<Saturation, Double> rates = new HashMap<>();
    private RigCluster cluster;
    private RigClient client;

    private record Saturation(Shape shape, int length)
    {
    }

    NetworkCases(final NetworkOptions options, final RigHosts hosts)
    {
        this.options = options;
        this.hosts = hosts;
        rig = hosts.rig;
    }

    /**
     * Saturates the cluster. Elections and the bytes on the links are counted beyond the measured time, until all
     * members have the last command.
     */
    Figures saturate(final Shape shape, final int length)
    {
        prepare(shape);
        final int elections = cluster.elections();
        final Traffic before = rig.traffic();
        client.write(length, inFlight(shape, length), 0);
        client.letRun(options.rampSeconds);
        final long cpuNs = cpuNs();
        final long relayCpuNs = rig.relayCpuNs();
        final Interval interval = client.measure(options.seconds);
        final double cpuShare = (double)(cpuNs() - cpuNs) / interval.durationNs();
        final double relayShare = (double)(rig.relayCpuNs() - relayCpuNs) / interval.durationNs();
        cluster.saveMetrics(hosts.newPath((shape + " " + length).replaceAll("\\W+", "-")));
        client.finish();
        cluster.awaitReplicated();
        final Traffic traffic = rig.traffic().since(before);

        final double rate = interval.perSecond() * length / 1e6;
        rates.put(new Saturation(shape, length), rate);
        final double sendMs = shape.megabits() == 0 ? 0 : length * 8e-3 / shape.megabits();
        final double linkBytes = Math.max(traffic.bytesTo(1), traffic.bytesTo(2));
        final double overheadTarget = shape.lossPercent() == 0 ? 1.3 : shape.lossPercent() <= 1 ? 1.5 : NO_TARGET;
        return new Figures()
            .atMost("elections %s", cluster.elections() - elections, 0)
            .atMost("longest gap %s ms", interval.longestGapNs() / 1e6, 1000 + 2 * sendMs)
            .atLeast("%s MB/s", rate, shape.equals(distant()) ? targetRate(length) : NO_TARGET)
            .atMost("link bytes per byte %s", linkBytes / length / client.acknowledged(),
                length == KIB ? overheadTarget : NO_TARGET)
            .add("CPU %s%", cpuShare * 100)
            .add("relay CPU %s%", relayShare * 100)
            .add("relay late %s ms", traffic.lateMs());
    }

    /**
     * Returns the number of commands to keep in flight. On a link with limited bandwidth, they amount to at most 8 s of
     * traffic, so that draining them does not take minutes.
     */
    private static int inFlight(final Shape shape, final int length)
    {
        final int bytes = Math.min(BYTES_IN_FLIGHT, shape.megabits() == 0 ? BYTES_IN_FLIGHT : shape.megabits() << 20);
        return Math.min(MAX_IN_FLIGHT, bytes / length);
    }

    private double targetRate(final int length)
    {
        final double withoutDelay = rates.getOrDefault(new Saturation(Shape.CLEAR, length), Double.MAX_VALUE);
        return Math.min(TARGET_MB_PER_SECOND, 0.7 * withoutDelay);
    }

    private Shape distant()
    {
        return Shape.of(options.distanceMs, 0);
    }

    Figures single(final Shape shape)
    {
        prepare(shape);
        client.write(100, 1, 0);
        client.letRun(options.rampSeconds);
        final Interval interval = client.measure(options.seconds);
        client.finish();
        return new Figures()
            .atMost("median %s ms", interval.medianGapNs() / 1e6, shape.roundTripMs() + 5)
            .add("longest %s ms", interval.longestGapNs() / 1e6);
    }

    /** Measures how a saturating load shares the link with a TCP transfer from host 0 to host 1. */
    Figures shareWithTcp(final Shape shape, final String algorithm)
    {
        prepare(shape);
        rig.useTcp(algorithm);
        final int elections = cluster.elections();
        client.write(KIB, inFlight(shape, KIB), 0);
        final double megabits;
        final double offeredMegabits;
        try (Child receiver = startTcp(1, "receive"); Child sender = startTcp(0, "send"))
        {
            sender.letRun(Duration.ofSeconds(options.rampSeconds));
            final long received = receiver.askNumber("");
            final Traffic before = rig.traffic();
            final long durationNs = client.measure(options.seconds).durationNs();
            megabits = (receiver.askNumber("") - received) * 8e3 / durationNs;
            offeredMegabits = rig.traffic().since(before).bytesTo(1) * 8e3 / durationNs;
        }
        final Figures figures = new Figures()
            .atMost("elections %s", cluster.elections() - elections, 0)
            .atLeast("TCP %s Mbit/s", megabits, shape.megabits() / 4.0)
            .add("Synod about %s Mbit/s", offeredMegabits - megabits * TCP_OVERHEAD);
        rig.shape(Shape.of(shape.roundTripMs(), 0));
        client.finish();
        return figures;
    }

    private Child startTcp(final int host, final String role)
    {
        final Child end =
            hosts.start(host, "tcp-" + role, options.classPath(), TcpFlow.class, List.of(role, Rig.address(1)));
        end.awaitRunning();
        return end;
    }

    /** Measures etcd. Each load gets a new cluster, because the database would otherwise reach its default quota. */
    Figures etcd(final Shape shape, final int length, final String algorithm)
    {
        rig.shape(shape);
        rig.useTcp(algorithm);
        try (RigEtcd etcd = new RigEtcd(hosts))
        {
            final RigClient writer = etcd.start(options.classPaths().of("etcd"));
            writer.write(length, Math.min(ETCD_IN_FLIGHT, inFlight(shape, length)), 0);
            final int elections = etcd.elections();
            writer.letRun(options.rampSeconds + options.warmUpSeconds / 3);
            final Traffic before = rig.traffic();
            final Interval interval = writer.measure(options.seconds);
            final Traffic traffic = rig.traffic().since(before);
            final long linkBytes = Math.max(traffic.bytesTo(0), Math.max(traffic.bytesTo(1), traffic.bytesTo(2)));
            final double rate = interval.perSecond() * length / 1e6;
            final Figures figures = new Figures()
                .add("elections %s", etcd.elections() - elections)
                .add("longest gap %s ms", interval.longestGapNs() / 1e6)
                .add("%s MB/s", rate)
                .add("busiest link %s MB/s", linkBytes * 1e3 / interval.durationNs());
            final Double synod = rates.get(new Saturation(shape, length));
            return synod == null ? figures : figures.atLeast("Synod %s MB/s", synod, 2 * rate);
        }
    }

    /** Measures how a steady load is affected when the client's NAT changes its mappings. */
    Figures nat()
    {
        prepare(distant());
        rig.renewNat();
        try (RigClient remote = cluster.connect(Rig.PRIVATE))
        {
            remote.write(100, KIB, 200);
            remote.awaitMore(400);
            remote.mark();
            rig.renewNat();
            remote.awaitMore(400);
            return new Figures()
                .atLeast("new mappings %s", rig.natMappings(), 1)
                .add("longest gap %s ms", remote.mark().longestGapNs() / 1e6);
        }
    }

    /**
     * Measures how member 2 catches up after missing part of the log. The time is measured from the member's startup,
     * so it includes the slow start of congestion control.
     */
    Figures catchUp()
    {
        prepare(Shape.CLEAR);
        final long first = cluster.ask(0, "decided");
        cluster.launcher.stop(2);
        // Limit the rate, so that the amount written stays close to --transfer.
        client.write(KIB, KIB, 40_000);
        client.awaitMore(options.transferMegabytes * 1_000_000L / KIB);
        client.finish();
        final long last = cluster.ask(0, "decided");
        return transfer("decided", last, (last - first) * KIB);
    }

    /** Measures how member 2 catches up after missing commands that the others have deleted. */
    Figures snapshot()
    {
        close();
        try
        {
            start(
                Map.of("segmentLength", "4m", "retention.snapshotInterval", "8m", "retention.bytes", "0"),
                options.transferMegabytes);
            cluster.launcher.stop(2);
            client.write(KIB, KIB, 8_000);
            cluster.awaitAtLeast(0, "metric synod_first_sequence", 2);
            cluster.awaitAtLeast(1, "metric synod_first_sequence", 2);
            client.finish();
            client.letRun(options.rampSeconds);
            final long bytes = options.transferMegabytes * 1_000_000L;
            return transfer("restored", bytes, bytes);
        }
        finally
        {
            close();
        }
    }

    private Figures transfer(final String request, final long goal, final long bytes)
    {
        rig.shape(distant());
        final Traffic before = rig.traffic();
        cluster.launcher.start(2).awaitRunning();
        final long startNs = System.nanoTime();
        final double tenthSeconds = awaitSent(before, bytes / 10, startNs);
        final double halfSeconds = awaitSent(before, bytes / 2, startNs);
        cluster.awaitAtLeast(2, request, goal);
        final double seconds = secondsSince(startNs);
        return new Figures()
            .atLeast("%s MB/s", bytes / 1e6 / seconds, targetRate(KIB) / 2)
            .add("%s MB", bytes / 1e6)
            .add("a tenth after %s s", tenthSeconds)
            .add("half after %s s", halfSeconds)
            .add("all after %s s", seconds)
            .add("link bytes per byte %s", (double)rig.traffic().since(before).bytesTo(2) / bytes);
    }

    /** Waits until this many bytes have been sent to member 2, and returns the seconds since {@code startNs}. */
    private double awaitSent(final Traffic before, final long bytes, final long startNs)
    {
        RigHosts.await(
            "member 2 gets " + bytes + " bytes", client.process(),
            () -> rig.traffic().since(before).bytesTo(2) >= bytes);
        return secondsSince(startNs);
    }

    /** Kills the leader under a steady load. The client stays in the old leader's region, far from the new one. */
    Figures failOver(final Shape shape)
    {
        final double[] gapsMs = new double[FAILOVERS];
        for (int i = 0; i < FAILOVERS; i++)
        {
            prepare(shape);
            client.write(100, KIB, 200);
            client.awaitMore(400);
            client.mark();
            cluster.launcher.kill(0);
            client.awaitMore(200);
            gapsMs[i] = client.mark().longestGapNs() / 1e6;
            client.finish();
            cluster.launcher.start(0).awaitRunning();
            cluster.awaitAtLeast(0, "metric synod_caught_up", 1);
        }
        Arrays.sort(gapsMs);
        return new Figures()
            .atMost("median gap %s ms", gapsMs[FAILOVERS / 2], LEADER_TIMEOUT_MS + 4 * shape.roundTripMs())
            .add("shortest %s ms", gapsMs[0])
            .add("longest %s ms", gapsMs[FAILOVERS - 1]);
    }

    /** Measures the effect of links between members that silently drop full-size datagrams. */
    Figures smallMtu(final Shape shape)
    {
        try
        {
            prepare(shape);
            final int elections = cluster.elections();
            client.write(2000, 1, 0);
            client.awaitMore(1);
            final Interval first = client.mark();
            final Interval later = client.measure(options.seconds);
            return new Figures()
                .atMost("elections %s", cluster.elections() - elections, 0)
                .add("first command of 2,000 B %s ms", first.longestGapNs() / 1e6)
                .atMost("then median %s ms", later.commands() == 0 ? Double.NaN : later.medianGapNs() / 1e6,
                    shape.roundTripMs() + 5);
        }
        finally
        {
            // Discard the cluster, because its members have switched to shorter datagrams, and would keep using them.
            close();
        }
    }

    /** Measures throughput over plain veth links. The caller must have called {@link Rig#bypassRelay}. */
    Figures overVeth(final int length)
    {
        prepare(Shape.CLEAR);
        final int elections = cluster.elections();
        client.write(length, Math.min(options.window, inFlight(Shape.CLEAR, length)), 0);
        client.letRun(options.rampSeconds);
        final long cpuNs = cpuNs();
        final Interval interval = client.measure(options.seconds);
        final double cpuMicros = (cpuNs() - cpuNs) / 1e3;
        client.finish();
        return new Figures()
            .atMost("elections %s", cluster.elections() - elections, 0)
            .add("%s per second", interval.perSecond())
            .add("%s MB/s", interval.perSecond() * length / 1e6)
            .add("%s us of CPU per command", cpuMicros / interval.commands());
    }

    private long cpuNs()
    {
        return cluster.launcher.members().stream().mapToLong(Child::cpuNs).sum() + client.process().cpuNs();
    }

    /** Ensures that an idle, warm cluster is running and that member 0 leads. Then applies the shape to the links. */
    private void prepare(final Shape shape)
    {
        if (cluster == null)
        {
            start(Map.of("retention.bytes", "512m"), 0);
            for (final int length : options.payloads)
            {
                client.write(length, Math.min(KIB, inFlight(Shape.CLEAR, length)), 0);
                client.letRun(options.warmUpSeconds / options.payloads.size());
                client.finish();
            }
        }
        cluster.settle();
        rig.shape(shape);
        // Lets the members measure the new round trip.
        client.letRun(1);
    }

    private void start(final Map<String, String> retention, final int snapshotMegabytes)
    {
        final Map<String, String> settings = new LinkedHashMap<>(retention);
        settings.putAll(options.overrides);
        rig.shape(Shape.CLEAR);
        cluster = new RigCluster(hosts, options.classPath(), settings, snapshotMegabytes);
        cluster.start();
        client = cluster.connect(Rig.NEAR);
    }

    /** Stops the cluster. The next case starts a new one. */
    @Override
    public void close()
    {
        if (cluster != null)
        {
            cluster.close();
            cluster = null;
        }
    }
}
