// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

/** What a {@link SinkBuilder} has collected. The skip handler is null if records must not be skipped. */
record SinkSettings<R>(
    String name, int batchSize, int attempts, int maxConsecutiveSkips, long stallTimeoutNs, BatchHandler<R> handler,
    SkipHandler<R> skipHandler)
{
    @Override
    public String toString()
    {
        return "the sink '" + name + "'";
    }
}
