// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.concurrent.CompletableFuture;

import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;

import io.synod.client.loop.ClientTransport;
import io.synod.client.loop.TransportStoppedException;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.support.Daemon;
import io.synod.transport.aeron.AddressWatch;
import io.synod.transport.aeron.ClientChannels;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.FrameHandler;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.MemberChannels;
import io.synod.transport.aeron.Sleeper;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

/**
 * Opens a client's channels over Aeron. Each time, it starts a media driver or connects to one. That resolves names and
 * creates files, so a short-lived thread opens and closes the channels, and the loop runs them in between.
 */
public final class AeronTransport implements ClientTransport
{
    private final TransportConfig config;
    private final AddressWatch address;
    /** Whether the channels were closed because this machine's address has changed. */
    private volatile boolean isMoving;
    private volatile Sleeper sockets;

    /** The members must be able to reach {@code responseHost}. */
    public AeronTransport(final TransportConfig config, final String responseHost)
    {
        this.config = config;
        address = new AddressWatch(responseHost);
    }

    /** The sleeper that a datagram wakes; null unless the loop's thread is running a media driver. */
    public Sleeper sockets()
    {
        return sockets;
    }

    @Override
    public int maxCommandLength()
    {
        return ClientChannels.maxCommandLength(config);
    }

    @Override
    public CompletableFuture<MemberChannels> open(final MemberAddresses members)
    {
        return CompletableFuture.supplyAsync(() -> launch(members), AeronTransport::runAside);
    }

    @Override
    public CompletableFuture<MemberChannels> reopen(final MemberAddresses members)
    {
        return CompletableFuture.supplyAsync(() -> relaunch(members), AeronTransport::runAside);
    }

    @Override
    public CompletableFuture<Void> close(final MemberChannels channels)
    {
        sockets = null;
        return CompletableFuture.runAsync(channels::close, AeronTransport::runAside);
    }

    private static void runAside(final Runnable task)
    {
        try
        {
            Daemon.start("synod-channels", task);
        }
        catch (final OutOfMemoryError ex)
        {
            // Resources must be released even if no thread can be created.
            task.run();
        }
    }

    private MemberChannels relaunch(final MemberAddresses members)
    {
        if (config.driverMode() == DriverMode.EXTERNAL && !TransportDriver.isRunning(config.driverDirectory()))
        {
            throw new TransportStoppedException("the media driver in transport.driverDirectory=" +
                config.driverDirectory() + " is no longer running: restart it, or close this client and use " +
                "another node");
        }
        try
        {
            return launch(members);
        }
        catch (final ConfigException ex)
        {
            if (!isMoving)
            {
                throw ex;
            }
            // The response host is not an address of this machine at the moment.
            return null;
        }
    }

    private MemberChannels launch(final MemberAddresses members)
    {
        final TransportDriver driver = TransportDriver.launch(config, error ->
        {
            // Ignored: unreachable members are retried, and a node handles the errors of its own driver.
        });
        try
        {
            final MemberChannels channels = new Channels(driver, members);
            isMoving = false;
            return channels;
        }
        catch (final Throwable ex)
        {
            CloseHelper.quietClose(driver);
            throw ex;
        }
    }

    /** Channels with their own Aeron client. */
    private final class Channels extends ClientChannels
    {
        private final TransportDriver driver;
        private final long members;
        private boolean hasReplies;

        private Channels(final TransportDriver driver, final MemberAddresses addresses)
        {
            super(driver, config, addresses, address.onOpen(addresses));
            this.driver = driver;
            members = addresses.members();
        }

        @Override
        public int work()
        {
            if (sockets == null && driver.sleeper() != null)
            {
                sockets = driver.sleeper();
            }
            if (address.isCheckDue() && address.hasChanged(takeSilence()))
            {
                isMoving = true;
                throw new AgentTerminationException("the sockets have an address that this machine no longer uses");
            }
            return driver.doWork() + super.work();
        }

        /** Whether a member is unreachable, or none has responded since the last call. */
        private boolean takeSilence()
        {
            boolean isSilent = !hasReplies;
            hasReplies = false;
            for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
            {
                isSilent |= maxWholeLength(id) == 0;
            }
            return isSilent;
        }

        @Override
        public int pollReplies(final FrameHandler handler, final int fragmentLimit)
        {
            final int count = super.pollReplies(handler, fragmentLimit);
            hasReplies |= count > 0;
            return count;
        }

        @Override
        public void close()
        {
            CloseHelper.closeAll(super::close, driver);
        }
    }
}
