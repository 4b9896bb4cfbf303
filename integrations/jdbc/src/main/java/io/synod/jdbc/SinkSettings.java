// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import io.synod.LogPosition;
import io.synod.NamedLogs;
import io.synod.Start;

/** The options from a {@link SinkBuilder}. {@code skipHandler} and {@code logs} are null unless they were set. */
record SinkSettings<R>(
    String name, Start start, int batchSize, int attempts, int maxConsecutiveSkips, long stallTimeoutNs,
    BatchHandler<R> handler, SkipHandler<R> skipHandler, NamedLogs logs, boolean allowsUntested)
{
    /**
     * Whether the offset is still the start sequence that the application chose with {@link SinkBuilder#from}. Such an
     * offset is not checked against the log, because the log need not have reached it yet.
     */
    boolean isChosenStart(final Offset offset)
    {
        return start.kind() == Start.Kind.SEQUENCE && start.sequence() == offset.nextSequence() &&
            offset.lastTimeNs() == LogPosition.UNKNOWN_TIME;
    }

    @Override
    public String toString()
    {
        return "the sink '" + name + "'";
    }
}
