// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.util.Optional;

import org.agrona.CloseHelper;
import picocli.CommandLine.Option;

import io.synod.LogInfo;
import io.synod.OrderedLog;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.SynodClient;

/** The {@code --log} option, which makes a command work on a named log instead of the cluster's main log. */
public final class LogChoice
{
    @Option(
        names = "--log",
        paramLabel = "NAME",
        converter = LogNameOption.class,
        description = "Uses this named log; see 'synod log'. Default: the cluster's main log.")
    private String name;

    /**
     * A {@link ClusterAdmin} for the chosen log, and the client that must be closed together with it. The client is
     * null for the main log.
     */
    public record Admin(ClusterAdmin admin, SynodClient client) implements AutoCloseable
    {
        @Override
        public void close()
        {
            CloseHelper.closeAll(admin, client);
        }
    }

    /** Returns the chosen log, which stays open until the client is closed. */
    public OrderedLog of(final SynodClient client, final ClientConfig config, final long timeoutNs)
        throws InterruptedException
    {
        return name == null ? client : CommandFailure.await(client.logs().logAsync(name), config, timeoutNs);
    }

    /** Looks the chosen log up in the catalog. The result is empty for the main log. */
    public Optional<LogInfo> find(final SynodClient client, final ClientConfig config, final long timeoutNs)
        throws InterruptedException
    {
        return name == null ? Optional.empty() : CommandFailure.await(client.logs().find(name), config, timeoutNs);
    }

    public Admin openAdmin(final ClientConfig config, final long timeoutNs) throws InterruptedException
    {
        if (name == null)
        {
            return new Admin(config.connectAdmin(), null);
        }
        final SynodClient client = config.connect();
        try
        {
            of(client, config, timeoutNs);
            return new Admin(client.admin(name), client);
        }
        catch (final Throwable ex)
        {
            CloseHelper.quietClose(client);
            throw ex;
        }
    }
}
