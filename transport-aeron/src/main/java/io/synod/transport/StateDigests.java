// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

/** Receives the digests (hashes of the state, which detect divergence) of other members' state machines. */
public interface StateDigests
{
    /** Greatest number of digests in one message. */
    int MAX_DIGESTS = 64;

    /**
     * Called with a peer's digests. They belong to consecutive commands, the last of which is {@code lastSequence} (0
     * if there is no command). The count is at most {@link #MAX_DIGESTS}, and at most {@code lastSequence}. The
     * identity of the peer's data directory has been checked.
     */
    void onStateDigest(int from, long lastSequence, int count, Digests digests);

    /** Digests in the order of their sequences. */
    interface Digests
    {
        /** The digest after the command with the sequence {@code lastSequence - count + 1 + index}. */
        long digest(int index);
    }
}
