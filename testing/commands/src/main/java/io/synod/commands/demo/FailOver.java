// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.synod.tools.data.Latencies;

/**
 * Kills the leader once, measures the time until the cluster recovers, and restarts the killed member. Runs on the same
 * thread as {@link Load}.
 */
final class FailOver
{
    enum Stage
    {
        BEFORE_KILL, KILLED, ANSWERED, RESTARTED, DONE
    }

    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long DOWNTIME_NS = TimeUnit.MILLISECONDS.toNanos(1500);

    private final DemoCluster cluster;
    private final Load load;
    private final DemoScreen screen;
    private final BooleanSupplier isDue;
    private Stage stage = Stage.BEFORE_KILL;
    private DemoMember member;
    private int firstRequestAfterKill;
    private long killedNs;
    private long restartedNs;
    private long polledNs;
    private long catchUpSequence;
    private long failOverNs;
    private long caughtUpNs;

    FailOver(final DemoCluster cluster, final Load load, final DemoScreen screen, final BooleanSupplier isDue)
    {
        this.cluster = cluster;
        this.load = load;
        this.screen = screen;
        this.isDue = isDue;
    }

    Stage stage()
    {
        return stage;
    }

    /** Whether the killed member must still start or catch up. */
    boolean isWaiting()
    {
        return stage == Stage.ANSWERED || stage == Stage.RESTARTED;
    }

    String summary()
    {
        return (failOverNs == 0 ? "not measured: the outcome of the next command is unknown" :
            Latencies.text(failOverNs) + " from the kill of the leader to the next command's acknowledgement") +
            "; back and caught up " + Latencies.text(caughtUpNs) + " after its restart";
    }

    void step(final long nowNs)
    {
        switch (stage)
        {
            case BEFORE_KILL -> killIfDue(nowNs);
            case KILLED -> awaitAnswer();
            case ANSWERED -> restartIfDue(nowNs);
            case RESTARTED -> awaitCaughtUp(nowNs);
            default ->
            {
                // Nothing is left to be done.
            }
        }
    }

    private void killIfDue(final long nowNs)
    {
        if (!isDue.getAsBoolean() || nowNs - polledNs < POLL_INTERVAL_NS)
        {
            return;
        }
        polledNs = nowNs;
        member = cluster.leader();
        if (member != null)
        {
            firstRequestAfterKill = load.ledger.offered() + 1;
            member.kill();
            killedNs = System.nanoTime();
            load.pacer.hurry(nowNs);
            stage = Stage.KILLED;
            screen.event("kill -9 " + member.pid() + ": member " + member.memberId + ", the leader, is dead");
        }
    }

    private void awaitAnswer()
    {
        final boolean isOffered = load.ledger.offered() >= firstRequestAfterKill;
        if (isOffered && load.ledger.isAcknowledged(firstRequestAfterKill))
        {
            failOverNs = load.ackedNs() - killedNs;
            stage = Stage.ANSWERED;
            final DemoMember leader = cluster.leader();
            screen.event("fail-over in " + Latencies.text(failOverNs) +
                (leader == null ? "" : ": member " + leader.memberId + " leads") +
                ", the first command after the kill is acknowledged");
        }
        else if (!isOffered && !load.isBackPressured())
        {
            load.addExtra("the command after the kill".getBytes(StandardCharsets.US_ASCII));
            screen.event("no input line is waiting: appending one generated command to measure the fail-over");
        }
        else if (load.isDone())
        {
            // The first command after the kill has an unknown outcome, so the fail-over time cannot be measured.
            stage = Stage.ANSWERED;
        }
    }

    private void restartIfDue(final long nowNs)
    {
        if (!member.isAlive() && nowNs - killedNs >= DOWNTIME_NS)
        {
            cluster.launcher.start(member.memberId);
            restartedNs = nowNs;
            catchUpSequence = load.ledger.lastSequence();
            stage = Stage.RESTARTED;
            screen.event("member " + member.memberId + " restarted as process " + member.pid());
        }
    }

    private void awaitCaughtUp(final long nowNs)
    {
        if (nowNs - polledNs < POLL_INTERVAL_NS)
        {
            return;
        }
        polledNs = nowNs;
        if (member.counter("decidedSequence") >= catchUpSequence && catchUpSequence > 0)
        {
            caughtUpNs = nowNs - restartedNs;
            stage = Stage.DONE;
            screen.event("member " + member.memberId + " has caught up, " + Latencies.text(caughtUpNs) +
                " after its restart");
        }
        // To count as caught up at the next check, the member must have everything that is acknowledged by now.
        catchUpSequence = load.ledger.lastSequence();
    }
}
