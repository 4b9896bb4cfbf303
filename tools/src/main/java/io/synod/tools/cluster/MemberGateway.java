// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;

import io.synod.ReplicatedStateMachine;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;

/**
 * The interface through which {@link Server} runs a gateway. Each gateway's jar provides an implementation through
 * {@code ServiceLoader}. This is not public API.
 */
public interface MemberGateway extends AutoCloseable
{
    GatewayKind kind();

    /**
     * Applies the values of {@code GatewayOptions}, before anything is opened.
     *
     * @throws ConfigException if they are invalid.
     */
    void configure(InetSocketAddress address, OptionValues options);

    /** Creates the state machine that a member in this process must run; null if any will do. */
    ReplicatedStateMachine newMachine();

    /**
     * Starts serving from a member in this process, and returns the port.
     *
     * @throws IOException if the address cannot be bound.
     */
    int start(SynodNode node) throws IOException;

    /**
     * Starts serving as a client of remote members, and returns the port.
     *
     * @throws IOException if the address cannot be bound.
     */
    int start(SynodClient client, ClientConfig config) throws IOException;

    /** Completes when a leader responds; fails if the members do not have the state that this gateway serves. */
    CompletableFuture<?> status();

    /** Closes all connections. Does nothing if the gateway was not started. */
    @Override
    void close();
}
