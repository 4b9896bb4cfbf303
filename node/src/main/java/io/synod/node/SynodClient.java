// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import io.synod.annotation.Internal;
import io.synod.client.Members;
import io.synod.client.aeron.SilenceProbe;
import io.synod.client.futures.Callbacks;
import io.synod.client.logs.LogConnector;
import io.synod.client.loop.ClientLoop;
import io.synod.runtime.JvmFlags;
import io.synod.runtime.LibraryVersions;
import io.synod.transport.aeron.Credentials;

/**
 * A client of a cluster that runs in other processes.
 * <p>
 * <b>Threads.</b> One I/O thread does all network work, and runs no application code. Appenders and subscriptions
 * exchange commands with it through queues, so a handler that blocks delays no other. For the lowest latency, the
 * application can do that work in its polls instead: see {@link ClientBuilder#withoutIoThread}. All threads of a client
 * are daemon threads, so an open client does not keep the JVM alive; use {@link AtExit} to close it on exit.
 */
public final class SynodClient extends MainLog
{
    private final ClientConfig config;

    private SynodClient(final ClientConfig config, final LogConnector connector)
    {
        super(connector, config.members().members());
        this.config = config;
    }

    private static LogConnector newConnector(final ClientConfig config)
    {
        final LogConnector.Owner owner = new LogConnector.Owner("the client", Credentials.party(config.transport()),
            config.transport().hasCredentials(), Members.NOBODY, config.maxCommandLength());
        final ClientLoop loop = config.newLoop();
        loop.probeSilentMembers(new SilenceProbe(config.clusterName(), config.transport())::find);
        return new LogConnector(owner, loop, Callbacks.onThreads());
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
        return new SynodClient(config, newConnector(config));
    }

    /**
     * Returns a client whose loop the caller runs. Only Synod's simulator uses this.
     *
     * @hidden
     */
    @SuppressWarnings({"InvalidBlockTag", "exports"})
    @Internal
    public static SynodClient over(final ClientConfig config, final LogConnector connector)
    {
        return new SynodClient(config, connector);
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
