// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.function.LongToIntFunction;

/** Observes the responses that clients receive. Each client numbers its commands and queries from 1. */
public interface ClientListener
{
    /**
     * Called when a session begins. {@code numbers} maps a command's index in the session, counted from 1, to the
     * number that the client gave the command.
     */
    void onSession(int client, long sessionId, LongToIntFunction numbers);

    /** A client receives the acknowledgement of a command. */
    void onAcknowledged(int client, int number, long sequence);

    /** A query has an answer. {@code sequence} is that of the last command applied before the query ran. */
    void onAnswer(int client, int number, long sequence, byte[] answer);

    /** The future of a command completes with an answer, which has no sequence. */
    void onResult(int client, int number, byte[] answer);

    /** A command or query has failed, or its client has crashed. */
    void onNoAnswer(int client, int number);
}
