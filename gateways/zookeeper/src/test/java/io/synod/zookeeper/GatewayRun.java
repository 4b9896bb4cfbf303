// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;

import io.synod.support.BackgroundLog;

/**
 * Members with gateways, of which one stands apart, and clients, for some seconds of virtual time in one thread. The
 * log is there at once, and all else fails: gateways stand still or die, members get snapshots while they have clients,
 * connections break, messages come late, clocks jump, there is no leader for a while, and the cluster is restored from
 * backups.
 */
public final class GatewayRun
{
    private static final int MEMBERS = 3;
    private static final int CLIENTS = 4;
    private static final int STEPS = 3_000;
    private static final int CALM_STEPS = 1_500;
    private static final int MAX_STEP_NS = 20_000_000;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Random random;
    private final SimTree tree = new SimTree();
    private final List<SimMember> members = new ArrayList<>();
    private final List<SimClient> clients = new ArrayList<>();
    private final List<SimLog> late = new ArrayList<>();
    private SimTree.Saved start;
    private SimTree.Saved backup;

    private GatewayRun(final long seed)
    {
        random = new Random(seed * 0x9e3779b97f4a7c15L);
        final SimClient.Known known = new SimClient.Known();
        for (int i = 0; i < MEMBERS; i++)
        {
            members.add(i == 0 ? SimMember.withGatewayApart(tree, random, members) : new SimMember(tree, random));
            members.get(i).start(null);
        }
        for (int i = 0; i < CLIENTS; i++)
        {
            clients.add(new SimClient(i, tree, random, known, this::anyMember));
        }
    }

    /**
     * Runs a seed.
     *
     * @return how many answers clients had.
     * @throws AssertionError if a promise was broken.
     */
    public static int run(final long seed)
    {
        final Faults faults = new Faults();
        final Logger logger = Logger.getLogger("io.synod");
        logger.addHandler(faults);
        try
        {
            final int answers = new GatewayRun(seed).run();
            BackgroundLog.flush();
            SimTree.check(faults.first == null, () -> "a gateway has failed: " + faults.first);
            return answers;
        }
        finally
        {
            logger.removeHandler(faults);
        }
    }

    /** A gateway closes the connection where it has a fault, and goes on. */
    private static final class Faults extends Handler
    {
        private final Thread thread = Thread.currentThread();
        private String first;

        @Override
        public void publish(final LogRecord line)
        {
            if (Thread.currentThread() == thread && first == null && line.getThrown() != null)
            {
                first = line.getThrown() + " at " + line.getThrown().getStackTrace()[0];
            }
        }

        @Override
        public void flush()
        {
            // Nothing is kept back.
        }

        @Override
        public void close()
        {
            // Nothing is open.
        }
    }

    private SimMember anyMember()
    {
        final SimMember member = members.get(random.nextInt(MEMBERS));
        return member.isRunning() ? member : null;
    }

    private int run()
    {
        for (int i = 0; i < STEPS; i++)
        {
            if (random.nextInt(60) == 0)
            {
                fail();
            }
            step(MAX_STEP_NS);
        }
        calm();
        return clients.stream().mapToInt(SimClient::answers).sum();
    }

    private void step(final int maxNs)
    {
        tree.pass(random.nextInt(maxNs));
        members.forEach(SimMember::work);
        late.removeIf(log -> random.nextInt(20) == 0 || !log.deliver(random));
        clients.forEach(SimClient::work);
    }

    private void fail()
    {
        final SimMember member = members.get(random.nextInt(MEMBERS));
        final SimClient client = clients.get(random.nextInt(CLIENTS));
        switch (random.nextInt(16))
        {
            case 0, 1, 2 -> client.leave();
            case 3 -> client.die();
            case 4, 5, 6 -> member.stalled((long)(random.nextDouble() * random.nextDouble() * 6 * SECOND_NS));
            case 7, 12 -> member.isolate((long)(random.nextDouble() * random.nextDouble() * 20 * SECOND_NS),
                random.nextBoolean());
            case 8 -> backup = random.nextBoolean() ? tree.save() : backup;
            case 9 ->
            {
                if (backup != null && random.nextInt(4) == 0)
                {
                    restore();
                }
            }
            case 10 -> tree.jump((long)(random.nextDouble() * 100 * SECOND_NS));
            case 11 -> tree.loseLeader((long)(random.nextDouble() * random.nextDouble() * 10 * SECOND_NS));
            case 13 -> member.loseLogSession();
            default -> restart(member);
        }
    }

    private void restart(final SimMember member)
    {
        if (member.isRunning())
        {
            late.add(member.die());
        }
        else
        {
            member.start(random.nextBoolean() ? tree.save() : start);
        }
    }

    private void restore()
    {
        members.stream().filter(SimMember::isRunning).forEach(SimMember::die);
        late.clear();
        // Nothing of what comes from before may be read any more: the new cluster may know better.
        clients.forEach(SimClient::leave);
        tree.restore(backup);
        // Members start from the backup too, and have the mark behind it as the first entry.
        start = backup;
        members.forEach(member -> member.start(start));
    }

    /** Nothing fails any more. Sessions go on as long as their clients, and no longer. */
    private void calm()
    {
        members.stream().filter(member -> !member.isRunning()).forEach(member -> member.start(start));
        members.forEach(SimMember::mend);
        tree.loseLeader(0);
        final long sinceNs = tree.nowNs();
        int expired = 0;
        for (int i = 0; i < CALM_STEPS; i++)
        {
            step(MAX_STEP_NS);
            if (tree.nowNs() - sinceNs < 10 * SECOND_NS)
            {
                expired = expired();
            }
        }
        SimTree.check(expired == expired(), () -> "a session ends though its client lives");
        clients.forEach(SimClient::rest);
        for (int i = 0; i < CALM_STEPS && !clients.stream().allMatch(SimClient::isAtRest); i++)
        {
            step(MAX_STEP_NS);
        }
        SimTree.check(clients.stream().allMatch(SimClient::isAtRest), () -> "a client has no answer");
        clients.forEach(SimClient::leave);
        IntStream.range(0, CALM_STEPS).forEach(i ->
        {
            tree.pass(random.nextInt(MAX_STEP_NS));
            members.forEach(SimMember::work);
        });
        SimTree.check(tree.sessionCount() == 0 && tree.last().ephemeralCount() == 0,
            () -> "a session outlives its client");
        members.forEach(SimMember::checkEmpty);
    }

    private int expired()
    {
        return clients.stream().mapToInt(SimClient::expired).sum();
    }
}
