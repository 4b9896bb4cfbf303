// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import io.synod.LogPosition;
import io.synod.NamedLogs;
import io.synod.Start;

/** What a {@link SinkBuilder} has collected. The skip handler and the logs are null unless they were set. */
record SinkSettings<R>(
    String name, Start start, int batchSize, int attempts, int maxConsecutiveSkips, long stallTimeoutNs,
    BatchHandler<R> handler, SkipHandler<R> skipHandler, NamedLogs logs)
{
    /** Whether the sink is still at the sequence that the application chose, which the log need not have reached. */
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
