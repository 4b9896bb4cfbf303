// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.Connection;
import java.util.List;

/**
 * Writes records to the database, inside a transaction of a {@link JdbcSink}.
 *
 * @param <R> the type of the records.
 */
@FunctionalInterface
public interface BatchHandler<R>
{
    /**
     * Writes a batch. If the transaction does not commit, its records are passed again, possibly in other batches, so
     * only what is written through the connection happens exactly once. Do not run {@code COMMIT} or statements that
     * commit implicitly. On MariaDB, such statements include DDL, and are rejected. Do not write to non-transactional
     * tables.
     *
     * @param connection the open transaction, valid during this call. The sink commits it: {@code commit},
     *                   {@code rollback()} and {@code setAutoCommit(true)} throw, and {@code close} does nothing.
     * @param records    one or more consecutive records of one partition.
     * @throws Exception to roll the transaction back. Throw {@link java.sql.SQLTransientException} to have the records
     *                   retried without a limit.
     */
    void write(Connection connection, List<R> records) throws Exception;
}
