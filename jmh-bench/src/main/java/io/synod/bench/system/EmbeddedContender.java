// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

/** A system without separate servers and clients: each process embeds a member, sends, and receives. */
public interface EmbeddedContender extends Contender
{
    /**
     * The name of an option in {@link ClusterSetup#options}, whose value is ignored. With it, each member has one
     * message in flight. A system whose {@link #settings} depend on it gets a separate cluster for that load.
     */
    String ONE_IN_FLIGHT = "bench.oneInFlight";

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
