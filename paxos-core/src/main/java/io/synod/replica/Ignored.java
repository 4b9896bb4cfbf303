// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

/** Why an input was ignored. Each is a normal event of the protocol: it is counted, not logged. */
public enum Ignored
{
    /** The sender is not a peer of this member. */
    STRANGER,
    /** The ballot belongs to a member other than the sender, or the sender is not a voter. */
    FOREIGN_BALLOT,
    /** The ballot is below the promise: the sender got a nack. */
    BELOW_PROMISE,
    /** A response for a ballot at which this member neither leads nor campaigns. */
    OTHER_BALLOT,
    JOURNAL_FULL,
    /** The maximum number of acknowledgements is waiting for the disk. */
    GATE_FULL,
    /** An entry that is stored here already. */
    DUPLICATE,
    /** An accept that arrived out of order, or a re-accept of a value that this member lacks. */
    GAP,
    /** A fetched entry that is not the next one that this member needs. */
    UNWANTED_FILL,
    /** A leadership transfer that is not from the current leader, or that arrives while no quorum is reachable. */
    UNWANTED_HAND_OVER
}
