// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

/** A system that runs without separate servers and clients: each process embeds a member, sends, and receives. */
public interface EmbeddedContender extends Contender
{
    /**
     * The name of an option in {@link ClusterSetup#options} that makes the members embedded. Its value is the messages
     * in flight from each. A system whose {@link #settings} depend on that number gets a new cluster when they change.
     */
    String IN_FLIGHT = "bench.inFlight";

    /** Starts a member in this process. Returns when it can send, which needs the other members. */
    Bus join(ClusterSetup setup, int memberId, Bus.Receiver receiver) throws Exception;

    @Override
    default boolean hasServers()
    {
        return false;
    }

    @Override
    default Member startMember(final ClusterSetup setup, final int memberId) throws Exception
    {
        throw new UnsupportedOperationException(name() + " has no servers");
    }

    @Override
    default Client connect(final ClusterSetup setup) throws Exception
    {
        throw new UnsupportedOperationException(name() + " has no clients");
    }
}
