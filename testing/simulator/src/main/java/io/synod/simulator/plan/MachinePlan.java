// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.agrona.BitUtil;

import io.synod.journal.Durability;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.role.Limits;
import io.synod.role.Timing;

/**
 * The plan of a {@code MachineRun}: its settings, the requests of its clients, and its faults. When a failing run is
 * minimized, some requests are omitted.
 *
 * @param seed     determines everything that the other fields leave open.
 * @param longest  length of the longest command or query, including omitted ones.
 * @param commands the commands of each submitting client, in order; null for an omitted one.
 * @param queries  the queries of each querying client, in order; null for an omitted one.
 * @param programs number of clients that run a program.
 */
public record MachinePlan(
    long seed,
    MachineSettings settings,
    int longest,
    List<List<byte[]>> commands,
    List<List<byte[]>> queries,
    int programs)
{
    private static final long MS = 1_000_000L;
    private static final int MIN_BATCH_LENGTH = 512;
    private static final int STEP_FACTOR = 10;
    private static final int MAX_FAULTS = 8;
    private static final int MAX_PROGRAM_FAULTS = 4;
    /** Connections reserved for each program: one for each kind of request that its log offers. */
    private static final int CONNECTIONS = 3;
    private static final double MAX_RATE = 1.1;
    /** The maximum number of clock jumps. It is low, because a program may tolerate only a few jumps per lease. */
    private static final int MAX_CLOCK_STEPS = 2;
    private static final int MAX_DEPOSED = 8;
    private static final int MAX_RESTORES = 2;
    private static final long CLOCK_STEP_NS = 4_000 * MS;

    public SimOptions options()
    {
        final SimRandom random = new SimRandom(seed, "machines");
        final boolean hasFaults = settings.hasFaults();
        // Allow extra connections, because a crashed process's connections stay open until they time out.
        final int connected = programs == 0 ? 0 : CONNECTIONS * (programs + MAX_PROGRAM_FAULTS);
        final int clients = commands.size() + queries.size() + connected;
        final int maxBatchLength = BitUtil.findNextPositivePowerOfTwo(
            Math.max(MIN_BATCH_LENGTH, BatchDescriptor.alignedLength(longest)));
        final Timing timing = Timing.ofHeartbeat(random.between(40 * MS, 100 * MS));
        final long heartbeatNs = timing.heartbeatIntervalNs();
        final double maxRate =
            programs > 0 || SimOptions.hasLeases(seed) ? SimOptions.MAX_RATE_WITH_LEASES : MAX_RATE;
        final boolean isLossy = hasFaults && random.chance(0.5);
        final int segmentLength = maxBatchLength * 8;
        return new SimOptions(
            seed,
            new Membership(1, MemberSet.ofFirst(settings.members()), MemberSet.EMPTY,
                Quorum.majority(settings.members())),
            timing,
            new Limits(random.pick(4, 16, 64), 4L * maxBatchLength, maxBatchLength, longest, 4 * clients + 4, 16, 16,
                16),
            length() * (long)random.between(8, 16) * timing.leaderTimeoutNs(),
            isLossy ? random.between(0.0, 0.1) : 0,
            isLossy ? random.between(0.0, 0.1) : 0,
            isLossy ? random.between(0.0, 0.05) : 0,
            random.between(MS / 10, heartbeatNs / 8),
            isLossy ? random.between(0.0, 0.02) : 0,
            random.between(MS / 20, heartbeatNs / 8),
            new ClientOptions(0, heartbeatNs / 4, 0, 0, 4 * timing.leaderTimeoutNs(), 4 * clients + 4, 64, 64, 0,
                hasFaults ? 1 : 0),
            0,
            // The number of link changes. Leader leases are enabled only if it is nonzero.
            hasFaults ? 1 : 0,
            0,
            0,
            hasFaults ? random.between(1.0, maxRate) : 1,
            0,
            new DiskOptions(segmentLength, hasFaults && random.chance(0.7) ? Durability.FLUSHED : Durability.WRITTEN,
                0, 0, 0, segmentLength / random.pick(1, 2, 2, 8), Long.MAX_VALUE),
            programs > 0);
    }

    /**
     * Returns the factor by which the fault phase is lengthened, so that faults continue until slow programs finish. If
     * the programs finish early, so does the run.
     */
    private int length()
    {
        final boolean hasOnlyPrograms = programs > 0 && commands.isEmpty() && queries.isEmpty();
        // An upgrade takes seconds, and faults should continue after it.
        return (hasOnlyPrograms ? new SimRandom(seed, "length").pick(1, 2, 8) : 1) * (settings.hasUpgrade() ? 2 : 1);
    }

    /**
     * The faults of this run, in order of time. Elements with the same number are parts of one fault, such as cutting a
     * link and healing it.
     */
    public List<Fault> faults()
    {
        final SimOptions options = options();
        final SimRandom random = new SimRandom(seed, "machineFaults");
        final List<Fault> faults = new ArrayList<>();
        final int count = settings.hasFaults() ? random.between(0, length() * MAX_FAULTS) : 0;
        for (int number = 1; number <= count; number++)
        {
            add(faults, number, options, random);
        }
        addForPrograms(faults, count, options);
        addClockSteps(faults, options);
        addRestores(faults, options);
        addDeposedLeaders(faults, options);
        faults.removeIf(fault -> settings.hasSteadyClocks() && fault.kind() == Fault.Kind.CLOCK_STEP);
        faults.sort(Comparator.comparingLong(Fault::timeNs));
        return faults;
    }

    /** Adds client crashes and pauses of all lengths, to test programs that hold leases. */
    private void addForPrograms(final List<Fault> faults, final int before, final SimOptions options)
    {
        final SimRandom random = new SimRandom(seed, "programFaults");
        final int count = settings.hasFaults() && programs > 0 ? random.between(0, length() * MAX_PROGRAM_FAULTS) : 0;
        for (int number = before + 1; number <= before + count; number++)
        {
            final long timeNs = random.between(0, options.safetyNs());
            final long durationNs = random.exponential(random.pick(1, 4, 16) * options.timing().leaderTimeoutNs() / 2);
            final Fault.Kind kind = random.chance(0.7) ? Fault.Kind.CLIENT_PAUSE : Fault.Kind.CLIENT_VANISH;
            faults.add(new Fault(number, timeNs, kind, random.between(0, settings.members() - 1),
                random.between(0, Integer.MAX_VALUE - 1), durationNs));
        }
    }

    /** Adds forward clock jumps, to test programs that hold leases. */
    private void addClockSteps(final List<Fault> faults, final SimOptions options)
    {
        final SimRandom random = new SimRandom(seed, "clockSteps");
        final int count = settings.hasFaults() && programs > 0 ? random.between(0, MAX_CLOCK_STEPS) : 0;
        final int before = faults.stream().mapToInt(Fault::number).max().orElse(0);
        for (int number = before + 1; number <= before + count; number++)
        {
            faults.add(new Fault(number, random.between(0, options.safetyNs()), Fault.Kind.CLOCK_STEP,
                random.between(0, settings.members() - 1), 0, random.exponential(CLOCK_STEP_NS)));
        }
    }

    /**
     * Adds faults that make queries reach a leader that has just been deposed. The faults are timed so that this leader
     * learns of its successor before the querying client fails over.
     */
    private void addDeposedLeaders(final List<Fault> faults, final SimOptions options)
    {
        final SimRandom random = new SimRandom(seed, "deposedLeaders");
        final int count = settings.hasFaults() && !queries.isEmpty() ? random.between(0, MAX_DEPOSED) : 0;
        final int before = faults.stream().mapToInt(Fault::number).max().orElse(0);
        final long timeoutNs = options.timing().leaderTimeoutNs();
        for (int number = before + 1; number <= before + count; number++)
        {
            final long timeNs = random.between(timeoutNs, options.safetyNs());
            final int next = random.between(0, settings.members() - 1);
            final long durationNs = random.between(timeoutNs / 8, timeoutNs);
            faults.add(new Fault(number, timeNs, Fault.Kind.CUT_LEADER, 0, 0, 0));
            faults.add(new Fault(number, timeNs + 1, Fault.Kind.CAMPAIGN, next, 0, 0));
            faults.add(new Fault(number, timeNs + durationNs, Fault.Kind.HEAL_ALL, 0, 0, 0));
            // Cut querying clients off from the new leader, or they would switch to it as fast as the writers.
            for (int asker = 0; asker < queries.size(); asker++)
            {
                faults.add(
                    new Fault(number, timeNs, Fault.Kind.CLIENT_CUT, next, commands.size() + asker, 2 * durationNs));
            }
        }
    }

    private void addRestores(final List<Fault> faults, final SimOptions options)
    {
        final SimRandom random = new SimRandom(seed, "restores");
        final int count = settings.hasRestores() ? random.between(1, length() * MAX_RESTORES) : 0;
        final int before = faults.stream().mapToInt(Fault::number).max().orElse(0);
        for (int number = before + 1; number <= before + count; number++)
        {
            faults.add(new Fault(number, random.between(0, options.safetyNs()), Fault.Kind.RESTORE, 0, 0,
                random.exponential(random.pick(1, 4, 16) * options.timing().leaderTimeoutNs() / 2)));
        }
    }

    private void add(final List<Fault> faults, final int number, final SimOptions options, final SimRandom random)
    {
        final long timeNs = random.between(options.timing().leaderTimeoutNs(), options.safetyNs());
        final int member = random.between(0, settings.members() - 1);
        final int other = (member + random.between(1, Math.max(1, settings.members() - 1))) % settings.members();
        final int any = random.between(0, Integer.MAX_VALUE - 1);
        final long durationNs = random.exponential(2 * options.timing().leaderTimeoutNs());
        final int dice = random.between(0, 99);
        if (dice < 30)
        {
            faults.add(new Fault(number, timeNs, Fault.Kind.CRASH, member, 0, durationNs));
        }
        else if (dice < 36)
        {
            faults.add(new Fault(number, timeNs, Fault.Kind.CRASH_INSIDE, member, random.between(1, 40), durationNs));
        }
        else if (dice < 44)
        {
            faults.add(new Fault(number, timeNs, Fault.Kind.CRASH_ALL, member, 0, durationNs));
        }
        else if (dice < 65)
        {
            // Isolate the member, or cut its link to one peer.
            faults.add(dice < 57 ? new Fault(number, timeNs, Fault.Kind.SHAPE, member, Shapes.ISOLATE, 0) :
                new Fault(number, timeNs, Fault.Kind.CUT, member, other, 0));
            faults.add(new Fault(number, timeNs + durationNs, Fault.Kind.HEAL_ALL, member, 0, 0));
        }
        else
        {
            final Fault.Kind kind = dice < 73 ? Fault.Kind.PAUSE : dice < 77 ? Fault.Kind.HAND_OVER :
                dice < 80 ? Fault.Kind.CLOCK_STEP : dice < 83 ? Fault.Kind.EXPIRE : dice < 89 ? Fault.Kind.CLIENT_CUT :
                dice < 93 ? Fault.Kind.CLIENT_LOSS : dice < 97 ? Fault.Kind.CLIENT_PAUSE : Fault.Kind.CLIENT_VANISH;
            // Programs hold leases for seconds, so a clock jump must be large to affect them.
            final long amountNs = kind == Fault.Kind.CLOCK_STEP && programs > 0 ? STEP_FACTOR * durationNs : durationNs;
            faults.add(new Fault(number, timeNs, kind, member, kind == Fault.Kind.HAND_OVER ? other : any, amountNs));
        }
    }
}
