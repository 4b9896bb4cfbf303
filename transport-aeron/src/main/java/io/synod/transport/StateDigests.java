// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

/** Takes digests of the state machines of other members. */
public interface StateDigests
{
    /** Greatest number of digests in one message. */
    int MAX_DIGESTS = 64;

    /**
     * Digests of a peer's state machine have come, one for each of its last commands, through {@code lastSequence},
     * which is 0 if there is none. The count is at most {@link #MAX_DIGESTS}, and not above that sequence. The peer has
     * the expected incarnation.
     */
    void onStateDigest(int from, long lastSequence, int count, Digests digests);

    /** Digests in the order of their sequences. */
    interface Digests
    {
        /** The digest after the command with the sequence {@code lastSequence - count + 1 + index}. */
        long digest(int index);
    }
}
