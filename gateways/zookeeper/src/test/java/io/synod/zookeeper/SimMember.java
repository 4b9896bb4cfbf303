// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import io.synod.ReplicatedStateMachine;
import io.synod.tree.TreeMachine;

/** A member with its gateway, which applies the log at its own pace. */
final class SimMember
{
    private static final long TOUCH_NS = TimeUnit.MILLISECONDS.toNanos(Clients.TOUCH_MS);
    /** When the log forgets whom it does not hear. */
    private static final long LOG_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final SimTree tree;
    private final Random random;
    private final Queue<Runnable> loop = new ArrayDeque<>();
    private final List<SimConnection> connections = new ArrayList<>();
    /** Whom a gateway without this member asks; null if it has the member inside. */
    private final List<SimMember> asked;
    private SimCopy copy;
    private TreeMachine machine;
    private Clients clients;
    private SimLog log;
    private int applied;
    private boolean hasCaughtUp;
    private long touchedNs;
    private long standsUntilNs;
    private long aloneUntilNs;
    private boolean needsSnapshot;

    SimMember(final SimTree tree, final Random random)
    {
        this(tree, random, null);
    }

    private SimMember(final SimTree tree, final Random random, final List<SimMember> asked)
    {
        this.asked = asked;
        this.tree = tree;
        this.random = random;
    }

    /** A member whose gateway stands beside it, and copies the tree from any. */
    static SimMember withGatewayApart(final SimTree tree, final Random random, final List<SimMember> members)
    {
        return new SimMember(tree, random, members);
    }

    /** Begins with a snapshot, or with the first command if there is none. */
    void start(final SimTree.Saved snapshot)
    {
        machine = new TreeMachine();
        machine.onStart(new NoTimers());
        applied = 0;
        hasCaughtUp = false;
        if (snapshot != null)
        {
            load(snapshot);
        }
        log = new SimLog(tree);
        copy = asked == null ? null : new SimCopy(tree, log, loop, asked, random);
        final GatewayConfig config = GatewayConfig.listen(null).withClock(tree::nowNs);
        clients = copy == null ?
            new Clients(log, loop::add, config, new ClusterHealth(() -> hasCaughtUp, this::hearsLeader)) :
            new Clients(copy, loop::add, config, new ClusterHealth(copy::isCurrent, () -> true));
        if (copy == null)
        {
            machine.follow(clients.treeChannel);
        }
        else
        {
            copy.start(clients.treeChannel);
        }
    }

    private boolean hearsLeader()
    {
        return tree.hasLeader() && tree.nowNs() >= aloneUntilNs;
    }

    /** The log says when timers end. */
    static final class NoTimers implements ReplicatedStateMachine.Timers
    {
        @Override
        public void schedule(final long timerId, final long deadlineNs)
        {
            // See above.
        }

        @Override
        public void cancel(final long timerId)
        {
            // See above.
        }
    }

    private void load(final SimTree.Saved snapshot)
    {
        SimTree.load(snapshot, machine);
        applied = snapshot.entries();
    }

    /** Null if it does not run. */
    TreeMachine machine()
    {
        return machine;
    }

    long timeNs()
    {
        return tree.timeBehind(applied);
    }

    boolean isRunning()
    {
        return machine != null;
    }

    Clients clients()
    {
        return clients;
    }

    /** Returns what it has sent: that may still arrive. */
    SimLog die()
    {
        machine = null;
        clients = null;
        loop.clear();
        connections.forEach(SimConnection::close);
        connections.clear();
        return log;
    }

    /** The members have more clients than they can remember, and forget one. */
    void loseLogSession()
    {
        if (isRunning())
        {
            log.endSession();
        }
    }

    /** The process is stopped, and goes on later. */
    void stalled(final long ns)
    {
        standsUntilNs = tree.nowNs() + ns;
        if (isRunning() && ns > LOG_TIMEOUT_NS)
        {
            log.endSession();
        }
    }

    /**
     * It hears nothing of the others, and its clients go on reading.
     *
     * @param isFarBehind whether it gets a snapshot in the end, because the others have truncated their logs.
     */
    void isolate(final long ns, final boolean isFarBehind)
    {
        aloneUntilNs = tree.nowNs() + ns;
        needsSnapshot = isFarBehind;
        if (isRunning() && ns > LOG_TIMEOUT_NS)
        {
            log.endSession();
        }
    }

    void mend()
    {
        standsUntilNs = 0;
        aloneUntilNs = 0;
    }

    SimConnection connect()
    {
        final SimConnection connection = new SimConnection(clients);
        connections.add(connection);
        return connection;
    }

    void work()
    {
        if (!isRunning() || tree.nowNs() < standsUntilNs)
        {
            return;
        }
        if (tree.nowNs() >= aloneUntilNs)
        {
            if (needsSnapshot && applied < tree.length())
            {
                load(tree.save());
            }
            needsSnapshot = false;
            log.work(random);
            if (copy != null)
            {
                copy.answer();
            }
            for (int i = random.nextInt(4); i > 0 && applied < tree.length(); i--)
            {
                tree.apply(applied++, machine);
            }
            hasCaughtUp |= applied == tree.length() && tree.hasLeader();
        }
        for (final SimConnection connection : List.copyOf(connections))
        {
            if (random.nextBoolean() && !connection.deliver() && connection.isLeft())
            {
                connection.close();
            }
            connection.work();
            if (!connection.isOpen())
            {
                connections.remove(connection);
            }
        }
        if (copy != null)
        {
            copy.work();
        }
        for (int i = random.nextInt(4); i > 0 && !loop.isEmpty(); i--)
        {
            loop.poll().run();
        }
        if (tree.nowNs() - touchedNs > TOUCH_NS)
        {
            touchedNs = tree.nowNs();
            clients.touch();
        }
    }

    /** Whether nothing is left of clients that have gone. */
    void checkEmpty()
    {
        SimTree.check(clients.all().isEmpty() && clients.treeChannel.waiting() == 0 && clients.watches.size() == 0,
            () -> "a gateway without clients has " + clients.all().size() + " connections, " +
            clients.treeChannel.waiting() + " requests, " + clients.watches.size() + " watches");
    }
}
