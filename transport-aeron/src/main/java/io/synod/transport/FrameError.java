// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

/**
 * The reason why a frame was dropped. Up to {@link #MALFORMED_BODY}, the constants are in the order of the checks, so
 * each implies that the earlier checks passed. The rest may come from any field check.
 */
public enum FrameError
{
    /** The frame was accepted. */
    NONE(0),

    /** The frame is shorter than a header, or longer than its buffer. */
    SHORT_FRAME(1),

    /** The length in the header differs from the frame's length. */
    FRAME_LENGTH(2),

    /** The frame has another schema. */
    FOREIGN_SCHEMA(3),

    /** The message is unknown: it may come from a newer version. */
    UNKNOWN_TEMPLATE(4),

    /** The body does not lie inside the frame. */
    BODY_LENGTH(5),

    /** The checksum does not match, so the frame was corrupted in transit. */
    FRAME_CHECKSUM(6),

    /** The frame belongs to another cluster. */
    FOREIGN_CLUSTER(7),

    /** The frame belongs to another group, which has another log. */
    FOREIGN_GROUP(8),

    /** The frame is for another member, so an address is misconfigured. */
    MISROUTED(9),

    /** The sender is not in this member's membership. */
    UNKNOWN_SENDER(10),

    /** The sender has the id of this member. */
    OWN_FRAME(11),

    /** The sender's data directory is not the expected one: it was wiped or replaced, or belongs to another member. */
    FOREIGN_INCARNATION(12),

    /** The sender's epoch is invalid. */
    EPOCH(13),

    /** A block of the message does not have the length that its version requires. */
    BLOCK_LENGTH(14),

    /** A group has more entries than allowed, or than fit into the frame. */
    GROUP_COUNT(15),

    /** There are bytes after the end of the message. */
    TRAILING_BYTES(16),

    /** A ballot is invalid or missing. */
    BALLOT(17),

    /** The ballot belongs to another member than the message requires. */
    BALLOT_OWNER(18),

    /** Two ballots are in an impossible order. */
    BALLOT_ORDER(19),

    /** A slot is invalid or missing. */
    SLOT(20),

    /** Slots are in an impossible order. */
    SLOT_ORDER(21),

    /** A flag is unknown to its version, or neither 0 nor 1. */
    FLAGS(22),

    /** The kind of an entry is unknown. */
    KIND(23),

    /** Sequence, time, epoch or command count of an entry is out of range. */
    ENTRY_FIELD(24),

    /** The checksum of an entry is wrong. */
    ENTRY_CHECKSUM(25),

    /** An entry's body does not match its kind and command count, or an append's body is not a list of commands. */
    MALFORMED_BODY(26),

    /** The connection id is missing, or belongs to another client. */
    CONNECTION(27),

    /** A session id is invalid or missing. */
    SESSION(28),

    /** A request id is invalid or missing. */
    REQUEST_ID(29),

    /** A sequence is invalid or missing. */
    SEQUENCE(30),

    /** The id or the name of a subscription is invalid. */
    SUBSCRIPTION(31),

    /** A channel is empty, too long or not ASCII, or a list of members is not ASCII. */
    CHANNEL(32),

    /** Acknowledged requests are missing or not consecutive, or their sequences do not increase. */
    RUNS(33),

    /** A part does not lie inside its entry, or not inside its snapshot. */
    PART(34),

    /** A code is unknown. */
    CODE(35),

    /** A member id is invalid, or the ids of a list do not increase. */
    MEMBER(36),

    /** A digest is missing. */
    DIGEST(37),

    /** A count, a length, a time or an epoch is out of range. */
    RANGE(38);

    /** Number of reasons, including {@link #NONE}. */
    public static final int COUNT = values().length;

    private final int id;

    FrameError(final int id)
    {
        this.id = id;
    }

    /** The index of the reason's counter, in {@code [0, COUNT)}. */
    public int id()
    {
        return id;
    }
}
