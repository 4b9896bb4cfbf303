// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.function.LongToIntFunction;

/** Observes the responses that clients receive. Each client numbers its commands and queries from 1. */
public interface ClientListener
{
    /**
     * Called when a session begins. {@code numbers} maps a command's index in the session, counted from 1, to the
     * number that the client gave the command.
     */
    default void onSession(final int client, final long sessionId, final LongToIntFunction numbers)
    {
    }

    /** A client receives the acknowledgement of a command. */
    default void onAcknowledged(final int client, final int number, final long sequence)
    {
    }

    /**
     * A client receives an answer. For a query, {@code sequence} is that of the last command applied before the query
     * ran.
     */
    void onAnswer(int client, int number, long sequence, byte[] answer);

    /** A command or query has failed. The reason is the exception that a real client would get. */
    void onNoAnswer(int client, int number, RuntimeException reason);
}
