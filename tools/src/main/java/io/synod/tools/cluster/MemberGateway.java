// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

import io.synod.ReplicatedStateMachine;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;

/**
 * Serves clients of another protocol beside a member, in its process. Jars above this one provide it, for
 * {@link java.util.ServiceLoader}.
 */
public interface MemberGateway extends AutoCloseable
{
    /** The option of {@code synod node} that starts it, with its address. */
    default String option()
    {
        return "--etcd";
    }

    /** Whose clients it serves, as in "etcd's clients". */
    default String clients()
    {
        return "etcd's clients";
    }

    /**
     * Takes the address as given on the command line, before the member starts. Returns the state machine that the
     * member has to host.
     *
     * @throws ConfigException if it is no address.
     */
    ReplicatedStateMachine prepare(String address);

    /**
     * Takes where clients reach the gateways, by member id, before the member starts. Clients are not told of members
     * that are missing.
     */
    void useClientUrls(Map<Integer, String> urls);

    /**
     * Takes who may use it, after the address and before the member starts.
     *
     * @throws ConfigException if there is to be encryption that this gateway does not know.
     */
    default void useOptions(final GatewayOptions options)
    {
        if (options.isEncrypted())
        {
            throw new ConfigException("--cert-file: this gateway does not encrypt");
        }
    }

    /**
     * Takes the address, as given on the command line, where the gateway shows operators its state over HTTP. Called
     * after {@link #prepare} and before the member starts.
     *
     * @throws ConfigException if it is no address, or this gateway has nothing to show.
     */
    default void useAdmin(final String address)
    {
        throw new ConfigException(option() + " has no commands over HTTP");
    }

    /**
     * Takes the greatest timeout that sessions of clients get, after the address and before the member starts.
     *
     * @throws ConfigException if it cannot work, or this gateway has no sessions.
     */
    default void useMaxSessionTimeout(final Duration timeout)
    {
        throw new ConfigException(option() + " has no sessions");
    }

    /**
     * Begins to serve, beside the node that hosts the state machine.
     *
     * @throws IOException if it cannot listen there.
     */
    String start(SynodNode node) throws IOException;

    /** Ends all calls. Does nothing if it was not started. */
    @Override
    void close();
}
