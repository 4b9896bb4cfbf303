// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.transactional;

import java.util.regex.Pattern;

import io.synod.LogOptions;
import io.synod.spi.ReservedProperties;

/**
 * Where the state of Kafka's transactions is, in the store that the gateways share and in the catalog.
 *
 * <pre>
 * transactions/open/ID        the {@link StoredTransaction}, while it is open
 * transactions/idle/ID        the same otherwise
 * transactions/commits        empty; written with each decision to commit, so that a backup can detect one
 * transactions/checked/LOG-ID {@link #checkOf}, once the partition has no transaction that the coordinator has lost
 * transactions/repeat/LOG-ID  the sequence from which the partition must be watched for late batches
 * </pre>
 */
public final class TransactionKeys
{
    /** The log of the store. */
    public static final String LOG_NAME = "kafka-gateway";
    public static final String OPEN = "transactions/open/";
    public static final String IDLE = "transactions/idle/";
    public static final String COMMITS = "transactions/commits";
    public static final String CHECKED = "transactions/checked/";
    public static final String REPEAT = "transactions/repeat/";
    /** The longest time for which a backup can delay a commit. */
    public static final long MAX_PAUSE_MS = 2000;

    // Only properties with this prefix can change in a log that has a state machine.
    private static final String IN_USE = "topic.transactions";
    private static final String PAUSED_UNTIL = "topic.commitsPausedUntil";
    private static final Pattern TIME = Pattern.compile("[0-9]{1,18}");

    private TransactionKeys()
    {
    }

    /** Whether a partition may have records of a transaction. The coordinator marks it before the first. */
    public static boolean hasTransactions(final LogOptions partition)
    {
        return partition.property(IN_USE).isPresent();
    }

    public static LogOptions withTransactions(final LogOptions partition)
    {
        return partition.withProperty(IN_USE, "true");
    }

    public static LogOptions withDecisions(final LogOptions store)
    {
        return store.withProperty(ReservedProperties.DECISIONS, "true");
    }

    /**
     * The value of a partition's {@link #CHECKED} key. It changes when the partition or the store may have lost
     * commands.
     *
     * @param restoredAt the revision of the store's last restore.
     */
    public static String checkOf(final int leaderEpoch, final long restoredAt)
    {
        return leaderEpoch + " " + restoredAt;
    }

    /** Returns the options of the store's log with a request to decide no commit until a time. */
    public static LogOptions withPause(final LogOptions store, final long untilMs)
    {
        return store.withProperty(PAUSED_UNTIL, Long.toString(untilMs));
    }

    public static LogOptions withoutPause(final LogOptions store)
    {
        return store.withoutProperty(PAUSED_UNTIL);
    }

    /** The time in milliseconds since 1970 until which commits should wait; 0 if there is no request. */
    public static long pausedUntilMs(final LogOptions store)
    {
        return store.property(PAUSED_UNTIL).filter(TIME.asMatchPredicate()).map(Long::parseLong).orElse(0L);
    }
}
