// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import io.synod.transport.client.ReplyOutbox;

/** The response channels to clients. */
public interface ResponseLinks
{
    /**
     * Opens a response channel. Does not wait: nothing can be sent until the channel is connected.
     *
     * @param version the client's version of the schema.
     * @return null if the client's channel is malformed.
     */
    ReplyOutbox open(long connectionId, int repliesStreamId, int commandsStreamId, String responseChannel, int version);

    /** Whether an existing connection's response channel has failed or was lost, and has to be opened again. */
    boolean isFailed(long connectionId);

    void close(long connectionId);

    /** Whether this is a named log. Its clients send their commands for all named logs in one stream. */
    default boolean isNamedLog()
    {
        return false;
    }

    /** The client counts that all logs of the node share. Called once. */
    default NodeClients clients()
    {
        return new NodeClients();
    }

    /** Sets an action that runs when the log closes, just before its response channels are closed. */
    default void onClose(final Runnable action)
    {
        // By default the channels stay open when the log closes, so the action never runs.
    }
}
