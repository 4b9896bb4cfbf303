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
    /** A log, or all logs of a topic, were dropped by a command that has returned at this time. */
    public static Loss ofDrop(final String name, final long droppedNs)
    {
        return new Loss(log -> log.equals(name) || log.startsWith(name + "/"), Long.MIN_VALUE, droppedNs);
    }

    /** A backup that began at the first time replaces a cluster that was stopped at the second. */
    public static Loss ofRestore(final long backupNs, final long stoppedNs)
    {
        return new Loss(log -> true, backupNs, stoppedNs);
    }

    boolean covers(final Entry entry)
    {
        // A record that has survived the loss is not excused later.
        return logs.test(entry.log) && entry.sentNs <= untilNs && entry.confirmedNs >= sinceNs &&
            entry.foundNs <= untilNs;
    }
}
