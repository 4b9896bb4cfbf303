// SPDX-License-Identifier: Apache-2.0
package io.synod.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.node.ClientBuilder;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.support.FileTrees;
import io.synod.testkit.LoopbackPorts;

/**
 * A cluster for unit tests, whose members run in this JVM on free loopback ports and in temporary directories.
 * <pre>{@code
 * try (LocalCluster cluster = LocalCluster.start(3))
 * {
 *     SynodClient client = cluster.newClient();
 *     client.append(command).get();
 *     cluster.stop(cluster.awaitLeader());
 *     client.append(command).get();             // another member leads
 * }
 * }</pre>
 * Members do not wait for fsync. Any thread may call the methods. To kill or pause members, or to cut their links, use
 * {@link io.synod.processes.ProcessCluster}.
 */
public final class LocalCluster implements AutoCloseable
{
    private static final int MAX_MEMBERS = 64;
    private static final long TIMEOUT_SECONDS = 60;
    private static final int NO_LEADER = -1;

    private final Map<String, String> options;
    /** The code of each member. The factory is null if the member runs no state machine. */
    private final List<Supplier<? extends ReplicatedStateMachine>> machines;
    private final boolean hasTrials;
    private final List<List<MachineKind>> kinds;
    private final String members;
    private final Path directory;
    /** Null for a member that is stopped. */
    private final SynodNode[] nodes;
    private final List<SynodClient> clients = new ArrayList<>();
    private boolean isClosed;

    private LocalCluster(final Builder plan)
    {
        options = new LinkedHashMap<>(plan.options);
        machines = new ArrayList<>(Collections.nCopies(plan.size, plan.machines));
        hasTrials = plan.hasTrials;
        kinds = new ArrayList<>(Collections.nCopies(plan.size, List.copyOf(plan.kinds)));
        nodes = new SynodNode[plan.size];
        final int[] ports = LoopbackPorts.find(plan.size);
        if (ports.length < plan.size)
        {
            throw new ConfigException(ConfigException.Prospect.LATER, "only " + ports.length + " loopback ports from " +
                LoopbackPorts.FIRST + " to " + LoopbackPorts.LIMIT + " are free: close other clusters");
        }
        members = IntStream.range(0, plan.size)
            .mapToObj(memberId -> memberId + "=127.0.0.1:" + ports[memberId]).collect(Collectors.joining(","));
        try
        {
            directory = Files.createTempDirectory("synod-cluster-");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("cannot create a directory in java.io.tmpdir", ex);
        }
    }

    /**
     * Starts a cluster without a state machine, and waits until it has a leader.
     *
     * @param size the number of members. One is the fastest; three survive the loss of one.
     * @return a running cluster, which the caller must close.
     */
    public static LocalCluster start(final int size)
    {
        return builder(size).start();
    }

    /**
     * Returns a builder, for a cluster with a state machine or with options.
     *
     * @param size the number of members.
     */
    public static Builder builder(final int size)
    {
        if (size < 1 || size > MAX_MEMBERS)
        {
            throw new IllegalArgumentException("size=" + size + " must be from 1 to " + MAX_MEMBERS);
        }
        return new Builder(size);
    }

    /** Returns the number of members. Their ids count from 0. */
    public int size()
    {
        return nodes.length;
    }

    /** Returns the member list for {@link SynodClient#builder}. */
    public String members()
    {
        return members;
    }

    /**
     * Returns a running member. After a restart it is a new object.
     *
     * @throws SynodException if the member is stopped.
     */
    public synchronized SynodNode node(final int memberId)
    {
        refuseIfClosed();
        final SynodNode node = nodes[Objects.checkIndex(memberId, nodes.length)];
        if (node == null)
        {
            throw new SynodException(Reason.CLOSED, "member " + memberId + " is stopped: restart it first");
        }
        return node;
    }

    /** Opens a client with the cluster's name and key file. Closing the cluster also closes the client. */
    public synchronized SynodClient newClient()
    {
        refuseIfClosed();
        final ClientBuilder builder = SynodClient.builder(members);
        Stream.of("clusterName", "keys").filter(options::containsKey)
            .forEach(name -> builder.option(name, options.get(name)));
        final SynodClient client = builder.connect();
        clients.add(client);
        return client;
    }

    /** Shuts a member down cleanly, unless it is stopped already. Its directory stays, for {@link #restart}. */
    public void stop(final int memberId)
    {
        final SynodNode node;
        synchronized (this)
        {
            node = nodes[Objects.checkIndex(memberId, nodes.length)];
        }
        if (node != null)
        {
            // Close outside the lock, because closing waits for handlers, which may be using the cluster.
            node.abort();
            forget(memberId, node);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Another thread may have restarted the member.
    private synchronized void forget(final int memberId, final SynodNode node)
    {
        if (nodes[memberId] == node)
        {
            nodes[memberId] = null;
        }
    }

    /**
     * Starts a member again from its directory, with a new state machine. Stops it first if it is running. Does not
     * wait for a leader; see {@link #awaitLeader}.
     *
     * @return the new node.
     */
    public SynodNode restart(final int memberId)
    {
        stop(memberId);
        return launch(memberId);
    }

    /**
     * Restarts a member with other code, as in a rolling upgrade or a rollback. Later restarts keep that code.
     *
     * @param factory returns a new instance for each startup of the member.
     * @return the new node.
     */
    public SynodNode restart(final int memberId, final Supplier<? extends ReplicatedStateMachine> factory)
    {
        Objects.requireNonNull(factory, "factory must not be null");
        synchronized (this)
        {
            machines.set(memberId, factory);
        }
        return restart(memberId);
    }

    /**
     * Restarts a member with other code for named logs. Later restarts keep that code.
     *
     * @param kind replaces the member's kind with the same name, if it has one.
     * @return the new node.
     */
    public SynodNode restart(final int memberId, final MachineKind kind)
    {
        final String name = kind.name();
        synchronized (this)
        {
            final Stream<MachineKind> others = kinds.get(memberId).stream().filter(old -> !old.name().equals(name));
            kinds.set(memberId, Stream.concat(others, Stream.of(kind)).toList());
        }
        return restart(memberId);
    }

    /** Returns a member's data directory. */
    public Path directory(final int memberId)
    {
        return directory.resolve("member" + Objects.checkIndex(memberId, nodes.length));
    }

    private synchronized SynodNode launch(final int memberId)
    {
        refuseIfClosed();
        final NodeBuilder builder = SynodNode.builder(memberId, members, directory(memberId));
        options.forEach(builder::option);
        kinds.get(memberId).forEach(builder::machineKind);
        if (hasTrials && machines.get(memberId) != null)
        {
            builder.stateMachineFactory(machines.get(memberId));
        }
        else if (machines.get(memberId) != null)
        {
            builder.stateMachine(machines.get(memberId).get());
        }
        nodes[memberId] = builder.start();
        return nodes[memberId];
    }

    /**
     * Waits until a majority is running, and all running members follow the same running leader.
     *
     * @return the leader's id.
     * @throws SynodException if that takes more than a minute, a member has stopped because of a fault, or this thread
     *                        is interrupted, in which case its interrupt status stays set.
     */
    public int awaitLeader()
    {
        final long startNs = System.nanoTime();
        int leader = leader();
        while (leader == NO_LEADER)
        {
            if (System.nanoTime() - startNs >= TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS))
            {
                throw new SynodException(Reason.NO_LEADER, "the cluster has no leader after " + TIMEOUT_SECONDS +
                    " s: check that a majority of its " + size() + " members is running");
            }
            try
            {
                TimeUnit.MILLISECONDS.sleep(2);
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
                throw new SynodException(Reason.INTERRUPTED, "interrupted while waiting for a leader", ex);
            }
            leader = leader();
        }
        return leader;
    }

    private synchronized int leader()
    {
        refuseIfClosed();
        final List<SynodNode> running = Arrays.stream(nodes).filter(Objects::nonNull).toList();
        for (final SynodNode node : running)
        {
            if (node.fault() != null)
            {
                throw new SynodException(Reason.FAULTED, "member " + node.setup().memberId() +
                    " has stopped because of a fault: " + node.fault().getMessage(), node.fault());
            }
        }
        final int[] leaders = running.stream().mapToInt(SynodNode::leaderMemberId).distinct().toArray();
        final boolean isAgreed = running.size() > nodes.length / 2 && leaders.length == 1 &&
            leaders[0] != NO_LEADER && leaders[0] < nodes.length && nodes[leaders[0]] != null;
        return isAgreed ? leaders[0] : NO_LEADER;
    }

    private void refuseIfClosed()
    {
        if (isClosed)
        {
            throw new SynodException(Reason.CLOSED, "the cluster was closed");
        }
    }

    /** Closes all clients and members, and deletes their files. Closing again has no effect. */
    @Override
    public void close()
    {
        final List<AutoCloseable> parts = new ArrayList<>();
        synchronized (this)
        {
            if (isClosed)
            {
                return;
            }
            isClosed = true;
            // The data is deleted, so queued commands need not be stored.
            clients.forEach(client -> parts.add(client::abort));
            Arrays.stream(nodes).filter(Objects::nonNull).forEach(node -> parts.add(node::abort));
        }
        parts.add(() -> FileTrees.deleteUnchecked(directory));
        Closing.closeAll(parts.toArray(new AutoCloseable[0]));
    }

    /** Configures a cluster before it starts. */
    public static final class Builder
    {
        private final int size;
        private final Map<String, String> options = new LinkedHashMap<>();
        private final List<MachineKind> kinds = new ArrayList<>();
        private Supplier<? extends ReplicatedStateMachine> machines;
        private boolean hasTrials;

        private Builder(final int size)
        {
            this.size = size;
            options.put("durability", "WRITTEN");
            options.put("segmentLength", "16m");
        }

        /**
         * Runs a state machine on every member.
         *
         * @param factory returns a new instance for each startup of a member, as {@code Bank::new} does.
         */
        public Builder stateMachine(final Supplier<? extends ReplicatedStateMachine> factory)
        {
            machines = Objects.requireNonNull(factory, "factory must not be null");
            return this;
        }

        /**
         * Like {@link #stateMachine}, with the trial restores that a raw state machine needs to take snapshots.
         *
         * @param factory is called twice for each startup, as by {@link NodeBuilder#stateMachineFactory}.
         */
        public Builder stateMachineFactory(final Supplier<? extends ReplicatedStateMachine> factory)
        {
            hasTrials = true;
            return stateMachine(factory);
        }

        /** Enables named logs, which {@link SynodClient#logs} then creates. */
        public Builder namedLogs()
        {
            return option("namedLogs", "true");
        }

        /** Registers a kind of state machine on every member, and enables named logs. */
        public Builder machineKind(final MachineKind kind)
        {
            kinds.add(Objects.requireNonNull(kind, "kind must not be null"));
            return namedLogs();
        }

        /** Sets an option on all members, as {@link NodeBuilder#option} does. */
        public Builder option(final String name, final String value)
        {
            options.put(Objects.requireNonNull(name, "name must not be null"),
                Objects.requireNonNull(value, "value must not be null"));
            return this;
        }

        /**
         * Starts all members, and waits until they have a leader. If that fails, nothing is left behind.
         *
         * @return a running cluster, which the caller must close.
         * @throws ConfigException if an option is invalid, or the JVM was started without a required flag.
         * @throws SynodException  as for {@link LocalCluster#awaitLeader}.
         */
        public LocalCluster start()
        {
            final LocalCluster cluster = new LocalCluster(this);
            try
            {
                IntStream.range(0, size).forEach(cluster::launch);
                cluster.awaitLeader();
                return cluster;
            }
            catch (final Throwable ex)
            {
                CloseHelper.close(ex::addSuppressed, cluster);
                throw ex;
            }
        }
    }
}
