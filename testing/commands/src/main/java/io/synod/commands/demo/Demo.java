// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import io.synod.Appender;
import io.synod.diagnosis.StatusFormat;
import io.synod.node.ClusterAdmin;
import io.synod.node.SynodClient;
import io.synod.protocol.Ballot;
import io.synod.tools.cli.Exit;
import io.synod.tools.data.Latencies;
import io.synod.transport.client.LinkStatus;

/** Runs the demo: starts the members, appends, kills the leader, and checks the logs. */
record Demo(DemoCluster cluster, DemoPlan plan, DemoScreen screen)
{
    /** The demo has failed. The message says why. */
    private static final class Failure extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        private Failure(final String message)
        {
            super(message);
        }
    }

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_PARK_NS = 200_000;
    private static final int LOG_LINES = 12;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    int run() throws InterruptedException
    {
        try
        {
            startMembers();
            final Load load;
            final FailOver failOver;
            try (SynodClient client = SynodClient.builder(cluster.members).connect())
            {
                final Appender appender = client.newAppender();
                await("a client is served", () ->
                {
                    // Nothing was offered yet, so nothing is acknowledged.
                    appender.poll((requestId, sequence, durability) -> {});
                    return appender.isConnected();
                });
                load = new Load(appender, plan.source(), plan.pacer());
                failOver = append(load);
            }
            printLoad(load, failOver);
            printNetwork();
            verify(load);
            stopMembers();
            return Exit.OK;
        }
        catch (final Failure failure)
        {
            return fail(failure);
        }
    }

    private void startMembers()
    {
        plan.openInput();
        final long startNs = System.nanoTime();
        screen.print(cluster.all.size() + " members on this machine, as separate processes, over UDP: " +
            cluster.members);
        screen.print("journals in " + cluster.directory +
            (cluster.isTemporary ? ", removed at the end" : ""));
        cluster.launcher.startAll();
        await("a leader is elected", () -> cluster.leader() != null);
        final DemoMember leader = cluster.leader();
        screen.print("cluster formed in " + Latencies.text(System.nanoTime() - startNs) + (leader == null ? "" :
            "; member " + leader.memberId + " leads, ballot " + Ballot.toString(leader.counter("leaderBallot"))));
    }

    private FailOver append(final Load load)
    {
        screen.print("appending " + plan.describe());
        final long startNs = System.nanoTime();
        screen.start(startNs);
        load.pacer.start(startNs);
        final FailOver failOver = new FailOver(cluster, load, screen, () ->
            plan.isKillWanted && (load.isAllOffered() ||
                plan.isKillDue(System.nanoTime() - startNs, load.ledger.offered())));
        final IdleStrategy idle = new BackoffIdleStrategy(10, 10, 1_000, MAX_PARK_NS);
        long tickNs = startNs;
        long progressNs = startNs;
        while (!load.isDone() || (plan.isKillWanted && failOver.stage() != FailOver.Stage.DONE))
        {
            final long nowNs = System.nanoTime();
            final int workCount = load.step(nowNs);
            failOver.step(nowNs);
            if (nowNs - tickNs >= SECOND_NS)
            {
                tickNs += SECOND_NS;
                screen.tick(nowNs, cluster, load);
                checkAlive();
            }
            if (plan.isTimeOver(nowNs - startNs))
            {
                load.end();
            }
            final boolean isWaiting = load.ledger.pending() > 0 || load.isBackPressured() || load.isDone() ||
                failOver.isWaiting();
            if (load.ackedNs() == nowNs || !isWaiting)
            {
                progressNs = nowNs;
            }
            if (nowNs - progressNs > TIMEOUT_NS)
            {
                throw new Failure("no progress for " + TIMEOUT_NS / SECOND_NS + " s: " +
                    load.ledger.pending() + " commands are unacknowledged; fail-over stage: " + failOver.stage());
            }
            idle.idle(workCount);
        }
        final String leftOut = plan.leftOut(load.isCutShort());
        if (leftOut != null)
        {
            screen.print(leftOut);
        }
        return failOver;
    }

    private void printLoad(final Load load, final FailOver failOver)
    {
        final Ledger ledger = load.ledger;
        screen.print("");
        screen.print("commands      " + StatusFormat.number(ledger.offered()) + " offered, " +
            StatusFormat.number(ledger.acknowledged()) + " acknowledged, " + ledger.unknown() + " unknown");
        screen.print("latency       " + load.latencies.full() +
            (plan.isKillWanted ? " (including the fail-over)" : ""));
        if (plan.isKillWanted)
        {
            screen.print("fail-over     " + failOver.summary());
        }
    }

    private void printNetwork() throws InterruptedException
    {
        final List<LinkStatus> links;
        try (ClusterAdmin admin = SynodClient.builder(cluster.members).connectAdmin())
        {
            links = admin.status(STATUS_TIMEOUT).stream().filter(answer -> answer.status() != null)
                .flatMap(answer -> answer.status().links.stream()).toList();
        }
        if (!links.isEmpty())
        {
            final long[] offloaded = links.stream().mapToLong(LinkStatus::offloadedBytes)
                .filter(bytes -> bytes != LinkStatus.NO_OFFLOAD).toArray();
            screen.print("network       Ethernet MTU; UDP offload is " + (offloaded.length == 0 ? "off" :
                "on, and sent " + StatusFormat.bytes(Arrays.stream(offloaded).sum()) + " in bursts between members"));
        }
    }

    /** Checks that all members have the same log, with each acknowledged command once, at its reported sequence. */
    private void verify(final Load load)
    {
        final Ledger ledger = load.ledger;
        if (ledger.acknowledged() == 0)
        {
            throw new Failure("no command was acknowledged");
        }
        await("all members know the end of the log", () ->
            cluster.all.stream().mapToLong(this::decided).distinct().count() == 1 &&
            decided(cluster.all.get(0)) >= ledger.lastSequence());
        final long endSequence = decided(cluster.all.get(0));
        final List<String> digests = new ArrayList<>();
        for (final DemoMember member : cluster.all)
        {
            final OrderCheck check = new OrderCheck(ledger).read(cluster.only(member), endSequence);
            if (check.problem() != null)
            {
                throw new Failure("the order of member " + member.memberId + " is wrong: " + check.problem());
            }
            final String digest = check.digest();
            digests.add(digest);
            screen.print("member " + member.memberId + "      " + StatusFormat.number(check.read()) +
                " commands, sequences " + check.fromSequence() + " to " + endSequence + ", digest " + digest +
                "; of the acknowledged " + StatusFormat.number(check.acknowledged()) + " each once, at its sequence");
        }
        if (digests.stream().distinct().count() != 1)
        {
            throw new Failure("the members hold different orders: digests " + digests);
        }
        screen.print(DemoScreen.bold("OK: all " + cluster.all.size() + " members hold the same " +
            StatusFormat.number(endSequence - new OrderCheck(ledger).fromSequence() + 1) +
            " commands in the same order, and all " +
            StatusFormat.number(ledger.acknowledged()) + " acknowledged ones are in it exactly once"));
    }

    private long decided(final DemoMember member)
    {
        return member.counter("decidedSequence");
    }

    private void stopMembers()
    {
        // Close their input, because Windows has no SIGTERM.
        cluster.all.stream().filter(DemoMember::isRunning).forEach(DemoMember::stop);
        for (final DemoMember member : cluster.all)
        {
            if (!member.awaitEnd())
            {
                cluster.launcher.keepDirectory();
                screen.print("member " + member.memberId + " did not shut down cleanly:");
                member.lastLines(LOG_LINES).forEach(line -> screen.print("  | " + line));
            }
        }
    }

    private int fail(final Failure failure)
    {
        cluster.launcher.keepDirectory();
        screen.print(DemoScreen.bold("FAILED: " + failure.getMessage()));
        for (final DemoMember member : cluster.all)
        {
            screen.print("last output of member " + member.memberId +
                (member.isAlive() ? ":" : ", which has exited:"));
            member.lastLines(LOG_LINES).forEach(line -> screen.print("  | " + line));
        }
        screen.print("journals and logs are kept in " + cluster.directory);
        return Exit.FINDING;
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        final IdleStrategy idle = new BackoffIdleStrategy(10, 10, 1_000, MAX_PARK_NS);
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean())
        {
            idle.idle();
            checkAlive();
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new Failure("after " + TIMEOUT_NS / SECOND_NS + " s, still waiting until " + what);
            }
        }
    }

    private void checkAlive()
    {
        cluster.launcher.died().ifPresent(died ->
        {
            throw new Failure("the process of member " + died.memberId + " exited unexpectedly");
        });
    }
}
