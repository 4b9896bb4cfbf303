// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import io.synod.client.Members;
import io.synod.client.aeron.PollingThreads;
import io.synod.client.aeron.SharedChannels;
import io.synod.client.logs.LogConnector;
import io.synod.runtime.JvmFlags;
import io.synod.runtime.LibraryVersions;
import io.synod.transport.aeron.Credentials;

/**
 * A client of a cluster that runs in other processes.
 * <p>
 * <b>Threads.</b> Appenders and subscriptions share one connection, and whichever thread polls one of them also runs
 * the media driver. A background thread takes over while they are not polled. A handler that blocks does not delay
 * other appenders or subscriptions. All threads of a client are daemon threads, so an open client does not keep the JVM
 * alive; use {@link AtExit} to close it on exit.
 */
public final class SynodClient extends MainLog
{
    private final ClientConfig config;

    private SynodClient(final ClientConfig config)
    {
        super(newConnector(config), config.members().members());
        this.config = config;
    }

    private static LogConnector newConnector(final ClientConfig config)
    {
        final LogConnector.Owner owner = new LogConnector.Owner("the client",
            Credentials.party(config.transport()), config.transport().hasCredentials(), config.times(), Members.NOBODY,
            config.maxCommandLength(), () -> null);
        final PollingThreads threads = PollingThreads.ofClient(config.transport());
        final SharedChannels channels = new SharedChannels(
            config.transport(), config.members(), config.clientIdentity(), config.responseHost(), threads);
        channels.probeSilentMembers(config.clusterName());
        return new LogConnector(owner, channels, () -> IdleMode.BACKOFF.newStrategy(threads));
    }

    /**
     * Returns a builder for a client: {@code SynodClient.builder(members).keys(file).connect()}.
     *
     * @param members the members, as {@code 0=host:port,1=host:port,...}.
     */
    public static ClientBuilder builder(final String members)
    {
        return new ClientBuilder(members);
    }

    static SynodClient open(final ClientConfig config)
    {
        LibraryVersions.check();
        JvmFlags.check();
        return new SynodClient(config);
    }

    @Override
    ClientConfig clientConfig()
    {
        return config;
    }

    /**
     * Stores the queued commands of all logs, as in {@link io.synod.OrderedLog#close}, and closes this client with
     * all its appenders and subscriptions. Waits for running handlers to return. Also waits, for at most a few seconds,
     * for appenders and subscriptions that another thread is closing. If a handler calls this, its own appender or
     * subscription closes when the handler returns.
     */
    @Override
    public void close()
    {
        connector.close(null);
    }
}
