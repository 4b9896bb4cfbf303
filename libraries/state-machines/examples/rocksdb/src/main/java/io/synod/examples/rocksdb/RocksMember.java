// SPDX-License-Identifier: Apache-2.0
package io.synod.examples.rocksdb;

import java.io.IOException;
import java.nio.file.Path;

import io.synod.node.AtExit;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;

/** Runs one member with a {@link RocksMachine}, until the process is terminated. */
public final class RocksMember
{
    private RocksMember()
    {
    }

    /** The arguments are the member's id, the member list, a directory, and any options as {@code NAME=VALUE}. */
    public static void main(final String[] args) throws IOException, InterruptedException
    {
        final Path home = Path.of(args[2]);
        final NodeBuilder builder = SynodNode.builder(Integer.parseInt(args[0]), args[1], home.resolve("member"));
        for (int i = 3; i < args.length; i++)
        {
            final String[] option = args[i].split("=", 2);
            builder.option(option[0], option[1]);
        }

        final RocksMachine machine = new RocksMachine(home.resolve("rocksdb"));
        final SynodNode node = builder.stateMachine(machine).start();
        node.onFault(() -> Runtime.getRuntime().halt(1));
        // One action, so that the database is never closed while the node still uses it.
        AtExit.close(() ->
        {
            node.close();
            machine.close();
        });
        Thread.currentThread().join();
    }
}
