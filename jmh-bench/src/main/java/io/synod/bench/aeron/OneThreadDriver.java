// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeron;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NoOpLock;

import io.synod.bench.system.ClusterSetup;
import io.synod.support.FileTrees;

/** A media driver and its client, both run by the thread that calls {@link #doWork()}, without any handoff. */
public final class OneThreadDriver implements AutoCloseable
{
    private static final long TIMEOUT_MS = 60_000;
    private static final int SOCKET_LENGTH = 2 << 20;
    /** The limit on the IPC MTU. A larger one does not fit the term buffers of Aeron Cluster's own messages. */
    private static final int MAX_IPC_MTU_LENGTH = 16 << 10;
    private static final Path MEMORY = Path.of("/dev/shm");

    private final MediaDriver driver;
    private final Aeron aeron;
    private final AgentInvoker driverInvoker;
    private final AgentInvoker clientInvoker;

    /**
     * Starts a driver that the caller runs with {@link #doWork()}. {@code processId} is a member's id, or {@code
     * setup.members()} for the client.
     */
    public OneThreadDriver(final ClusterSetup setup, final int processId)
    {
        driver = MediaDriver.launch(context(setup, processId).threadingMode(ThreadingMode.INVOKER));
        driverInvoker = driver.sharedAgentInvoker();
        try
        {
            aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .useConductorAgentInvoker(true)
                .driverAgentInvoker(driverInvoker)
                .clientLock(NoOpLock.INSTANCE)
                .driverTimeoutMs(TIMEOUT_MS)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietClose(driver);
            throw ex;
        }
        clientInvoker = aeron.conductorAgentInvoker();
    }

    /**
     * Returns driver options for low latency on a machine with few cores. The caller must still set the threading mode.
     * {@code processId} is as for the constructor.
     */
    public static MediaDriver.Context context(final ClusterSetup setup, final int processId)
    {
        final int receiveLength = granted(StandardSocketOptions.SO_RCVBUF);
        return new MediaDriver.Context()
            .aeronDirectoryName(directory(setup, processId))
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .warnIfDirectoryExists(false)
            .mtuLength(setup.mtuLength())
            .ipcMtuLength(Math.min(setup.mtuLength(), MAX_IPC_MTU_LENGTH))
            .socketRcvbufLength(receiveLength)
            .socketSndbufLength(granted(StandardSocketOptions.SO_SNDBUF))
            .initialWindowLength(receiveLength)
            .performStorageChecks(false)
            .termBufferSparseFile(true)
            // A process that was starved of CPU for a while must not be declared dead.
            .clientLivenessTimeoutNs(TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS))
            .publicationUnblockTimeoutNs(TimeUnit.MILLISECONDS.toNanos(2 * TIMEOUT_MS))
            .driverTimeoutMs(TIMEOUT_MS);
    }

    /** Frees the shared memory of members that were killed, which would otherwise stay until the machine restarts. */
    public static void deleteLeftovers(final ClusterSetup setup)
    {
        for (int memberId = 0; memberId < setup.members(); memberId++)
        {
            FileTrees.tryDelete(Path.of(directory(setup, memberId)));
        }
    }

    /** The driver's directory, in memory if possible, because its files are only shared memory. */
    private static String directory(final ClusterSetup setup, final int processId)
    {
        final Path base = Files.isDirectory(MEMORY) ? MEMORY : setup.directory();
        return base.resolve("synod-bench-aeron-" + setup.port(processId)).toString();
    }

    /** The socket buffer length that the system grants. Aeron would reject a larger one. */
    private static int granted(final SocketOption<Integer> option)
    {
        try (DatagramChannel channel = DatagramChannel.open())
        {
            channel.setOption(option, SOCKET_LENGTH);
            return Math.min(SOCKET_LENGTH, channel.getOption(option));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Sends and receives, and handles new and closed streams. */
    public int doWork()
    {
        return driverInvoker.invoke() + clientInvoker.invoke();
    }

    /** The driver's client. Use it only on the thread that calls {@link #doWork()}. */
    public Aeron aeron()
    {
        return aeron;
    }

    /**
     * Returns an invoker that runs only the driver, not its client. Blocking calls use it to keep the driver running
     * while they wait. Use it only on the thread that calls {@link #doWork()}.
     */
    public AgentInvoker invoker()
    {
        return driverInvoker;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(aeron, driver);
    }
}
