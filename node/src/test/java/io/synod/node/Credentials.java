// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;

import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;

/** The key file of a {@link TestCluster}, and credentials for its clients. */
final class Credentials
{
    final Path clusterFile;
    private final Path directory;
    private int files;

    Credentials(final Path directory)
    {
        this.directory = directory;
        clusterFile = directory.resolve("cluster.keys");
        KeyFile.write(clusterFile, Keys.create());
    }

    static Party party(final String name, final String rights, final String prefix)
    {
        return Party.client(name, Party.Right.parse(rights), prefix);
    }

    NodeSetup setup(final NodeSetup config)
    {
        return config.with(NodeOptions.KEYS, clusterFile.toString());
    }

    /** Makes credentials from the cluster's file as it is now. */
    ClientConfig config(final TestCluster cluster, final Party party)
    {
        return config(cluster.members(), party);
    }

    ClientConfig config(final String members, final Party party)
    {
        final Path file = party.isMember() ? clusterFile : directory.resolve("client" + files++ + ".keys");
        if (!party.isMember())
        {
            KeyFile.write(file, KeyFile.read(clusterFile).forClient(party));
        }
        final ClientConfig config = SynodClient.builder(members).config();
        return config.withTransport(config.transport().withKeys(file.toString()));
    }
}
