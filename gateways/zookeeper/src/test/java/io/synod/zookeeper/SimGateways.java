// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.synod.testkit.PartialLog;
import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeMachine;

/** Two gateways on one log, in one thread and in virtual time. A test decides when their commands arrive. */
final class SimGateways implements AutoCloseable
{
    static final int TIMEOUT_MS = 40_000;

    /** The answer to a handshake, with its connection. The id is 0 if the session has expired. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Session(SimConnection connection, long id, byte[] password)
    {
    }

    /** A gateway with its member. */
    final class Gateway extends PartialLog
    {
        final Clients clients;
        /** Each puts a command into the log. */
        final Queue<Runnable> pending = new ArrayDeque<>();
        /** How many more commands reach the log. */
        int reach = Integer.MAX_VALUE;
        boolean hasLeader = true;
        int mostPending;
        private final TreeMachine machine = new TreeMachine();
        private final long logSession = tree.newLogSession();
        private int applied;

        private Gateway()
        {
            clients = new Clients(this, loop::add, GatewayConfig.listen(null).withClock(() -> tree.nowNs() + 1),
                new ClusterHealth(() -> true, () -> hasLeader));
            machine.onStart(new SimMember.NoTimers());
            machine.follow(clients.treeChannel);
        }

        @Override
        public CompletableFuture<Void> submitWithoutAnswer(final byte[] command)
        {
            final CompletableFuture<Void> future = new CompletableFuture<>();
            pending.add(() ->
            {
                log.add(command);
                tree.append(command, logSession);
                future.complete(null);
            });
            mostPending = Math.max(mostPending, pending.size());
            return future;
        }

        private boolean work()
        {
            final boolean hasWork = reach > 0 && !pending.isEmpty() || applied < tree.length();
            for (; reach > 0 && !pending.isEmpty(); reach--)
            {
                pending.poll().run();
            }
            while (applied < tree.length())
            {
                tree.apply(applied++, machine);
            }
            return hasWork;
        }

        /** Sends a handshake, which the gateway sees at the next {@link SimGateways#work}. */
        SimConnection begin(final long session, final byte[] password)
        {
            final SimConnection connection = new SimConnection(clients);
            connections.add(connection);
            connection.send(new RecordWriter().writeInt(0).writeLong(0).writeInt(TIMEOUT_MS).writeLong(session)
                .writeBytes(password));
            return connection;
        }

        Session resume(final long session, final byte[] password)
        {
            final SimConnection connection = begin(session, password);
            SimGateways.this.work();
            final RecordReader in = connection.receive();
            in.readInt();
            in.readInt();
            return new Session(connection, in.readLong(), in.readBytesOrNull());
        }

        Session open()
        {
            return resume(0, new byte[SessionPasswords.LENGTH]);
        }
    }

    final SimTree tree = new SimTree();
    final List<byte[]> log = new ArrayList<>();
    private final Queue<Runnable> loop = new ArrayDeque<>();
    private final List<SimConnection> connections = new ArrayList<>();
    final Gateway first = new Gateway();
    final Gateway second = new Gateway();

    /** Runs until nothing more happens. */
    void work()
    {
        for (boolean hasWorked = true; hasWorked; )
        {
            hasWorked = false;
            for (final SimConnection connection : connections)
            {
                hasWorked |= connection.deliver();
                connection.work();
            }
            hasWorked |= first.work();
            hasWorked |= second.work();
            for (; !loop.isEmpty(); hasWorked = true)
            {
                loop.poll().run();
            }
        }
    }

    void pass(final int seconds)
    {
        for (int i = 0; i < seconds; i++)
        {
            tree.pass(TimeUnit.SECONDS.toNanos(1));
            first.clients.touch();
            second.clients.touch();
            work();
        }
    }

    /** Sends a request and returns the error code of its answer. */
    int call(final Session session, final int type, final RecordWriter body)
    {
        session.connection().send(new RecordWriter().writeInt(1).writeInt(type).writeRecord(body));
        work();
        final RecordReader in = session.connection().receive();
        in.readInt();
        in.readLong();
        return in.readInt();
    }

    @Override
    public void close()
    {
        connections.forEach(SimConnection::close);
    }
}
