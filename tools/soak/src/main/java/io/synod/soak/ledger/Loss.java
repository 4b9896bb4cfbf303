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
record Loss(Predicate<String> logs, long sinceNs, long untilNs)
{
    boolean covers(final Entry entry)
    {
        // A record that was found after the loss may not disappear later.
        return logs.test(entry.log) && entry.sentNs <= untilNs && entry.confirmedNs >= sinceNs &&
            entry.foundNs <= untilNs;
    }
}
