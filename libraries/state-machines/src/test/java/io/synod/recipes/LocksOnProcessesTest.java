// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.NodeReport;
import io.synod.processes.ProcessCluster;
import io.synod.store.StoreMachine;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Four processes share a lock and an election on three members. Members and clients are killed and stand still, and
 * links are cut, two misfortunes at a time: 4 in the build, 50 with {@code -Dsynod.long=true}, or
 * {@code -Dsynod.events=N}.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-rest")
@Tag("slow")
class LocksOnProcessesTest
{
    private static final int MISFORTUNES =
        Integer.getInteger("synod.events", LongForm.count(2, 50));
    private static final int CLIENTS = 4;
    /** Leases end after 2 s. The rest is for busy machines. */
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long BUSY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long END_SECONDS = 60;
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(300);

    /** Something that has begun, when it has lasted long enough, and what ends it. */
    private record Misfortune(BooleanSupplier isEnough, Runnable end)
    {
    }

    private final Random random = new Random(20_261_220);
    private final Beliefs locks = new Beliefs(Beliefs.LOCK);
    private final Beliefs leaders = new Beliefs(Beliefs.LEADER);
    private final List<ClientProcess> clients = new ArrayList<>();
    private final StringBuilder story = new StringBuilder();
    private final long beginNs = System.nanoTime();
    private int started;
    private ProcessCluster cluster;

    @TempDir
    private Path directory;

    @AfterEach
    void killClients()
    {
        clients.forEach(ClientProcess::kill);
    }

    @Test
    void neverDoTwoHaveTheLockOrLeadWhateverDies()
    {
        assumeFalse(Boolean.getBoolean("synod.short"), "left out in short form");
        try (ProcessCluster made = ProcessCluster.of(StoreMachine::new).directory(directory).start())
        {
            cluster = made;
            for (int i = 0; i < CLIENTS; i++)
            {
                clients.add(newClient());
            }
            awaitAll();
            for (int i = 0; i < MISFORTUNES / 2; i++)
            {
                // The cluster is whole again while others still wait for what the client has.
                final Misfortune ofClient = hitClient(i);
                endWhenEnough(hitMember(i));
                endWhenEnough(ofClient);
                check();
            }
            awaitAll();
            clients.forEach(ClientProcess::end);
            read();
            check();
        }
        tell("all have ended: the lock was taken " + locks.count() + " times, and " + leaders.count() + " have led");
        System.out.println(getClass().getSimpleName() + ", ms:" + story);
    }

    private ClientProcess newClient()
    {
        return new ClientProcess(started++, directory, cluster.members());
    }

    private void tell(final String what)
    {
        story.append('\n').append(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs)).append(": ").append(what);
    }

    /** Each client has the lock once more, and one leads. */
    private void awaitAll()
    {
        final long sinceNs = System.nanoTime();
        await("all have the lock again, and one leads", () -> leaders.lastNs() > sinceNs &&
            clients.stream().allMatch(client -> locks.hasBegunSince(sinceNs, client.number())));
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(5);
        final long sinceNs = System.nanoTime();
        long nowNs = sinceNs;
        read();
        while (!condition.getAsBoolean())
        {
            assertTrue(nowNs - sinceNs < LIMIT_NS, () -> "not within " + TimeUnit.NANOSECONDS.toSeconds(LIMIT_NS) +
                " s: " + what + story + clients + members());
            idle.idle();
            read();
            final long beforeNs = nowNs;
            nowNs = System.nanoTime();
            if (nowNs - beforeNs > BUSY_NS)
            {
                tell("the machine is busy: this process had to wait for " +
                    TimeUnit.NANOSECONDS.toMillis(nowNs - beforeNs) + " ms");
            }
        }
        tell(what);
    }

    /** What each member knows. */
    private String members()
    {
        final StringBuilder text = new StringBuilder();
        for (int memberId = 0; memberId < cluster.size(); memberId++)
        {
            text.append("\nmember ").append(memberId).append(": ");
            try
            {
                text.append(NodeReport.read(directory.resolve("member-" + memberId)).counters());
            }
            catch (final IOException ex)
            {
                text.append(ex);
            }
            text.append(cluster.output(memberId));
        }
        return text.toString();
    }

    private void read()
    {
        clients.forEach(client -> client.read(locks, leaders));
    }

    private void check()
    {
        try
        {
            locks.check();
            leaders.check();
        }
        catch (final AssertionError ex)
        {
            throw new AssertionError(ex.getMessage() + story, ex);
        }
    }

    private void endWhenEnough(final Misfortune misfortune)
    {
        await("the others have gone on, or cannot", misfortune.isEnough);
        misfortune.end.run();
    }

    /** The lock is taken some times more: until it is the turn of whoever is missing, or not. */
    private BooleanSupplier someTurns()
    {
        final long sinceNs = System.nanoTime();
        final int turns = 1 + random.nextInt(2 * CLIENTS);
        return () -> locks.countSince(sinceNs) >= turns;
    }

    /** Kills or pauses the client that leads, or one that has the lock. */
    private Misfortune hitClient(final int kind)
    {
        final boolean isLeader = kind % 2 == 0;
        final Beliefs beliefs = isLeader ? leaders : locks;
        await("one has it", () -> indexOfHolder(beliefs) >= 0);
        final int index = indexOfHolder(beliefs);
        final ClientProcess victim = clients.get(index);
        final boolean isKilled = kind % 4 == 1 || kind % 4 == 2;
        if (isKilled)
        {
            victim.kill();
            victim.awaitEnd(END_SECONDS);
        }
        else
        {
            victim.pause();
        }
        tell("client " + victim.number() + (isLeader ? ", which leads, is " : ", which has the lock, is ") +
            (isKilled ? "killed" : "paused"));
        final long sinceNs = System.nanoTime();
        return new Misfortune(isLeader ? () -> leaders.countSince(sinceNs) > 0 : someTurns(), () ->
        {
            if (isKilled)
            {
                victim.read(locks, leaders);
                clients.set(index, newClient());
                return;
            }
            victim.resume();
            if (isLeader)
            {
                await("client " + victim.number() + " knows that it leads no more",
                    () -> !leaders.isSure(victim.number(), sinceNs));
            }
        });
    }

    private int indexOfHolder(final Beliefs beliefs)
    {
        final long nowNs = System.nanoTime();
        for (int i = 0; i < clients.size(); i++)
        {
            if (beliefs.isSure(clients.get(i).number(), nowNs))
            {
                return i;
            }
        }
        return -1;
    }

    private Misfortune hitMember(final int kind)
    {
        final int leader = cluster.awaitLeader();
        final int other = (leader + 1) % cluster.size();
        final String name = "member " + leader + ", which leads, ";
        switch (kind % 7)
        {
            case 0:
                tell(name + "is cut off from the others");
                cluster.isolate(leader);
                return new Misfortune(someTurns(), cluster::heal);
            case 1:
                tell(name + "is killed");
                cluster.kill(leader);
                return new Misfortune(someTurns(), () -> cluster.start(leader));
            case 2:
                tell(name + "is paused");
                cluster.pause(leader);
                return new Misfortune(someTurns(), () -> cluster.resume(leader));
            case 3:
                tell(name + "is cut off from all clients");
                cluster.cutClients(leader);
                final long sinceNs = System.nanoTime();
                return new Misfortune(() -> System.nanoTime() - SILENCE_NS >
                    Math.max(sinceNs, Math.max(locks.lastNs(), leaders.lastNs())), cluster::heal);
            case 4:
                tell(name + "is stopped");
                cluster.stop(leader);
                return new Misfortune(someTurns(), () -> cluster.start(leader));
            case 5:
                tell(name + "is cut off from " + other);
                cluster.cut(leader, other);
                return new Misfortune(someTurns(), cluster::heal);
            default:
                tell("member " + other + ", which follows, is killed");
                cluster.kill(other);
                return new Misfortune(someTurns(), () -> cluster.start(other));
        }
    }
}
