// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

/**
 * The reason why a frame was dropped. Up to {@link #MALFORMED_BODY}, the constants are in the order of the checks, so
 * each implies that the earlier checks passed. The later constants have no such order.
 */
public enum FrameError
{
    /** The frame was accepted. */
    NONE,

    /** The frame is shorter than a header, or longer than its buffer. */
    SHORT_FRAME,

    /** The length in the header differs from the frame's length. */
    FRAME_LENGTH,

    /** The frame has an unexpected SBE schema id. */
    FOREIGN_SCHEMA,

    /** The message is unknown: it may come from a newer version. */
    UNKNOWN_TEMPLATE,

    /** The body does not lie inside the frame. */
    BODY_LENGTH,

    /** The checksum does not match, so the frame was corrupted in transit. */
    FRAME_CHECKSUM,

    /** The frame belongs to another cluster. */
    FOREIGN_CLUSTER,

    /** The frame belongs to another log of the cluster. */
    FOREIGN_GROUP,

    /** The frame is for another member, so an address is misconfigured. */
    MISROUTED,

    /** The sender is not in this member's membership. */
    UNKNOWN_SENDER,

    /** The sender has the id of this member. */
    OWN_FRAME,

    /** The sender has an unexpected data directory: it was wiped or replaced, or belongs to another member. */
    FOREIGN_INCARNATION,

    /** The sender's epoch (membership number) is invalid. */
    EPOCH,

    /** A block of the message does not have the length that its version requires. */
    BLOCK_LENGTH,

    /** An SBE repeating group has more entries than allowed, or than fit into the frame. */
    GROUP_COUNT,

    /** There are bytes after the end of the message. */
    TRAILING_BYTES,

    /** A ballot is invalid or missing. */
    BALLOT,

    /** The ballot belongs to the wrong member for this message. */
    BALLOT_OWNER,

    /** Two ballots are in an impossible order. */
    BALLOT_ORDER,

    /** A slot is invalid or missing. */
    SLOT,

    /** Slots are in an impossible order. */
    SLOT_ORDER,

    /** A flag is not defined in the message's version, or is neither 0 nor 1. */
    FLAGS,

    /** The kind of an entry is unknown. */
    KIND,

    /** Sequence, time, epoch or command count of an entry is out of range. */
    ENTRY_FIELD,

    /** The checksum of an entry is wrong. */
    ENTRY_CHECKSUM,

    /** An entry's body does not match its kind and command count, or an append's body is not a list of commands. */
    MALFORMED_BODY,

    /** The connection id is missing, or belongs to another client. */
    CONNECTION,

    /** The frame has a version of the client schema that this release no longer speaks. */
    OUTDATED_CLIENT_SCHEMA,

    /** A session id is invalid or missing. */
    SESSION,

    /** A request id is invalid or missing. */
    REQUEST_ID,

    /** A sequence is invalid or missing. */
    SEQUENCE,

    /** The id or the name of a subscription is invalid. */
    SUBSCRIPTION,

    /** An Aeron channel URI is empty, too long or not ASCII, or a list of members is not ASCII. */
    CHANNEL,

    /** Acknowledged requests are missing or not consecutive, or their sequences do not increase. */
    RUNS,

    /** A chunk of an entry, a result or a snapshot lies outside the bounds of the whole. */
    PART,

    /** An enumerated value is unknown. */
    CODE,

    /** A member id is invalid, or the ids of a list do not increase. */
    MEMBER,

    /** A digest is missing. */
    DIGEST,

    /** A count, a length, a time or an epoch is out of range. */
    RANGE;

    /** Number of reasons, including {@link #NONE}. */
    public static final int COUNT = values().length;

    /** The index of the reason's counter, in {@code [0, COUNT)}. */
    public int id()
    {
        return ordinal();
    }
}
