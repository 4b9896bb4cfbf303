// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

/** A system without separate servers and clients: each process embeds a member, sends, and receives. */
public interface EmbeddedContender extends Contender
{
    /** Starts a member in this process. Returns when it can send, which needs the other members. */
    Bus join(ClusterSetup setup, int memberId, Bus.Receiver receiver) throws Exception;

    @Override
    default Member startMember(final ClusterSetup setup, final int memberId)
    {
        throw new UnsupportedOperationException(name() + " has no servers");
    }

    @Override
    default Client connect(final ClusterSetup setup)
    {
        throw new UnsupportedOperationException(name() + " has no clients");
    }
}
