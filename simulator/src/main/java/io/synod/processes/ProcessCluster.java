// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;

/**
 * A cluster of real processes on this machine, for tests: each member is a JVM with your state machine, from the class
 * path of the test. Processes can be killed, stopped, paused and started again, and links between them can be cut.
 *
 * <pre>{@code
 * try (ProcessCluster cluster = ProcessCluster.of(Bank::new).start(); SynodClient client = cluster.newClient())
 * {
 *     client.submit(transfer).get();
 *     int leader = cluster.awaitLeader();
 *     cluster.kill(leader);
 *     client.submit(transfer).get();            // another member leads
 *     cluster.start(leader);
 * }
 * }</pre>
 *
 * {@link #close} ends all processes and removes all files, also when a test fails. If this JVM is killed before, the
 * members end too, but for paused ones, and temporary files stay. A member that has ended by itself, because its state
 * machine threw an exception or came to another state than the others, makes the next wait or {@code close} fail with
 * what it has printed.
 */
public final class ProcessCluster implements AutoCloseable
{
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);

    private final List<MemberProcess> members = new ArrayList<>();
    private final List<SynodClient> clients = new ArrayList<>();
    private final ClusterFiles files;
    private final String addresses;
    private final CutLinks links;
    private final Thread atExit = new Thread(this::end, "synod-processes-end");

    private ProcessCluster(final ClusterFiles files, final String addresses) throws IOException
    {
        this.files = files;
        this.addresses = addresses;
        Runtime.getRuntime().addShutdownHook(atExit);
        links = new CutLinks(files.links());
    }

    private void startAll(final Builder plan) throws IOException
    {
        FactoryFile.write(files.factory(), plan.factory);
        for (int memberId = 0; memberId < plan.size; memberId++)
        {
            members.add(new MemberProcess(
                memberId, files, files.writeOptions(memberId, addresses, plan.options), plan.jvmOptions));
        }
        members.forEach(MemberProcess::start);
        awaitMembers();
    }

    /**
     * A cluster whose members host a state machine.
     *
     * @param factory makes the machine of each member, as {@code Bank::new}.
     * @return with three members; {@link Builder#start} starts them.
     */
    public static Builder of(final MachineFactory factory)
    {
        return new Builder(Objects.requireNonNull(factory, "factory must not be null"));
    }

    /** Number of members; their ids are the numbers below it. */
    public int size()
    {
        return members.size();
    }

    /**
     * Ids and addresses of all members, for a {@link ClientConfig}.
     *
     * @return {@code 0=127.0.0.1:port,...}.
     */
    public String members()
    {
        return addresses;
    }

    /**
     * Opens a client of this cluster.
     *
     * @return closed with the cluster at the latest.
     */
    public SynodClient newClient()
    {
        final SynodClient client = SynodClient.connect(ClientConfig.defaults(addresses));
        clients.add(client);
        return client;
    }

    /**
     * Starts a member again after {@link #kill} or {@link #stop}, with the files that it had. Returns at once; see
     * {@link #awaitMembers}.
     *
     * @param memberId of the member.
     */
    public void start(final int memberId)
    {
        member(memberId).start();
    }

    /**
     * Ends a member as a crash would, with SIGKILL. Returns when it is dead.
     *
     * @param memberId of the member.
     */
    public void kill(final int memberId)
    {
        member(memberId).kill();
        member(memberId).awaitEnd();
    }

    /**
     * Ends a member in an orderly way: it hands over if it leads. Returns when it has ended.
     *
     * @param memberId of the member.
     */
    public void stop(final int memberId)
    {
        member(memberId).stop();
        member(memberId).awaitEnd();
    }

    /**
     * Freezes a member until {@link #resume}, as a long pause of its machine would. On Linux and macOS.
     *
     * @param memberId of the member.
     */
    public void pause(final int memberId)
    {
        member(memberId).pause();
    }

    /**
     * Lets a member go on after {@link #pause}.
     *
     * @param memberId of the member.
     */
    public void resume(final int memberId)
    {
        member(memberId).resume();
    }

    /**
     * Cuts the link between two members: all that one sends to the other is lost, until {@link #heal}. It stays cut
     * when members are killed and started. Clients still reach both.
     *
     * @param memberA one member.
     * @param memberB another one.
     */
    public void cut(final int memberA, final int memberB)
    {
        Objects.checkIndex(memberA, size());
        Objects.checkIndex(memberB, size());
        if (memberA == memberB)
        {
            throw new IllegalArgumentException("member " + memberA + " has no link to itself: name two members");
        }
        links.cut(memberA, memberB);
    }

    /**
     * Cuts a member off from all others, until {@link #heal}. Clients still reach it, as they do the others. If it led,
     * another one soon leads, and clients follow that: what they had sent to the old leader has its effect once, and is
     * answered a little later. A query with {@link io.synod.Consistency#LOCAL} may be answered by the member that is
     * cut off, until that has noticed that it knows no leader.
     *
     * @param memberId of the member.
     */
    public void isolate(final int memberId)
    {
        Objects.checkIndex(memberId, size());
        IntStream.range(0, size()).filter(other -> other != memberId).forEach(other -> links.cut(memberId, other));
    }

    /**
     * Cuts a member off from all clients, of this process and others, until {@link #heal}. Other members still reach
     * it. If it leads, it goes on to lead, and clients wait for their answers. After {@code sessionTimeout} without a
     * word their sessions end, and what has no answer then is reported as unknown.
     *
     * @param memberId of the member.
     */
    public void cutClients(final int memberId)
    {
        links.cut(Objects.checkIndex(memberId, size()), CutLinks.CLIENTS);
    }

    /** Mends all links. What was lost meanwhile is sent again. */
    public void heal()
    {
        links.heal();
    }

    /**
     * Waits until a member leads, of those that run and are not cut off from the majority.
     *
     * @return its id.
     * @throws AssertionError if none does within two minutes, or a member has ended by itself. The message has the last
     *                        lines of all members.
     */
    public int awaitLeader()
    {
        final int[] found = {MemberSet.NOBODY};
        await("a member leads", () ->
        {
            found[0] = leader();
            return found[0] != MemberSet.NOBODY;
        });
        return found[0];
    }

    /**
     * Waits until each member that runs knows a leader, but for those that are cut off from it.
     *
     * @throws AssertionError as {@link #awaitLeader}.
     */
    public void awaitMembers()
    {
        await("each member that runs knows a leader, if it is not cut off from it", () ->
        {
            final int[] unaware = IntStream.range(0, members.size())
                .filter(id -> members.get(id).isRunning() && members.get(id).leaderBallot() == Ballot.NONE).toArray();
            final int leader = unaware.length == 0 ? MemberSet.NOBODY : leader();
            return unaware.length == 0 ||
                leader != MemberSet.NOBODY && IntStream.of(unaware).allMatch(id -> links.isCut(id, leader));
        });
    }

    /** A leader that has lost the majority does not know that at once, so it does not count. */
    private int leader()
    {
        long greatest = Ballot.NONE;
        int leader = MemberSet.NOBODY;
        for (int memberId = 0; memberId < members.size(); memberId++)
        {
            final long ballot = members.get(memberId).leaderBallot();
            if (ballot > greatest && members.get(memberId).isLeading() &&
                links.reachesMajority(memberId, members.size()))
            {
                greatest = ballot;
                leader = memberId;
            }
        }
        return leader;
    }

    /** Fails at once if a member has ended by itself. */
    private void await(final String what, final BooleanSupplier condition)
    {
        final long startNs = System.nanoTime();
        checkNoneDied();
        while (!condition.getAsBoolean())
        {
            checkNoneDied();
            if (System.nanoTime() - startNs > DEADLINE_NS)
            {
                throw new AssertionError("not within " + TimeUnit.NANOSECONDS.toSeconds(DEADLINE_NS) + " s: " + what +
                    members.stream().map(MemberProcess::toString).collect(Collectors.joining()));
            }
            try
            {
                TimeUnit.MILLISECONDS.sleep(10);
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted before this was so: " + what, ex);
            }
        }
    }

    private void checkNoneDied()
    {
        final String died = members.stream().filter(MemberProcess::hasDied).map(MemberProcess::toString)
            .collect(Collectors.joining());
        if (!died.isEmpty())
        {
            throw new AssertionError("a member has ended by itself" + died);
        }
    }

    /**
     * All that a member has printed, in all its lives. Print it when a test fails.
     *
     * @param memberId of the member.
     * @return standard output and errors.
     */
    public String output(final int memberId)
    {
        return member(memberId).output();
    }

    private MemberProcess member(final int memberId)
    {
        return members.get(Objects.checkIndex(memberId, members.size()));
    }

    /**
     * Ends all processes and clients, and removes all files but those in a directory of yours.
     *
     * @throws AssertionError if a member had ended by itself.
     */
    @Override
    public void close()
    {
        try
        {
            clients.forEach(SynodClient::close);
            checkNoneDied();
        }
        finally
        {
            finish();
        }
    }

    private void finish()
    {
        end();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private void end()
    {
        members.forEach(MemberProcess::kill);
        try
        {
            members.forEach(MemberProcess::awaitEnd);
        }
        finally
        {
            files.deleteTemporary();
        }
    }

    /** What is to be started. */
    public static final class Builder
    {
        private final MachineFactory factory;
        private final Properties options = new Properties();
        private final List<String> jvmOptions = new ArrayList<>();
        private int size = 3;
        private Path directory;

        private Builder(final MachineFactory factory)
        {
            this.factory = factory;
            // What a killed process has written stays, so nothing needs to be forced.
            options.setProperty("durability", "WRITTEN");
            options.setProperty("segmentLength", "16m");
        }

        /**
         * Sets the number of members.
         *
         * @param count at least 1; 3 if this is not called.
         * @return this.
         */
        public Builder members(final int count)
        {
            if (count < 1)
            {
                throw new IllegalArgumentException("members=" + count + " must be at least 1");
            }
            size = count;
            return this;
        }

        /**
         * Sets an option of all members, as an options file does.
         *
         * @param name  as {@code timing.leaderTimeout}.
         * @param value as {@code 2s}.
         * @return this.
         */
        public Builder option(final String name, final String value)
        {
            options.setProperty(name, value);
            return this;
        }

        /**
         * Adds options to the command line of each JVM. They have {@code -Xmx128m} and the flags that Synod needs.
         *
         * @param more as {@code -Xmx1g} or {@code -Dname=value}.
         * @return this.
         */
        public Builder jvmOptions(final String... more)
        {
            jvmOptions.addAll(Arrays.asList(more));
            return this;
        }

        /**
         * Sets where the files of the members are, and stay, to look at them after a failure. What an earlier cluster
         * has left there is removed.
         *
         * @param newDirectory made if it does not exist. Without this, a temporary one is used.
         * @return this.
         */
        public Builder directory(final Path newDirectory)
        {
            directory = newDirectory.toAbsolutePath();
            return this;
        }

        /**
         * Starts all members, and waits until each knows a leader.
         *
         * @return a running cluster; close it at the end.
         * @throws AssertionError if they do not come up. The message has the last lines of each.
         */
        public ProcessCluster start()
        {
            try
            {
                final ProcessCluster cluster =
                    new ProcessCluster(new ClusterFiles(directory, size), FreePorts.members(size));
                boolean isStarted = false;
                try
                {
                    cluster.startAll(this);
                    isStarted = true;
                    return cluster;
                }
                finally
                {
                    if (!isStarted)
                    {
                        cluster.finish();
                    }
                }
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException("the files of the members cannot be made: " + ex, ex);
            }
        }
    }
}
