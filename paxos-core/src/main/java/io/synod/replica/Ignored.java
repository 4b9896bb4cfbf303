// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.annotation.Internal;

/** Why an input was ignored. Each is a normal event of the protocol: it is counted, not logged. */
@Internal
public enum Ignored
{
    /** The sender is not a peer of this member. */
    STRANGER,
    /** The ballot belongs to another member than the sender. */
    FOREIGN_BALLOT,
    /** The ballot is below the promise: the sender got a nack. */
    BELOW_PROMISE,
    /** An answer for a ballot at which this member neither leads nor campaigns. */
    OTHER_BALLOT,
    /** The journal has no room. */
    JOURNAL_FULL,
    /** As many answers wait for the disk as the gate can hold. */
    GATE_FULL,
    /** An entry that is stored here already. */
    DUPLICATE,
    /** An entry that does not continue the stream, or a value that is missing here. */
    GAP,
    /** A filled-in entry that is not the next one that this member lacks. */
    UNWANTED_FILL,
    /** A request to take over leadership, not from the present leader, or without a quorum in reach. */
    UNWANTED_HAND_OVER
}
