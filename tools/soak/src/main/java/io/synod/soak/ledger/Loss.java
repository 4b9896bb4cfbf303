// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.function.Predicate;

/**
 * A loss of records that a command has announced. Times are {@link System#nanoTime} values.
 *
 * @param logs    selects the logs that are affected.
 * @param sinceNs records that were confirmed before this time are not affected.
 * @param untilNs records that were sent after this time are not affected.
 */
public record Loss(Predicate<String> logs, long sinceNs, long untilNs)
{
    /** The loss of a log, or of all logs of a topic, through a drop command that returned at {@code droppedNs}. */
    public static Loss ofDrop(final String name, final long droppedNs)
    {
        return new Loss(log -> log.equals(name) || log.startsWith(name + "/"), Long.MIN_VALUE, droppedNs);
    }

    /** The loss when a backup begun at {@code backupNs} replaces a cluster that was stopped at {@code stoppedNs}. */
    public static Loss ofRestore(final long backupNs, final long stoppedNs)
    {
        return new Loss(log -> true, backupNs, stoppedNs);
    }

    boolean covers(final Entry entry)
    {
        // A record that was found after the loss may not disappear later.
        return logs.test(entry.log) && entry.sentNs <= untilNs && entry.confirmedNs >= sinceNs &&
            entry.foundNs <= untilNs;
    }
}
