// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.function.LongToIntFunction;

import io.synod.annotation.Internal;

/** Hears what clients are told. Commands and queries of a client have numbers, from 1. */
@Internal
public interface ClientListener
{
    /** A client has begun a session. {@code numbers} maps a command's place in the session, from 1, to its number. */
    void onSession(int client, long sessionId, LongToIntFunction numbers);

    /** A client is told that a command is in the log. */
    void onAcknowledged(int client, int number, long sequence);

    /** A client gets an answer. The sequence is that of the command; for a query, that of the state's last command. */
    void onAnswer(int client, int number, long sequence, byte[] answer);

    /** A client will hear no more of a command or query. The reason is what a real client would be told. */
    void onNoAnswer(int client, int number, RuntimeException reason);
}
