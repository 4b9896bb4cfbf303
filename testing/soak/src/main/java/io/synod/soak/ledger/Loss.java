// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.List;

/**
 * What an operator's command does to the records of some logs. Times are {@link System#nanoTime} values.
 *
 * @param logs    the affected logs. A name that is empty or ends with a slash stands for all that begin with it.
 * @param keptNs  records that were confirmed before this time must survive.
 * @param goneNs  records that were sent after this time, and confirmed before {@code fromNs}, must not survive.
 * @param fromNs  the logs are unchanged before this time.
 * @param untilNs records that were sent after this time are not affected.
 */
public record Loss(List<String> logs, long keptNs, long goneNs, long fromNs, long untilNs)
{
    public static final List<String> ALL_LOGS = List.of("");
    public static final long NEVER = Long.MAX_VALUE;

    /** The drop of a log or topic, by a command that ran between the two times. */
    public static Loss drop(final String logs, final long fromNs, final long untilNs)
    {
        return new Loss(List.of(logs), Long.MIN_VALUE, Long.MIN_VALUE, fromNs, untilNs);
    }

    /**
     * A restore or recovery that takes logs back to a point between {@code keptNs} and {@code goneNs}. At
     * {@code cutNs}, the old logs have stopped and the new ones have not started.
     */
    public static Loss rollback(final List<String> logs, final long keptNs, final long goneNs, final long cutNs)
    {
        return new Loss(logs, keptNs, goneNs, cutNs, cutNs);
    }

    /** A recovery from a survivor that has every confirmed record. */
    public static Loss none(final List<String> logs, final long cutNs)
    {
        return rollback(logs, NEVER, NEVER, cutNs);
    }

    static boolean includes(final String logs, final String log)
    {
        return logs.equals(log) || ((logs.isEmpty() || logs.endsWith("/")) && log.startsWith(logs));
    }

    public boolean isDrop()
    {
        return keptNs == Long.MIN_VALUE;
    }

    /** Whether this loss affects a log, or any of those that a name with a final slash stands for. */
    public boolean touches(final String others)
    {
        return logs.stream().anyMatch(each -> includes(each, others) || includes(others, each));
    }

    boolean affects(final String log)
    {
        return logs.stream().anyMatch(each -> includes(each, log));
    }

    /** Whether an audit that ended at the given time may lack the record. */
    boolean mayRemove(final Entry entry, final long auditNs)
    {
        // A record that an audit found after the loss has survived it, and one that a new log confirmed is in that log.
        return affects(entry.log) && auditNs >= fromNs && entry.sentNs <= untilNs && entry.confirmedNs >= keptNs &&
            entry.foundNs <= untilNs && (isDrop() || entry.confirmedNs <= untilNs);
    }

    /** Whether an audit that began at {@code auditNs} must lack a record that is not sent after {@code finalNs}. */
    boolean mustRemove(final Entry entry, final long finalNs, final long auditNs)
    {
        return affects(entry.log) && auditNs > untilNs && entry.sentNs > goneNs && finalNs < fromNs;
    }

    /** Whether the surviving log may have the record although its writer is still waiting for the acknowledgement. */
    boolean interrupts(final Entry entry)
    {
        return !isDrop() && affects(entry.log) && entry.sentNs <= Math.min(goneNs, untilNs) &&
            Math.min(entry.acknowledgedNs, entry.settledNs) > untilNs;
    }
}
