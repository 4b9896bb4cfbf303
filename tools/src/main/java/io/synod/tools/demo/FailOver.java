// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.demo;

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
        AHEAD, KILLED, ANSWERED, RESTARTED, DONE
    }

    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long DEAD_NS = TimeUnit.MILLISECONDS.toNanos(1500);

    private final DemoCluster cluster;
    private final Load load;
    private final DemoScreen screen;
    private final BooleanSupplier isDue;
    private Stage stage = Stage.AHEAD;
    private DemoMember member;
    private int firstAfter;
    private long killedNs;
    private long restartedNs;
    private long lookedNs;
    private long target;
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

    /** Time from the kill to the acknowledgement of the first command offered after it. */
    long failOverNs()
    {
        return failOverNs;
    }

    /** Time from the second start of the member until it has caught up with the others. */
    long caughtUpNs()
    {
        return caughtUpNs;
    }

    void step(final long nowNs)
    {
        switch (stage)
        {
            case AHEAD -> killIfDue(nowNs);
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
        if (!isDue.getAsBoolean() || nowNs - lookedNs < LOOK_NS)
        {
            return;
        }
        lookedNs = nowNs;
        member = cluster.leader();
        if (member != null)
        {
            firstAfter = load.ledger.offered() + 1;
            member.kill();
            killedNs = System.nanoTime();
            load.hurry(nowNs);
            stage = Stage.KILLED;
            screen.event("kill -9 " + member.pid() + ": member " + member.memberId + ", the leader, is dead");
        }
    }

    private void awaitAnswer()
    {
        final boolean isOffered = load.ledger.offered() >= firstAfter;
        if (isOffered && load.ledger.isAcknowledged(firstAfter))
        {
            failOverNs = load.ackedNs() - killedNs;
            stage = Stage.ANSWERED;
            final DemoMember leader = cluster.leader();
            screen.event("fail-over in " + Latencies.text(failOverNs) +
                (leader == null ? "" : ": member " + leader.memberId + " leads") +
                ", the first command after the kill is acknowledged");
        }
        else if (!isOffered && !load.isHeldBack())
        {
            load.addExtra("the command after the kill".getBytes(StandardCharsets.US_ASCII));
            screen.event("no input line is waiting: appending one generated command to measure the fail-over");
        }
        else if (load.isDone())
        {
            // The outcome of that command is unknown, so there is no time to measure.
            stage = Stage.ANSWERED;
        }
    }

    private void restartIfDue(final long nowNs)
    {
        if (!member.isAlive() && nowNs - killedNs >= DEAD_NS)
        {
            cluster.launcher.start(member.memberId);
            restartedNs = nowNs;
            target = load.ledger.lastSequence();
            stage = Stage.RESTARTED;
            screen.event("member " + member.memberId + " restarted as process " + member.pid());
        }
    }

    private void awaitCaughtUp(final long nowNs)
    {
        if (nowNs - lookedNs < LOOK_NS)
        {
            return;
        }
        lookedNs = nowNs;
        if (member.counter("decidedSequence") >= target && target > 0)
        {
            caughtUpNs = nowNs - restartedNs;
            stage = Stage.DONE;
            screen.event("member " + member.memberId + " has caught up, " + Latencies.text(caughtUpNs) +
                " after its restart");
        }
        // At the next check the member must have everything that is acknowledged now.
        target = load.ledger.lastSequence();
    }
}
