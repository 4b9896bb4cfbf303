// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.Connection;
import java.util.Optional;

/**
 * Receives the records that a {@link JdbcSink} skips, for example to insert them into a dead-letter table.
 *
 * @param <R> the type of the records.
 */
@FunctionalInterface
public interface SkipHandler<R>
{
    /**
     * Called inside the transaction that moves the offset past the record.
     *
     * @param connection the open transaction, as for {@link BatchHandler#write}.
     * @param record     the record; empty if it could not be decoded.
     * @param failure    the record's partition and sequence, with the last exception as its cause.
     * @throws Exception to stop the sink at this record instead.
     */
    void onSkip(Connection connection, Optional<R> record, SinkException failure) throws Exception;
}
