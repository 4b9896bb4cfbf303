// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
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

import io.synod.node.NodeReport;
import io.synod.node.SynodClient;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.support.FileTrees;
import io.synod.testkit.ClusterLauncher;
import io.synod.testkit.JavaProcess;

/**
 * A test cluster of real processes on this machine. Each member is a JVM that runs your state machine from the test's
 * class path. You can kill, stop, pause and restart members, and cut the links between them.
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
 * {@link #close} terminates all processes and deletes all files, even if the test has failed. If the test JVM is killed
 * first, the members also exit, except for paused ones, and the temporary files remain.
 * <p>
 * If a member exits unexpectedly, for example because its state machine threw an exception or diverged, the next wait
 * or {@code close} fails with that member's output.
 */
public final class ProcessCluster implements AutoCloseable
{
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);

    private final List<SynodClient> clients = new ArrayList<>();
    private final String addresses;
    private final ClusterLauncher<JavaProcess> launcher;
    private final List<JavaProcess> members;
    private final Path linksFile;
    private final List<String> jvmOptions;
    private CutLinks links;

    private ProcessCluster(final Builder plan)
    {
        addresses = FreePorts.members(plan.size);
        jvmOptions = List.copyOf(plan.jvmOptions);
        launcher = new ClusterLauncher<>(
            plan.size, plan.directory, (id, log) -> new JavaProcess("member " + id, log), this::command);
        members = launcher.members();
        // The file is in shared memory, because each member reads it for each datagram.
        linksFile = launcher.newMemoryPath();
    }

    private ProcessBuilder command(final int memberId)
    {
        return JavaProcess.small(jvmOptions, MemberMain.class, Integer.toString(memberId), addresses,
            launcher.dataOf(memberId).toString(), launcher.newMemoryPath().toString(), linksFile.toString(),
            launcher.directory().resolve(MemberMain.PLAN).toString());
    }

    private void startAll(final Builder plan) throws IOException
    {
        links = new CutLinks(linksFile);
        MemberMain.writePlan(launcher.directory().resolve(MemberMain.PLAN), plan.options, plan.factory);
        for (int memberId = 0; memberId < plan.size; memberId++)
        {
            // An earlier cluster may have used the same directory.
            FileTrees.tryDelete(launcher.dataOf(memberId));
            Files.deleteIfExists(launcher.logOf(memberId));
        }
        launcher.startAll();
        awaitMembers();
    }

    /**
     * Returns a builder for a cluster, with three members by default.
     *
     * @param factory creates each member's state machine, as in {@code Bank::new}.
     */
    public static Builder of(final MachineFactory factory)
    {
        return new Builder(Objects.requireNonNull(factory, "factory must not be null"));
    }

    /** Returns the number of members. Their ids count from 0. */
    public int size()
    {
        return members.size();
    }

    /** Returns the member list for {@link SynodClient#builder}, as {@code 0=127.0.0.1:port,...}. */
    public String members()
    {
        return addresses;
    }

    /** Opens a client of this cluster. Closing the cluster also closes the client. */
    public SynodClient newClient()
    {
        final SynodClient client = SynodClient.builder(addresses).connect();
        clients.add(client);
        return client;
    }

    /**
     * Restarts a member with its existing files, after {@link #kill} or {@link #stop}. Returns immediately; see
     * {@link #awaitMembers}.
     */
    public void start(final int memberId)
    {
        launcher.start(memberId);
    }

    /** Kills a member with SIGKILL, and waits until it is dead. */
    public void kill(final int memberId)
    {
        launcher.kill(memberId);
    }

    /** Shuts a member down cleanly, and waits until it has exited. A leader transfers leadership first. */
    public void stop(final int memberId)
    {
        launcher.stop(memberId);
    }

    /** Suspends a member's process until {@link #resume}. Works on Linux and macOS. */
    public void pause(final int memberId)
    {
        launcher.member(memberId).pause();
    }

    /** Resumes a member after {@link #pause}. */
    public void resume(final int memberId)
    {
        launcher.member(memberId).resume();
    }

    /** Drops all traffic between two members until {@link #heal}, even across restarts. Clients still reach both. */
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
     * Cuts a member off from all other members until {@link #heal}. Clients still reach it.
     * <p>
     * If it was the leader, the others soon elect a new one, and clients switch to the new leader. Commands sent to the
     * old leader still take effect exactly once, but complete a little later. The isolated member may serve {@link
     * io.synod.Consistency#LOCAL} queries until it notices that it has no leader.
     */
    public void isolate(final int memberId)
    {
        Objects.checkIndex(memberId, size());
        IntStream.range(0, size()).filter(other -> other != memberId).forEach(other -> links.cut(memberId, other));
    }

    /**
     * Cuts a member off from all clients until {@link #heal}, even from those in other processes. Other members still
     * reach it. If it is the leader, it remains the leader, and clients wait. After {@code sessionTimeout}, their
     * sessions expire and pending requests report an unknown outcome.
     */
    public void cutClients(final int memberId)
    {
        links.cut(Objects.checkIndex(memberId, size()), CutLinks.CLIENTS);
    }

    /** Restores all links. Lost messages are then retransmitted. */
    public void heal()
    {
        links.heal();
    }

    /**
     * Waits until a running member is the leader and can reach a majority.
     *
     * @return the leader's id.
     * @throws AssertionError if there is none within two minutes, or a member has exited unexpectedly. The message
     *         includes the last lines of every member's output.
     */
    public int awaitLeader()
    {
        final int[] found = {MemberSet.NOBODY};
        await("there is a leader", () ->
        {
            found[0] = leader();
            return found[0] != MemberSet.NOBODY;
        });
        return found[0];
    }

    /**
     * Waits until every running member knows of a leader, except for members that are cut off from it.
     *
     * @throws AssertionError as for {@link #awaitLeader}.
     */
    public void awaitMembers()
    {
        await("every running member knows a leader, unless it is cut off from it", () ->
        {
            final int[] unaware = IntStream.range(0, members.size())
                .filter(id -> members.get(id).isRunning() && counter(id, "leaderBallot") == Ballot.NONE).toArray();
            final int leader = unaware.length == 0 ? MemberSet.NOBODY : leader();
            return unaware.length == 0 ||
                leader != MemberSet.NOBODY && IntStream.of(unaware).allMatch(id -> links.isCut(id, leader));
        });
    }

    /** Finds the leader. Ignores one that cannot reach a majority but has not stepped down yet. */
    private int leader()
    {
        return launcher.leader(id -> counter(id, "role") == Role.LEADER.ordinal() && links.reachesMajority(id, size()) ?
            counter(id, "leaderBallot") : Ballot.NONE);
    }

    /** Reads a counter of a member's current process. Returns 0 if the counters file belongs to an earlier process. */
    private long counter(final int memberId, final String name)
    {
        try
        {
            final NodeReport report = NodeReport.read(launcher.dataOf(memberId));
            return report.pid() == members.get(memberId).process().pid() ? report.counter(name) : 0;
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        final long startNs = System.nanoTime();
        checkNoneDied();
        while (!condition.getAsBoolean())
        {
            checkNoneDied();
            if (System.nanoTime() - startNs > DEADLINE_NS)
            {
                throw new AssertionError("timed out after " + TimeUnit.NANOSECONDS.toSeconds(DEADLINE_NS) +
                    " s waiting until " + what +
                    members.stream().map(JavaProcess::toString).collect(Collectors.joining()));
            }
            try
            {
                TimeUnit.MILLISECONDS.sleep(10);
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting until " + what, ex);
            }
        }
    }

    private void checkNoneDied()
    {
        final String died = members.stream().filter(JavaProcess::hasDied).map(JavaProcess::toString)
            .collect(Collectors.joining());
        if (!died.isEmpty())
        {
            throw new AssertionError("a member has exited unexpectedly" + died);
        }
    }

    /** Returns a member's standard output and standard error, across all its restarts. Print it when a test fails. */
    public String output(final int memberId)
    {
        return launcher.member(memberId).output();
    }

    /**
     * Terminates all processes, closes all clients, and deletes all files unless you set a directory.
     *
     * @throws AssertionError if a member had exited unexpectedly.
     */
    @Override
    public void close()
    {
        try
        {
            clients.forEach(SynodClient::abort);
            checkNoneDied();
        }
        finally
        {
            launcher.close();
        }
    }

    /** Configures a cluster before it starts. */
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
            // A killed process's writes stay in the page cache, so no fsync is needed.
            options.setProperty("durability", "WRITTEN");
            options.setProperty("segmentLength", "16m");
        }

        /**
         * Sets the number of members.
         *
         * @param count at least 1; the default is 3.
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
         * Sets an option on all members, with the syntax of an options file.
         *
         * @param name  for example, {@code timing.leaderTimeout}.
         * @param value for example, {@code 2s}.
         * @return this.
         */
        public Builder option(final String name, final String value)
        {
            options.setProperty(name, value);
            return this;
        }

        /**
         * Adds options to each JVM's command line, which already has {@code -Xmx128m} and the flags that Synod needs.
         *
         * @param more for example, {@code -Xmx1g} or {@code -Dname=value}.
         * @return this.
         */
        public Builder jvmOptions(final String... more)
        {
            jvmOptions.addAll(Arrays.asList(more));
            return this;
        }

        /**
         * Keeps the members' files in a given directory, so that you can inspect them after a failure. Files from an
         * earlier cluster are deleted. By default, a temporary directory is used.
         *
         * @param newDirectory created if it does not exist.
         * @return this.
         */
        public Builder directory(final Path newDirectory)
        {
            directory = newDirectory.toAbsolutePath();
            return this;
        }

        /**
         * Starts all members, and waits until each knows of a leader.
         *
         * @return a running cluster, which the caller must close.
         * @throws AssertionError if the members do not start. The message includes the last lines of their output.
         */
        public ProcessCluster start()
        {
            final ProcessCluster cluster = new ProcessCluster(this);
            boolean isStarted = false;
            try
            {
                cluster.startAll(this);
                isStarted = true;
                return cluster;
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException("the members' files cannot be created: " + ex, ex);
            }
            finally
            {
                if (!isStarted)
                {
                    cluster.launcher.close();
                }
            }
        }
    }
}
