// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.LongForm;

/**
 * Members in processes of their own are killed, frozen and started again while clients append. One event of each kind
 * in the build; {@code -Dsynod.long=true} is 200 events in 10 minutes, half of them on five members.
 */
@Timeout(value = 40, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-faults")
@Tag("jdk25-quick")
@Tag("slow")
final class FaultsTest
{
    /** What happens to members. */
    private enum Fault
    {
        KILL_LEADER, STOP_FOLLOWER, STOP_LEADER, KILL_FOLLOWER, END_LEADER, KILL_ALL, KILL_STARTS, KILL_TWO
    }

    private static final boolean IS_LONG = Boolean.getBoolean("synod.long");
    private static final int ALL_KINDS = Fault.values().length - 1;
    private static final int EVENTS = Integer.getInteger("synod.events", LongForm.count(ALL_KINDS, 100));
    private static final double MINUTES =
        Double.parseDouble(System.getProperty("synod.minutes", Integer.toString(LongForm.count(0, 5))));
    private static final long PAUSE_NS = 3 * 300_000_000L;
    private static final long RECOVERY_DEADLINE_NS = 60_000_000_000L;

    /** About as long as three members take to start together on two processors. */
    private static final long START_NS = 5_000_000_000L;
    private static final int KILLED_STARTS = 4;

    /** Less than the minute for which a media driver may stand still, but enough for slow starts of the JVMs. */
    private static final long RESTART_DEADLINE_NS = 40_000_000_000L;

    private final Recoveries recoveries = new Recoveries();
    private final Random random = new Random(20_261_121);

    @TempDir
    private Path directory;

    @BeforeAll
    static void isLeftOutInShortForm()
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes this much");
    }

    @Test
    void threeMembersLoseNothingAndGoOn()
    {
        run(3);
    }

    @Test
    void fiveMembersLoseNothingAndGoOn()
    {
        Assumptions.assumeTrue(IS_LONG, "five members: only with -Dsynod.long=true");
        run(5);
    }

    private void run(final int count)
    {
        final int kinds = count > 3 ? ALL_KINDS + 1 : ALL_KINDS;
        final long startNs = System.nanoTime();
        try (ProcessCluster cluster = ProcessCluster.start(directory, count);
            Load load = newLoad(cluster.members()))
        {
            for (int i = 0; i < EVENTS; i++)
            {
                final long dueNs = startNs + (long)(MINUTES * 60e9 * i / EVENTS);
                awaitSteady(cluster, load, dueNs);
                happen(Fault.values()[i < kinds ? i : random.nextInt(kinds)], cluster, load);
            }
            awaitSteady(cluster, load, startNs);
            load.settle();
            final long length = Orders.check(cluster, load);
            System.out.printf("%d members, %d faults in %.0f s, %d commands in each order, %d unknown. Recovery:%n%s",
                count, EVENTS, (System.nanoTime() - startNs) / 1e9, length, load.unknown(), recoveries.report());
        }
    }

    private static Load newLoad(final String members)
    {
        return new Load(SynodClient.builder(members).config())
            .with(Load.OPEN, 500, 8)
            .with(Load.OPEN, 500, 200)
            .with(16, 500, 8)
            .with(1, 500, 100)
            .start();
    }

    /** All members run and know what is decided, and no session is stuck. */
    private static void awaitSteady(final ProcessCluster cluster, final Load load, final long dueNs)
    {
        cluster.awaitAllSeated();
        load.mark();
        ProcessCluster.await("each session is answered", load::isEachAckedSinceMark);
        cluster.awaitCaughtUp();
        final long leftNs = dueNs - System.nanoTime();
        if (leftNs > 0)
        {
            load.rate(leftNs);
        }
    }

    private void happen(final Fault fault, final ProcessCluster cluster, final Load load)
    {
        switch (fault)
        {
            case KILL_LEADER -> kill(fault, cluster, load, cluster.leader());
            case KILL_FOLLOWER -> kill(fault, cluster, load, cluster.follower());
            case KILL_TWO -> kill(fault, cluster, load, cluster.leader(), cluster.follower());
            case STOP_LEADER -> stop(fault, cluster, load, cluster.leader());
            case STOP_FOLLOWER -> stop(fault, cluster, load, cluster.follower());
            case END_LEADER -> end(fault, cluster, load, cluster.leader());
            case KILL_ALL -> killAll(fault, cluster, load, RECOVERY_DEADLINE_NS);
            case KILL_STARTS -> killStarts(fault, cluster, load);
            default -> throw new AssertionError(fault);
        }
    }

    private void kill(final Fault fault, final ProcessCluster cluster, final Load load, final int... members)
    {
        final long faultNs = System.nanoTime();
        for (final int member : members)
        {
            cluster.kill(member);
        }
        // In the recovery too: nobody can tell how much of it the others already used.
        recoveries.add("(processes gone)", System.nanoTime() - faultNs);
        awaitRecovery(fault.name(), load, faultNs);
        for (final int member : members)
        {
            cluster.launch(member);
        }
    }

    /** It hands over before it ends. */
    private void end(final Fault fault, final ProcessCluster cluster, final Load load, final int member)
    {
        cluster.end(member);
        awaitRecovery(fault.name(), load, System.nanoTime());
        cluster.launch(member);
    }

    private void stop(final Fault fault, final ProcessCluster cluster, final Load load, final int member)
    {
        final long stopNs = System.nanoTime();
        cluster.process(member).pause();
        awaitRecovery(fault.name(), load, stopNs);
        load.rate(Math.max(0, stopNs + PAUSE_NS - System.nanoTime()));
        final long resumeNs = System.nanoTime();
        cluster.process(member).resume();
        awaitRecovery(fault.name().replace("STOP", "CONT"), load, resumeNs);
    }

    private void killAll(final Fault fault, final ProcessCluster cluster, final Load load, final long deadlineNs)
    {
        cluster.killAll();
        // Measured from here: before they are started again there is nothing to wait for.
        final long faultNs = System.nanoTime();
        cluster.launchAll();
        awaitRecovery(fault.name(), load, faultNs, deadlineNs);
    }

    /** A crash loop: all members are killed again and again before they have started. */
    private void killStarts(final Fault fault, final ProcessCluster cluster, final Load load)
    {
        for (int i = 0; i < KILLED_STARTS; i++)
        {
            cluster.killAll();
            cluster.launchAll();
            load.rate((long)(START_NS * (i + random.nextDouble()) / KILLED_STARTS));
        }
        killAll(fault, cluster, load, RESTART_DEADLINE_NS);
    }

    private void awaitRecovery(final String fault, final Load load, final long faultNs)
    {
        awaitRecovery(fault, load, faultNs, RECOVERY_DEADLINE_NS);
    }

    /** Only what is offered now counts: before, the fault might not have struck yet. */
    private void awaitRecovery(final String fault, final Load load, final long faultNs, final long deadlineNs)
    {
        load.mark();
        ProcessCluster.await(() -> "recovery after " + fault, deadlineNs, load::isAnyAckedSinceMark);
        recoveries.add(fault, load.firstAckSinceMarkNs() - faultNs);
    }
}
