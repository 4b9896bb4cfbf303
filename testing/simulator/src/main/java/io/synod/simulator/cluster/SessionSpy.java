// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

/** Observes the main log's sessions in the frames of a {@link WholeClient}. */
public interface SessionSpy extends SentCommands
{
    /** Called before the client reads a reply that opens a session. The reply may be a duplicate. */
    void onOpened(long nonce, long sessionId);
}
