// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.Locale;
import java.util.function.Consumer;

import io.synod.role.Limits;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.SimOptions;

/** The kinds of run that a seed can describe. */
public enum Scenario
{
    /** All faults, with fixed timeouts: {@link SimRun}. */
    FAULTS(1, 0),
    /**
     * All faults, with timeouts that adapt to the measured round-trip times. Only seeds that give all members the same
     * priority are allowed, because a transfer of leadership to a member with a better priority would count as a
     * needless election.
     */
    MEASURED(8, 1),
    /** Slow, distant links under overload: {@link WideAreaRun}. */
    WIDE_AREA(31, 0),
    /** All faults, with several logs on each node that sleep when they are idle: {@link ManyLogsRun}. */
    MANY_LOGS(7, 0),
    /** Named logs are created, dropped and moved under faults: {@link CatalogRun}. */
    CATALOG(17, 5),
    /** Named logs are altered and spread over zones under faults, and then a zone fails: {@link ZonesRun}. */
    ZONES(37, 11),
    /** Nodes are restarted and replaced as soon as all are ready: {@link RestartsRun}. */
    RESTARTS(41, 13),
    /** All faults, with producers and atomic appends: {@link ProducersRun}. */
    PRODUCERS(11, 4),
    /** State machines block, fall behind and diverge: {@link MachineFaultsRun}. */
    MACHINES(43, 7),
    /** All faults, with many requests in flight: {@link WideWindowsRun}. */
    WIDE_WINDOWS(13, 2),
    /** Directories go back or are wiped, founders are late, and nodes starve or are older: {@link HostsRun}. */
    HOSTS(47, 17),
    /** All faults, with conditional appends and filters: {@link SubjectsRun}. */
    SUBJECTS(19, 3),
    /** All faults, with applications that use whole clients: {@link ClientsRun}. */
    CLIENTS(23, 6);

    private final int seedsPerRun;
    private final int remainder;

    Scenario(final int seedsPerRun, final int remainder)
    {
        this.seedsPerRun = seedsPerRun;
        this.remainder = remainder;
    }

    /** Whether this scenario runs the seed when scenarios share a range of seeds. Slow scenarios run fewer. */
    public boolean takes(final long seed)
    {
        return Math.floorMod(seed, seedsPerRun) == remainder;
    }

    /** Whether a seed describes a valid run of this scenario. */
    public boolean allows(final long seed)
    {
        return this != MEASURED || SimOptions.draw(seed).priorityOf(1) == 0;
    }

    /** Runs a seed. {@code lines} receives the trace, unless it is null. */
    public SimReport run(final long seed, final Consumer<String> lines)
    {
        return switch (this)
        {
            case FAULTS -> SimRun.run(SimOptions.draw(seed), number -> true, lines);
            case MEASURED -> SimRun.run(
                measuredOptions(seed), number -> true, lines, cluster -> cluster.network.measure());
            case WIDE_AREA -> WideAreaRun.run(seed, lines);
            case MANY_LOGS -> ManyLogsRun.run(seed, false, lines);
            case CATALOG -> CatalogRun.run(seed, lines);
            case ZONES -> ZonesRun.run(seed, lines);
            case RESTARTS -> RestartsRun.run(seed, lines);
            case PRODUCERS -> ProducersRun.run(seed, lines);
            case MACHINES -> MachineFaultsRun.run(seed, lines);
            case WIDE_WINDOWS -> WideWindowsRun.run(seed, lines);
            case SUBJECTS -> SubjectsRun.run(seed, lines);
            case CLIENTS -> ClientsRun.run(seed, lines);
            case HOSTS -> HostsRun.run(seed, lines);
        };
    }

    public String command(final long seed)
    {
        return "./synod simulate --seed " + seed + (this == FAULTS ? "" : " --scenario " + this);
    }

    /** The name on the command line. */
    @Override
    public String toString()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Returns the options for {@link #MEASURED}. Two seeds in three allow large entries, to test probing: if more than
     * 4 KiB is unacknowledged at a timeout, the leader probes the peer instead of resending the entries.
     */
    private static SimOptions measuredOptions(final long seed)
    {
        final SimOptions drawn = SimOptions.draw(seed);
        final Limits limits = drawn.limits();
        final DiskOptions disks = drawn.disks();
        return seed % 3 == 0 ? drawn : drawn
            .withLimits(new Limits(limits.windowSlots(), 1 << 15, 6000, 5000, limits.maxSessions(),
                limits.rememberedRequests(), limits.fetchSlots(), limits.decidedMarkSlots()))
            .withDisks(new DiskOptions(1 << 17, disks.durability(), disks.rotten(), disks.rots(), disks.keptLength(),
                1 << 17, disks.heldLength()));
    }
}
