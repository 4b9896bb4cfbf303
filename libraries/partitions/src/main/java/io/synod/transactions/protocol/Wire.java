// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.regex.Pattern;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * The type codes of the commands and queries that clients send to a partition, and of the messages between partitions.
 * Each constant's comment lists the fields that follow the code. The codes of commands and queries differ from the
 * codes of the single-log {@code Store}, because a partition also serves the queries of a {@code Store} client. A reply
 * starts with a {@link PartitionVerdict} and the replicated time.
 */
public final class Wire
{
    public static final String MACHINE_KIND = "store-partition";
    public static final int NOBODY = -1;
    public static final int MAX_PARTITIONS = 4096;
    /** The maximum total length of a transaction's written keys and values, and of the bounds of its reads. */
    public static final int MAX_TXN_LENGTH = 256 << 10;
    /** The longest {@link #COMMIT}: a transaction, the headers of its parts, and the ids of the outcomes to delete. */
    public static final int MAX_COMMIT_LENGTH = MAX_TXN_LENGTH + (64 << 10);
    public static final int MAX_CLAIM_LENGTH = 32 << 10;
    /**
     * The most keys that a transaction's range deletes may remove from one partition. There is a limit because a single
     * command removes them all.
     */
    public static final int MAX_KEYS_CLEARED = 100_000;
    /** Written in place of a list's length, to introduce range deletes and adds. */
    public static final int EXTENDED = -1;

    /** Command: id, ticket, ids whose outcomes the client has seen, parts. The first part is the coordinator's. */
    public static final int COMMIT = 0x60;
    /** Command: id. Returns the outcome, and records an abort for a transaction that has not arrived. */
    public static final int RESOLVE = 0x61;
    /**
     * Command: ticket, footprint. Queues a transaction for contended keys, in the order of the tickets (see {@link
     * Stamp}). Returns the time of the last ticket in the queue.
     */
    public static final int CLAIM = 0x62;
    /** Command: ticket. */
    public static final int UNCLAIM = 0x63;
    /** Command: key, target partition. */
    public static final int SPLIT = 0x64;
    /** Command with which a member reports that its heap is full. */
    public static final int HEAP_FULL = 0x65;
    /** Command: text. Takes the place of a command that the client is not allowed to send. */
    public static final int FORBIDDEN = 0x66;
    /** Query: span, maximum number of keys. Returns the keys, and a {@link ReadMark} for the range that they cover. */
    public static final int READ = 0x70;
    /**
     * Query: a flag that is set if the transaction has only one part, then the {@link TxnPart}. Validates a read-only
     * transaction without locks.
     */
    public static final int CHECK = 0x71;
    /** Query: id. Waits for the decision. */
    public static final int OUTCOME = 0x72;
    /** Query: ticket. Waits until no lock and no earlier claim conflicts with the ticket's claim. */
    public static final int TURN = 0x73;
    /** Query. Returns a {@link Description}. */
    public static final int DESCRIBE = 0x74;
    /** Query: like {@link #READ}, in descending order. */
    public static final int READ_BACK = 0x75;
    /** Query: span, maximum number of keys, whether descending, {@link ReadPoint}. A {@link #READ} that never waits. */
    public static final int READ_AT = 0x76;
    /** Query: the sequence after which to list commits, or -1 for an empty list. Returns a {@link Progress}. */
    public static final int PROGRESS = 0x77;

    /** Message: id, ticket, part. */
    public static final int PREPARE = 1;
    /** Message: id, verdict. */
    public static final int VOTE = 2;
    /** Message: id, whether it commits. */
    public static final int DECISION = 3;
    /** Message that asks a new partition to take keys. */
    public static final int OFFER = 4;
    /** Message: whether the target accepts the offer. */
    public static final int OFFER_REPLY = 5;
    /** Message: the source's revision, keys and values. */
    public static final int KEYS = 6;
    /** Message that asks for the next keys. */
    public static final int MORE = 7;
    /** Message: the source's revision, span, next partition. */
    public static final int HAND_OVER = 8;
    /**
     * Message: transactions to commit, span, next partition. A recovery from the loss of a majority injects it, as if
     * the partition had sent it to itself.
     */
    public static final int RECOVER = 9;

    private static final String INFIX = "/partition-";
    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,3}");

    private Wire()
    {
    }

    public static FieldWriter begin(final int kind)
    {
        return new FieldWriter().writeByte(kind);
    }

    public static FieldWriter begin(final int kind, final Stamp stamp)
    {
        final FieldWriter out = begin(kind);
        stamp.write(out);
        return out;
    }

    public static int readPartition(final FieldReader in)
    {
        final int partition = in.readInt();
        FieldReader.require(partition >= 0 && partition < MAX_PARTITIONS, "a partition's number is out of range");
        return partition;
    }

    /** Returns whether {@link #EXTENDED} stands in place of the next list's length, and if so skips it. */
    static boolean skipExtended(final FieldReader in)
    {
        return in.skipInt(EXTENDED);
    }

    public static String prefixOf(final String store)
    {
        return store + INFIX;
    }

    /** Returns the name of the store to which a log belongs; null if it is not the name of a partition. */
    public static String storeOf(final String log)
    {
        final int at = log.lastIndexOf(INFIX);
        return at > 0 && partitionOf(log.substring(0, at + INFIX.length()), log) != NOBODY ?
            log.substring(0, at) : null;
    }

    /** Returns {@link #NOBODY} if the log is not a partition of the store with this prefix. */
    public static int partitionOf(final String prefix, final String log)
    {
        final String rest = log.startsWith(prefix) ? log.substring(prefix.length()) : "";
        return NUMBER.matcher(rest).matches() && Integer.parseInt(rest) < MAX_PARTITIONS ?
            Integer.parseInt(rest) : NOBODY;
    }
}
