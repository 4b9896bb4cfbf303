// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;

/**
 * The client of a command that waits for each of its requests, and reports those that time out. Closing it does not
 * wait for them again, as {@link SynodClient#close} would, so the command ends when its {@code --timeout} has passed.
 */
public record CommandClient(SynodClient client) implements AutoCloseable
{
    public static CommandClient connect(final ClientConfig config)
    {
        return new CommandClient(config.connect());
    }

    @Override
    public void close()
    {
        client.abort();
    }
}
