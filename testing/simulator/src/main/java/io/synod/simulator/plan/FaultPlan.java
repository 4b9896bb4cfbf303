// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The faults of a run, chosen at random from its seed before the run begins. */
public final class FaultPlan
{
    private static final int SHAPES = 9;
    /** Multiplies the length of the fault phase, to give a duration that outlasts the run. */
    private static final int FOREVER = 1000;

    private final SimOptions options;
    private final long timeoutNs;
    private final List<Fault> plan = new ArrayList<>();

    private FaultPlan(final SimOptions options)
    {
        this.options = options;
        timeoutNs = options.timing().leaderTimeoutNs();
        final SimRandom random = new SimRandom(options.seed(), "faults");
        repeat(options.crashes(), () -> addCrash(random));
        repeat(options.linkChanges(), () -> addLinkChange(random));
        repeat(options.otherFaults(), () -> addOther(random));
        addCampaigns(random);
        repeat(options.disks().rots(), () -> addRot(random));
        final SimRandom ofClients = new SimRandom(options.seed(), "clientFaults");
        repeat(options.clients().faults(), () -> addClientFault(ofClients));
        addLostLeaders(new SimRandom(options.seed(), "lostLeaders"));
        addMembershipChanges(new SimRandom(options.seed(), "memberships"));
        addRestores(new SimRandom(options.seed(), "restores"));
        addFullDisks(new SimRandom(options.seed(), "fullDisks"));
    }

    /** Returns the faults of a run in time order. Includes only those whose numbers {@code isKept} accepts. */
    public static List<Fault> draw(final SimOptions options, final IntPredicate isKept)
    {
        final List<Fault> plan = new FaultPlan(options).plan;
        plan.removeIf(fault -> !isKept.test(fault.number()));
        plan.sort(Comparator.comparingLong(Fault::timeNs));
        return plan;
    }

    /**
     * Adds unnecessary elections, started either by random members or always by the same one. Sometimes the candidate
     * is isolated before it wins, and campaigns again with a new ballot. It may then receive delayed promises for its
     * old ballot, but, being isolated, none for the new one.
     */
    private void addCampaigns(final SimRandom random)
    {
        final int repeatedCandidate = anyMember(random);
        final boolean isOne = random.chance(0.5);
        for (int i = 0; i < options.campaigns(); i++)
        {
            final int member = isOne ? repeatedCandidate : anyMember(random);
            final long timeNs = random.between(0L, options.safetyNs());
            plan.add(new Fault(plan.size(), timeNs, Fault.Kind.CAMPAIGN, member, 0, 0));
            if (random.chance(0.4) && timeNs < options.safetyNs() - 6 * timeoutNs)
            {
                final long cutNs = timeNs + random.exponential(4 * options.delayNs() + options.diskNs());
                final long againNs = cutNs + random.between(timeoutNs, 5 * timeoutNs);
                plan.add(new Fault(plan.size(), cutNs, Fault.Kind.SHAPE, member, Shapes.ISOLATE, 0));
                plan.add(new Fault(plan.size(), againNs, Fault.Kind.CAMPAIGN, member, 0, 0));
            }
        }
    }

    private void addRot(final SimRandom random)
    {
        int member = anyMember(random);
        while ((options.disks().rotten() >>> member & 1) == 0)
        {
            member = anyMember(random);
        }
        plan.add(new Fault(plan.size(), random.between(0L, options.safetyNs()), Fault.Kind.ROT, member,
            random.between(0, 9), random.exponential(timeoutNs)));
    }

    private void addClientFault(final SimRandom random)
    {
        final double dice = random.between(0.0, 1.0);
        final int other = random.between(0, Integer.MAX_VALUE - 1);
        if (dice < 0.35)
        {
            add(Fault.Kind.CLIENT_CUT, random, other, random.exponential(options.clients().sessionTimeoutNs()));
        }
        else if (dice < 0.7)
        {
            add(Fault.Kind.CLIENT_LOSS, random, other, 0);
        }
        else if (dice < 0.9)
        {
            add(Fault.Kind.CLIENT_PAUSE, random, other, random.exponential(options.clients().sessionTimeoutNs()));
        }
        else
        {
            add(Fault.Kind.CLIENT_VANISH, random, other, 0);
        }
    }

    /**
     * Isolates successive leaders with their undecided entries, so that different values compete for the same slots.
     * Sometimes a member that may lack these entries campaigns immediately.
     */
    private void addLostLeaders(final SimRandom random)
    {
        final int count = options.linkChanges() > 0 && random.chance(0.3) ? random.between(3, 10) : 0;
        long timeNs = random.between(timeoutNs, options.safetyNs() / 2);
        for (int i = 0; i < count && timeNs < options.safetyNs(); i++)
        {
            plan.add(new Fault(plan.size(), timeNs, Fault.Kind.CUT_LEADER, 0, 0, 0));
            if (random.chance(0.5))
            {
                final int member = anyMember(random);
                final long campaignNs = timeNs + random.between(0L, timeoutNs);
                plan.add(new Fault(plan.size(), campaignNs, Fault.Kind.CAMPAIGN, member, 0, 0));
            }
            timeNs += random.between(timeoutNs / 2, 3 * timeoutNs);
        }
    }

    private void addMembershipChanges(final SimRandom random)
    {
        if (options.otherFaults() > 0 && options.disks().rots() == 0 && random.chance(0.4))
        {
            repeat(random.between(2, 16), () -> add(Fault.Kind.CHANGE_MEMBERS, random, random.between(0, 1 << 20), 0));
        }
    }

    private void addFullDisks(final SimRandom random)
    {
        if (options.otherFaults() > 0 && random.chance(0.3))
        {
            repeat(random.between(1, options.memberCount()),
                () -> add(Fault.Kind.FULL_DISK, random, 0, FOREVER * options.safetyNs()));
        }
    }

    private void addRestores(final SimRandom random)
    {
        if (options.otherFaults() > 0 && random.chance(0.2))
        {
            repeat(random.between(1, 3), () -> add(Fault.Kind.RESTORE, random, 0, random.exponential(2 * timeoutNs)));
        }
    }

    private void addCrash(final SimRandom random)
    {
        final long downNs = random.exponential(timeoutNs * random.between(1, 10) / 5);
        if (random.chance(0.04))
        {
            add(Fault.Kind.CRASH_ALL, random, 0, downNs);
        }
        else if (random.chance(options.crashInside()))
        {
            add(Fault.Kind.CRASH_INSIDE, random, random.between(1, 40), downNs);
        }
        else
        {
            add(Fault.Kind.CRASH, random, 0, downNs);
        }
    }

    private void addLinkChange(final SimRandom random)
    {
        final int other = anyMember(random);
        final double dice = random.between(0.0, 1.0);
        if (dice < 0.2)
        {
            add(Fault.Kind.SHAPE, random, random.between(0, SHAPES - 1), 0);
        }
        else if (dice < 0.5)
        {
            add(dice < 0.35 ? Fault.Kind.CUT_ONE_WAY : Fault.Kind.CUT, random, other, 0);
        }
        else if (dice < 0.55)
        {
            add(Fault.Kind.FLAP, random, other, options.timing().heartbeatIntervalNs());
        }
        else if (dice < 0.75)
        {
            add(Fault.Kind.HEAL, random, other, 0);
        }
        else
        {
            add(Fault.Kind.HEAL_ALL, random, 0, 0);
        }
    }

    private void addOther(final SimRandom random)
    {
        final int member = anyMember(random);
        switch (random.between(0, 7))
        {
            case 0 -> add(Fault.Kind.PAUSE, random, 0, random.exponential(2 * timeoutNs));
            case 1 -> add(Fault.Kind.CLOCK_STEP, random, 0, random.between(-timeoutNs * 10, timeoutNs * 10));
            case 2 -> add(Fault.Kind.SLOW_DISK, random, 0, random.exponential(timeoutNs));
            case 3 -> add(Fault.Kind.FAILING_DISK, random, 0, random.exponential(timeoutNs));
            case 4 -> add(Fault.Kind.FULL_DISK, random, 0, random.exponential(2 * timeoutNs));
            case 5 -> add(Fault.Kind.HAND_OVER, random, member, 0);
            case 6 -> add(Fault.Kind.CAMPAIGN, random, 0, 0);
            default -> add(Fault.Kind.EXPIRE, random, random.between(0, 1000), 0);
        }
    }

    private void add(final Fault.Kind kind, final SimRandom random, final int other, final long amount)
    {
        plan.add(new Fault(
            plan.size(), random.between(0L, options.safetyNs()), kind, anyMember(random), other, amount));
    }

    private int anyMember(final SimRandom random)
    {
        return random.between(0, options.memberCount() - 1);
    }

    private static void repeat(final int count, final Runnable action)
    {
        IntStream.range(0, count).forEach(i -> action.run());
    }
}
