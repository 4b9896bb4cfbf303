// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

/** Receives the messages with which a leader learns which version of a state machine each member supports. */
public interface VersionInbox
{
    /**
     * A leader's question about one state machine.
     *
     * @param round distinguishes the polls of one ballot.
     * @param key   0, or the name of one of several state machines.
     */
    record Poll(long ballot, long round, long key)
    {
    }

    /**
     * A member's answer.
     *
     * @param supported   the newest version that its code supports; 0 if it lacks the state machine.
     * @param isAutomatic whether it allows an activation without an operator.
     */
    record Report(int supported, long schemaHash, boolean isAutomatic)
    {
    }

    void onVersionPoll(int from, Poll poll);

    void onVersionReport(int from, Poll poll, Report report);
}
