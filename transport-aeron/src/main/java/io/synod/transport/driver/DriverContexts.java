// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import io.aeron.Aeron;
import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.StaticWindowCongestionControl;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.SendChannelEndpoint;
import org.agrona.ErrorHandler;
import org.agrona.LangUtil;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import io.synod.support.Daemon;

/**
 * Configures Aeron's media driver and client. Every Aeron option that Synod sets is here, with its reason, except those
 * that depend on Aeron's version, which are in {@link BackgroundWork}. The others have {@link AeronDefaults}.
 */
public final class DriverContexts
{
    /**
     * The driver considers a client dead if its thread stalls for this long while the process keeps running. Pauses of
     * the whole process are excluded; see {@link RunningClock}.
     */
    public static final long OWN_DRIVER_TIMEOUT_MS = 60_000;

    /** A driver in another process is considered dead after this much silence, excluding pauses of this process. */
    public static final long EXTERNAL_DRIVER_TIMEOUT_MS = 10_000;

    /**
     * Space for 32768 counters, enough for a thousand clients. Aeron's default is 8 MiB, plus 32 MiB for the counters'
     * labels. All of that would take memory, because the whole buffer is written at launch.
     */
    private static final int COUNTER_VALUES_LENGTH = 4 << 20;

    /** The longest sleep of an idle driver thread, which can delay the first frame after a silence. */
    private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final long NAK_DELAY_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long NAK_RETRY_RATIO = 100;

    private DriverContexts()
    {
    }

    static MediaDriver.Context driver(
        final DriverSettings config,
        final RunningClock clock,
        final ErrorHandler errorHandler,
        final SocketHelpers helpers)
    {
        final MediaDriver.Context context = AeronDefaults.driver();
        // Request only what the system grants, or the launch would fail with a warning on System.err.
        final int receiveLength = granted(StandardSocketOptions.SO_RCVBUF, config.socketBufferLength());
        final int sendLength = granted(StandardSocketOptions.SO_SNDBUF, config.socketBufferLength());
        // Limit the window to half the buffer, so that two peers can send at once. It must still fit one datagram.
        final int windowLength = Math.max(
            Math.min(config.receiverWindowLength(), receiveLength / 2),
            Math.max(config.mtuLength(), config.loopbackMtuLength()));
        context
            .aeronDirectoryName(config.directory())
            .epochClock(clock)
            .nanoClock(clock)
            .socketRcvbufLength(receiveLength)
            .socketSndbufLength(sendLength)
            .initialWindowLength(windowLength)
            // Defaults for other Aeron clients of this driver. Synod sets these options in its channels.
            .publicationTermBufferLength(config.peerTermLength())
            .ipcTermBufferLength(config.requestTermLength())
            .mtuLength(config.mtuLength())
            .ipcMtuLength(config.loopbackMtuLength())
            // Unwritten pages take no memory. Channels that need all pages up front override this option.
            .termBufferSparseFile(true)
            // Reject a stream if the file system is full, because writing to it would kill the process later. Disable
            // low-space warnings: each has a different byte count, so they would flood the deduplicating error log.
            .performStorageChecks(isSpaceKnown(config.directory()))
            .lowStorageWarningThreshold(0)
            // A stream is connected only if the other side receives it, not if a local spy subscription does.
            .spiesSimulateConnection(false)
            // DriverDirectory has already checked that no driver runs there. Aeron's own check would wait for a file
            // that a killed process has left unfinished.
            .dirDeleteOnStart(true)
            // Aeron would follow links.
            .dirDeleteOnShutdown(false)
            .warnIfDirectoryExists(false)
            .printConfigurationOnStart(false)
            // A local process may stall for seconds without being dead.
            .clientLivenessTimeoutNs(TimeUnit.MILLISECONDS.toNanos(OWN_DRIVER_TIMEOUT_MS))
            // Skip a frame that a dead process left unfinished. Must exceed the client liveness timeout.
            .publicationUnblockTimeoutNs(TimeUnit.MILLISECONDS.toNanos(OWN_DRIVER_TIMEOUT_MS * 5 / 4))
            // After this much silence a peer is considered gone, and frames for it are rejected instead of queued.
            .publicationConnectionTimeoutNs(TimeUnit.SECONDS.toNanos(5))
            // After this much silence the term buffers that contain a sender's frames are freed.
            .imageLivenessTimeoutNs(TimeUnit.SECONDS.toNanos(10))
            // A closed stream's last frames can still be retransmitted for this long.
            .publicationLingerTimeoutNs(TimeUnit.SECONDS.toNanos(2))
            // Request lost frames immediately, and then every 10 ms. With Aeron's default of 100 us, gaps in fifty
            // streams keep a whole thread busy, and even the retransmissions get lost.
            .nakUnicastDelayNs(NAK_DELAY_NS)
            .nakUnicastRetryDelayRatio(NAK_RETRY_RATIO)
            // Look up the names of silent peers again, because they may have moved.
            .reResolutionCheckIntervalNs(TimeUnit.SECONDS.toNanos(1))
            .counterValuesBufferLength(COUNTER_VALUES_LENGTH)
            .errorHandler(errorHandler);
        setSockets(context, helpers);
        setThreads(context, config.threads(), helpers.bursts());
        BackgroundWork.configure(context);
        return context;
    }

    /** Whether Aeron's storage checks can work. In some chroots they find no mount point, and the launch would fail. */
    private static boolean isSpaceKnown(final String directory)
    {
        try
        {
            return Files.getFileStore(Path.of(directory).toAbsolutePath().getParent()) != null;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    private static void setSockets(final MediaDriver.Context context, final SocketHelpers helpers)
    {
        final SetupBudget budget = new SetupBudget();
        final ReadBudget reads = new ReadBudget();
        final SendChannelEndpointSupplier senders = EndpointSuppliers.installed().senders();
        final ReceiveChannelEndpointSupplier receivers = EndpointSuppliers.installed().receivers();
        context
            .congestControlSupplier(windows(context.congestionControlSupplier(), reads))
            .sendChannelEndpointSupplier((channel, status, driver) ->
            {
                final ReturnRoute route = helpers.routes().routeOf(channel.remoteData());
                final SendChannelEndpoint socket = route == null ?
                    senders.newInstance(channel, status, driver) : new RoutedEndpoint(route, channel, status, driver);
                if (socket instanceof SendEndpoint own)
                {
                    own.use(helpers, route == null ? budget : null);
                }
                else if (helpers.sealed() != null)
                {
                    throw sendsWithoutKeys(socket, SendEndpoint.class);
                }
                return socket;
            })
            .receiveChannelEndpointSupplier((channel, dispatcher, status, driver) ->
            {
                final ReceiveChannelEndpoint socket = receivers.newInstance(channel, dispatcher, status, driver);
                if (socket instanceof ReceiveEndpoint own)
                {
                    own.use(helpers, budget, reads);
                }
                else if (helpers.sealed() != null)
                {
                    throw sendsWithoutKeys(socket, ReceiveEndpoint.class);
                }
                return socket;
            });
    }

    private static CongestionControlSupplier windows(final CongestionControlSupplier fixed, final ReadBudget reads)
    {
        return (id, channel, streamId, sessionId, termLength, mtuLength, control, source, clock, driver, counters) ->
        {
            final CongestionControl window = fixed.newInstance(
                id, channel, streamId, sessionId, termLength, mtuLength, control, source, clock, driver, counters);
            return StreamIds.isClientsStreamId(streamId) && window instanceof StaticWindowCongestionControl ?
                reads.newWindow(mtuLength, window.maxWindowLength()) : window;
        };
    }

    private static IllegalStateException sendsWithoutKeys(final Object socket, final Class<?> own)
    {
        return new IllegalStateException(
            socket.getClass().getName() + " would send unencrypted: extend " + own.getName());
    }

    /** The size of a receive buffer if the system grants less than the configured size; otherwise 0. */
    public static int receiveBufferLimit(final int socketBufferLength)
    {
        final int length = granted(StandardSocketOptions.SO_RCVBUF, socketBufferLength);
        return length < socketBufferLength ? length : 0;
    }

    private static int granted(final SocketOption<Integer> option, final int length)
    {
        try (DatagramChannel channel = DatagramChannel.open())
        {
            channel.setOption(option, length);
            return Math.min(length, channel.getOption(option));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static void setThreads(
        final MediaDriver.Context context, final DriverSettings.Threads threads, final BurstSender bursts)
    {
        final ThreadingMode threadingMode = switch (threads)
        {
            case SHARED -> ThreadingMode.SHARED;
            case DEDICATED -> ThreadingMode.DEDICATED;
            case INVOKER -> ThreadingMode.INVOKER;
        };
        context
            .threadingMode(threadingMode)
            .sharedThreadFactory(new Daemon("synod-driver"))
            .conductorThreadFactory(new Daemon("synod-driver-conductor"))
            .senderThreadFactory(new Daemon("synod-driver-sender"))
            .receiverThreadFactory(new Daemon("synod-driver-receiver"))
            .sharedIdleStrategy(bursts == null ? backOff() : bursts.before(backOff()))
            .conductorIdleStrategy(new SleepingMillisIdleStrategy(1))
            .senderIdleStrategy(bursts == null ? backOff() : bursts.before(backOff()))
            .receiverIdleStrategy(backOff());
    }

    public static Aeron.Context client(
        final String directory,
        final AgentInvoker driverInvoker,
        final boolean isOwn,
        final RunningClock clock,
        final ErrorHandler errorHandler)
    {
        final Aeron.Context context = AeronDefaults.client();
        InterruptProofLogs.install(context);
        return context
            .aeronDirectoryName(directory)
            // The client needs no lock, because it runs only on the thread that calls doWork().
            .useConductorAgentInvoker(true)
            .clientLock(NoOpLock.INSTANCE)
            // Keep running the driver while the client blocks waiting for its response.
            .driverAgentInvoker(driverInvoker)
            .epochClock(new DriverClock(context, clock))
            .nanoClock(clock)
            .driverTimeoutMs(isOwn ? OWN_DRIVER_TIMEOUT_MS : EXTERNAL_DRIVER_TIMEOUT_MS)
            .errorHandler(errorHandler)
            // Exceptions of a frame handler reach the caller of poll.
            .subscriberErrorHandler(LangUtil::rethrowUnchecked)
            .clientName("synod");
    }

    private static IdleStrategy backOff()
    {
        return new BackoffIdleStrategy(10, 20, 1_000, MAX_PARK_NS);
    }
}
