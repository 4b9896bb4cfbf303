// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.nio.file.Path;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.StorageSpaceException;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.annotation.Internal;
import io.synod.protocol.ConfigException;
import io.synod.transport.driver.BurstSender;
import io.synod.transport.driver.DriverContexts;
import io.synod.transport.driver.DriverCycle;
import io.synod.transport.driver.DriverSettings;
import io.synod.transport.driver.EmbeddedDriver;
import io.synod.transport.driver.RouteSockets;
import io.synod.transport.driver.RunningClock;
import io.synod.transport.driver.SealedSockets;
import io.synod.transport.driver.SocketHelpers;
import io.synod.transport.keys.FailedAuthentications;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.UnknownSecrets;

/**
 * Owns an Aeron client, and the media driver too if it is embedded. All channels are created from a
 * {@code TransportDriver}, and belong to the thread that calls its {@link #doWork()}.
 */
@Internal
public final class TransportDriver implements AutoCloseable
{
    /** Replaces Aeron's out-of-space message, whose changing numbers would keep the error log from deduplicating it. */
    private static final String NO_SPACE = "transport.driverDirectory has no space for another stream, so a client " +
        "or peer cannot be reached: free some space, or allow fewer clients (maxConnections)";

    /** The most events that the client takes per duty cycle. One command of the driver can cause several. */
    private static final int MAX_EVENTS = 32;

    /** A media driver writes a heartbeat each second, but its thread may be late. */
    private static final long HEARTBEAT_TIMEOUT_MS = 3_000;

    private final DriverDirectory directory;
    private final EmbeddedDriver mediaDriver;
    private final ProbeResponder probes;
    /** Null if the driver runs on another thread than the caller of {@link #doWork}. */
    private final DriverCycle cycle;
    /** Restores the driver's directory if it is deleted. Null for an external driver, or on an unsupported system. */
    private DriverFilesKeeper files;
    /** Null if there are no keys. */
    private KeyWatch keyWatch;
    private KeyFileState ofSecret;
    /** Null if there are no keys. */
    private AutoCloseable warmUp;
    /** Null if the driver runs on another thread than the caller of {@link #doWork}. */
    private final SocketSleeper sleeper;
    /** Null if there are no keys. */
    final SealedSockets sealed;
    /** Has no sockets if the driver is external. */
    final RouteSockets routes;
    /** Null if the driver runs elsewhere. */
    private final InvokedAgent driverAgent;
    private final Aeron aeron;
    private final InvokedAgent clientAgent;
    private boolean isClosed;
    /** Whether the Aeron client had an error. Only running it once more shows whether the error has closed it. */
    private boolean hasFailed;

    private TransportDriver(
        final DriverDirectory directory,
        final EmbeddedDriver mediaDriver,
        final SocketHelpers helpers,
        final SocketSleeper sleeper,
        final ProbeResponder probes,
        final RunningClock clock,
        final ErrorHandler errorHandler)
    {
        this.cycle = helpers.cycle();
        this.sealed = helpers.sealed();
        this.routes = helpers.routes();
        this.sleeper = sleeper;
        this.probes = probes;
        this.directory = directory;
        this.mediaDriver = mediaDriver;
        final AgentInvoker driverInvoker = mediaDriver == null ? null : mediaDriver.invoker();
        driverAgent = driverInvoker == null ? null : new InvokedAgent(driverInvoker, errorHandler);
        final ErrorHandler clientErrors = error ->
        {
            hasFailed = true;
            // This exception only means that the client has ended, which doWork() reports.
            if (!(error instanceof AgentTerminationException))
            {
                errorHandler.onError(error);
            }
        };
        aeron = Aeron.connect(
            DriverContexts.client(directory.driver, driverInvoker, mediaDriver != null, clock, clientErrors));
        clientAgent = new InvokedAgent(aeron.conductorAgentInvoker(), clientErrors);
        if (cycle != null)
        {
            mediaDriver.runBy(cycle, driverAgent::step, aeron);
        }
    }

    /**
     * Starts a media driver or connects to a running one, depending on the configuration. Run it with {@link
     * #doWork()}, and close it after all channels. The handler receives asynchronous errors, such as unknown host names
     * and malformed datagrams, on the driver's threads.
     */
    public static TransportDriver launch(final TransportConfig config, final ErrorHandler errorHandler)
    {
        return launch(config, SystemNanoClock.INSTANCE, errorHandler);
    }

    static TransportDriver launch(
        final TransportConfig config, final NanoClock nanoClock, final ErrorHandler errorHandler)
    {
        final RunningClock clock = new RunningClock(nanoClock, System.currentTimeMillis());
        if (config.driverMode() == DriverMode.EXTERNAL)
        {
            return connect(config.driverDirectory(), clock, errorHandler);
        }
        final ProbeResponder probes = new ProbeResponder();
        final RouteSockets routes = new RouteSockets();
        final SealedSockets sealed = !config.hasCredentials() ? null :
            new SealedSockets(Credentials.read(config), probes, routes);
        final DriverDirectory directory = DriverDirectory.of(config.driverDirectory());
        final ErrorHandler errors = error -> errorHandler.onError(
            StorageSpaceException.isStorageSpaceError(error) ? new IllegalStateException(NO_SPACE) : error);
        SocketSleeper sleeper = null;
        EmbeddedDriver mediaDriver = null;
        try
        {
            sleeper = config.driverMode() == DriverMode.INVOKER ? new SocketSleeper() : null;
            final BurstSender bursts = BurstSender.ifAvailable(errors);
            final SocketHelpers helpers = new SocketHelpers(
                sleeper, probes, sealed, routes, bursts, sleeper == null ? null : new DriverCycle(bursts, errors));
            mediaDriver = EmbeddedDriver.launch(settingsOf(config, directory), clock, errors, helpers);
            directory.restrict();
            if (sleeper != null && config.driverDirectory().isEmpty())
            {
                // The directory is private, and the driver does nothing until this thread runs it.
                mediaDriver.freeUnusedCounters();
            }
            final TransportDriver driver =
                new TransportDriver(directory, mediaDriver, helpers, sleeper, probes, clock, errors);
            driver.files = DriverFilesKeeper.start(directory, errors);
            driver.keyWatch =
                config.keys().isEmpty() ? null : new KeyWatch(Path.of(config.keys()), sealed.sessions, errors);
            driver.ofSecret = config.secret().isEmpty() ? null : new KeyFileState(sealed.sessions.keys(), null);
            driver.warmUp = sealed == null ? null : CipherWarmUp.OF_THIS_JVM.request(errors);
            return driver;
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietCloseAll(mediaDriver, sleeper);
            directory.delete();
            throw ex;
        }
    }

    private static DriverSettings settingsOf(final TransportConfig config, final DriverDirectory directory)
    {
        final DriverSettings.Threads threads = switch (config.driverMode())
        {
            case SHARED -> DriverSettings.Threads.SHARED;
            case DEDICATED -> DriverSettings.Threads.DEDICATED;
            default -> DriverSettings.Threads.INVOKER;
        };
        return new DriverSettings(directory.driver, threads, config.peerTermLength(), config.requestTermLength(),
            config.mtuLength(), config.loopbackMtuLength(), config.socketBufferLength(), config.receiverWindowLength());
    }

    private static TransportDriver connect(
        final String directory, final RunningClock clock, final ErrorHandler errorHandler)
    {
        final String refusal = "transport.driverDirectory=" + directory + " has no running media driver: ";
        if (!DriverFile.awaitRunning(Path.of(directory), DriverContexts.EXTERNAL_DRIVER_TIMEOUT_MS))
        {
            throw new ConfigException(ConfigException.Prospect.LATER, refusal + "none started within " +
                DriverContexts.EXTERNAL_DRIVER_TIMEOUT_MS + " ms; start it, or specify the directory of a running " +
                "driver");
        }
        try
        {
            final ProbeResponder probes = new ProbeResponder();
            final SocketHelpers helpers = new SocketHelpers(null, probes, null, new RouteSockets(), null, null);
            return new TransportDriver(
                DriverDirectory.existing(directory), null, helpers, null, probes, clock, errorHandler);
        }
        catch (final AeronException ex)
        {
            throw new ConfigException(refusal + ex.getMessage());
        }
    }

    /** Whether a directory's files show a running media driver; false if it writes no heartbeat for 3 seconds. */
    public static boolean isRunning(final String directory)
    {
        final Path path = Path.of(directory);
        return DriverFile.read(path).isOpen() && DriverFile.awaitRunning(path, HEARTBEAT_TIMEOUT_MS);
    }

    /**
     * Runs one duty cycle: sends and receives if the driver runs on this thread, and handles the driver's events. Call
     * this regularly. Otherwise no stream connects, and a driver on another thread drops this client after a minute.
     */
    public int doWork()
    {
        return receive() + send();
    }

    /** The first half of {@link #doWork}, for a loop that answers what it receives. Returns the bytes received. */
    public int receive()
    {
        if (cycle == null || !driverAgent.invoker().isRunning())
        {
            return 0;
        }
        sleeper.listen();
        final int bytes = cycle.receive();
        if (bytes > 0)
        {
            // This thread will not sleep now, so other threads need not wake it.
            sleeper.cancel();
        }
        return bytes;
    }

    /** The second half of {@link #doWork}: sends the frames that have been offered, and does everything else. */
    public int send()
    {
        final int work = cycle == null || !driverAgent.invoker().isRunning() ? 0 : cycle.send();
        return work + workForClient();
    }

    /** Handles the driver's events. It closes all streams if the driver has dropped this client. */
    private int workForClient()
    {
        final int work = takeEvents();
        boolean isInterrupted = false;
        if (hasFailed)
        {
            hasFailed = false;
            isInterrupted = Thread.currentThread().isInterrupted();
            clientAgent.step();
        }
        if (isInterrupted || !clientAgent.invoker().isRunning() || driverAgent != null &&
            !driverAgent.invoker().isRunning())
        {
            throw new AgentTerminationException("the media driver in " + directory() +
                " stopped or stalled for too long, or this thread was interrupted");
        }
        return work;
    }

    /** Aeron's client takes one event per step. If it falls behind, new streams time out before it has mapped them. */
    private int takeEvents()
    {
        int events = 0;
        while (events < MAX_EVENTS && clientAgent.step() > 0)
        {
            events++;
        }
        return events;
    }

    /**
     * Returns the sleeper for the thread that calls {@link #doWork()}. An arriving datagram also ends its sleep. Null
     * if the driver has dedicated threads, or runs elsewhere.
     */
    public Sleeper sleeper()
    {
        return sleeper;
    }

    /** Returns the responder for probes at this driver's sockets. It receives none if the driver runs elsewhere. */
    public ProbeResponder probes()
    {
        return probes;
    }

    /** The keys of the cluster; null if there are none. */
    public Keys keys()
    {
        return sealed == null ? null : sealed.sessions.keys();
    }

    /** The keys of the secret, or the last attempt to load the key file; null without either. Takes no lock. */
    public KeyFileState keyFile()
    {
        return keyWatch == null ? ofSecret : keyWatch.state();
    }

    /** The hosts that have claimed to be members with a secret that this process does not have. */
    public UnknownSecrets unknownSecrets()
    {
        return sealed == null ? new UnknownSecrets() : sealed.sessions.unknownSecrets();
    }

    /** Returns the datagrams that have failed authentication since the last call; null if there are none. */
    public FailedAuthentications takeFailedAuthentications()
    {
        return sealed == null ? null : sealed.sessions.takeFailures();
    }

    /** The Aeron client. Only the thread that calls {@link #doWork()} may use it. */
    public Aeron aeron()
    {
        return aeron;
    }

    /** The directory of the driver's files, for other Aeron programs on this machine. */
    public String directory()
    {
        return directory.driver;
    }

    @Override
    public void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            try
            {
                CloseHelper.closeAll(warmUp, keyWatch, files, aeron, mediaDriver, sleeper);
            }
            finally
            {
                directory.delete();
            }
        }
    }
}
