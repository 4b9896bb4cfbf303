// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeroncluster;

import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;

import io.synod.bench.aeron.OneThreadDriver;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.RestingIdle;

/** The Aeron Cluster options that the benchmark sets, with the reason for each. */
record ClusterOptions(ClusterSetup setup, int memberId, MediaDriver.Context driver)
{
    private static final int CONSENSUS_PORT = 1;
    private static final int LOG_PORT = 2;
    private static final int CATCH_UP_PORT = 3;
    private static final int ARCHIVE_PORT = 4;

    // The timeouts below are the shortest with which the cluster stays stable. They must be short, because an election
    // always lasts its whole timeout while a member is dead.
    private static final int HEARTBEAT_MS = 20;
    // For FailOver.EQUAL: Synod's default heartbeat interval. TIMEOUT_MS already equals Synod's leader timeout.
    private static final int EQUAL_HEARTBEAT_MS = 60;
    private static final int TIMEOUT_MS = 300;
    private static final int ELECTION_MS = 100;
    private static final int STATUS_MS = 10;

    private static final String LOCAL_CONTROL_CHANNEL = "aeron:ipc?term-length=64k";
    private static final String REPLICATION_CHANNEL = "aeron:udp?endpoint=127.0.0.1:0";
    /** Syncs the data of each write but not the file's metadata, as Synod does. */
    private static final int FORCE_EACH_WRITE = 1;

    ClusterOptions(final ClusterSetup setup, final int memberId)
    {
        // The leader's archive reads the log through an Aeron spy subscription, which must count as a subscriber.
        this(setup, memberId, OneThreadDriver.context(setup, memberId).spiesSimulateConnection(true));
    }

    static String channel(final ClusterSetup setup)
    {
        return "aeron:udp?term-length=" + termLength(setup) + "|mtu=" + setup.mtuLength();
    }

    private static String termLength(final ClusterSetup setup)
    {
        return setup.options().getOrDefault("aeron-cluster.term", "16m");
    }

    static String ingressEndpoints(final ClusterSetup setup)
    {
        return IntStream.range(0, setup.members())
            .mapToObj(id -> id + "=" + setup.address(id, 0))
            .collect(Collectors.joining(","));
    }

    private String clusterMembers()
    {
        return IntStream.range(0, setup.members())
            .mapToObj(id -> id + "," + setup.address(id, 0) + "," + setup.address(id, CONSENSUS_PORT) + "," +
                setup.address(id, LOG_PORT) + "," + setup.address(id, CATCH_UP_PORT) + "," +
                setup.address(id, ARCHIVE_PORT))
            .collect(Collectors.joining("|"));
    }

    Archive.Context archive()
    {
        return new Archive.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .archiveDir(new File(setup.directoryOf(memberId).toFile(), "archive"))
            // Keep the mark file in the driver's directory, which is deleted at each start. A killed member can then
            // restart at once.
            .markFileDir(new File(driver.aeronDirectoryName()))
            .controlChannel("aeron:udp?endpoint=" + setup.address(memberId, ARCHIVE_PORT))
            .localControlChannel(LOCAL_CONTROL_CHANNEL)
            .replicationChannel(REPLICATION_CHANNEL)
            .archiveClientContext(new AeronArchive.Context().controlResponseChannel(REPLICATION_CHANNEL))
            .recordingEventsEnabled(false)
            .controlTermBufferSparse(true)
            .fileSyncLevel(syncLevel(setup))
            .catalogFileSyncLevel(syncLevel(setup))
            .errorHandler(printing("archive"));
    }

    private static int syncLevel(final ClusterSetup setup)
    {
        return setup.isForced() ? FORCE_EACH_WRITE : 0;
    }

    private AeronArchive.Context archiveClient()
    {
        return new AeronArchive.Context()
            .lock(NoOpLock.INSTANCE)
            .controlRequestChannel(LOCAL_CONTROL_CHANNEL)
            .controlResponseChannel(LOCAL_CONTROL_CHANNEL)
            .aeronDirectoryName(driver.aeronDirectoryName());
    }

    ConsensusModule.Context consensusModule()
    {
        final ConsensusModule.Context context = new ConsensusModule.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .clusterMemberId(memberId)
            .clusterMembers(clusterMembers())
            .clusterDir(new File(setup.directoryOf(memberId).toFile(), "cluster"))
            .markFileDir(new File(driver.aeronDirectoryName()))
            .archiveContext(archiveClient())
            .ingressChannel(channel(setup))
            .egressChannel(channel(setup))
            .logChannel(channel(setup))
            .replicationChannel(REPLICATION_CHANNEL)
            .fileSyncLevel(syncLevel(setup))
            .errorHandler(printing("consensus module"));
        if (setup.failOver() != ClusterSetup.FailOver.DEFAULT)
        {
            context
                .leaderHeartbeatIntervalNs(TimeUnit.MILLISECONDS.toNanos(heartbeatMs(setup)))
                .leaderHeartbeatTimeoutNs(TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS))
                .electionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(ELECTION_MS))
                .electionStatusIntervalNs(TimeUnit.MILLISECONDS.toNanos(STATUS_MS));
        }
        return context;
    }

    private static int heartbeatMs(final ClusterSetup setup)
    {
        return setup.failOver() == ClusterSetup.FailOver.EQUAL ? EQUAL_HEARTBEAT_MS : HEARTBEAT_MS;
    }

    ClusteredServiceContainer.Context service(final EchoService service)
    {
        return new ClusteredServiceContainer.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .clusterDir(new File(setup.directoryOf(memberId).toFile(), "cluster"))
            .markFileDir(new File(driver.aeronDirectoryName()))
            .archiveContext(archiveClient())
            .clusteredService(service)
            .errorHandler(printing("service"))
            .idleStrategySupplier(() -> new ServiceIdle(service, backoff()));
    }

    static IdleStrategy backoff()
    {
        return new RestingIdle(
            new BackoffIdleStrategy(10, 20, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MICROSECONDS.toNanos(100)));
    }

    Aeron.Context client()
    {
        return new Aeron.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
            .driverTimeoutMs(driver.driverTimeoutMs())
            .clientName("consensus-module");
    }

    private static ErrorHandler printing(final String part)
    {
        return error ->
        {
            System.err.println(part);
            error.printStackTrace();
        };
    }

    static String describe(final ClusterSetup setup)
    {
        return "media driver" + (setup.isForced() ? " and consensus module on one thread (INVOKER), which yields " +
            "when idle; the archive on its own (SHARED), which backs off to 100 us; the " :
            ", archive and consensus module on one thread (INVOKER), which yields when idle; the ") +
            "service on another, which yields on the leader and backs off to 100 us on followers; client and its " +
            "driver on one thread; UDP unicast, MTU " + setup.mtuLength() + ", terms of " + termLength(setup) +
            ", windows and socket buffers of 2 MiB; fileSyncLevel " + syncLevel(setup) + " (archive, catalogue, " +
            "cluster); one answer per command" + (setup.failOver() != ClusterSetup.FailOver.DEFAULT ?
            "; leader heartbeat every " + heartbeatMs(setup) + " ms, timeout " + TIMEOUT_MS + " ms, election " +
            "timeout " + ELECTION_MS + " ms, election status every " + STATUS_MS + " ms" : "; default timeouts");
    }
}
