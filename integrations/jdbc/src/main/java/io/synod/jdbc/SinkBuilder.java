// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.synod.NamedLogs;
import io.synod.Start;
import io.synod.SynodException;

/**
 * Configures and starts a {@link JdbcSink}. Its methods throw {@link IllegalArgumentException} for an invalid value.
 *
 * @param <R> the type of the records.
 */
public final class SinkBuilder<R>
{
    private final String name;
    private final Supplier<Source<R>> sources;
    private String table = "synod_offsets";
    private Start start = Start.beginning();
    private int batchSize = 1000;
    private int attempts = 5;
    private int maxConsecutiveSkips = 100;
    private Duration stallTimeout = Duration.ofSeconds(10);
    private SkipHandler<R> skipHandler;
    private NamedLogs logs;
    private boolean allowsUntested;

    SinkBuilder(final String name, final Supplier<Source<R>> sources)
    {
        // The name must need no escaping, because it appears in the SQL statements that error messages suggest.
        if (!Objects.requireNonNull(name, "name must not be null").matches("[!-~&&[^'\\\\]]{1,255}"))
        {
            throw new IllegalArgumentException("the name of a sink must be 1 to 255 printable ASCII characters, " +
                "without spaces, single quotes or backslashes");
        }
        this.name = name;
        this.sources = sources;
    }

    /**
     * Sets the table of offsets, which sinks may share. The default is {@code synod_offsets}. The sink creates the
     * table if it is missing.
     *
     * @param newTable an unquoted SQL name, optionally with a schema.
     */
    public SinkBuilder<R> table(final String newTable)
    {
        if (!Objects.requireNonNull(newTable, "table must not be null").matches("([A-Za-z_]\\w*\\.)?[A-Za-z_]\\w*"))
        {
            throw new IllegalArgumentException(
                "table must be NAME or SCHEMA.NAME, of letters, digits and '_', and not start with a digit");
        }
        table = newTable;
        return this;
    }

    /**
     * Sets where a sink starts if the database has no offset for it. The default is {@link Start#beginning}, so the
     * sink stops if retention has deleted a record. {@link Start#oldest} accepts only what is deleted before the first
     * start. A new sink refuses a time in the future.
     */
    public SinkBuilder<R> from(final Start newStart)
    {
        if (Objects.requireNonNull(newStart, "start must not be null").position().isPresent())
        {
            throw new IllegalArgumentException(
                "a sink stores its own offsets, so it cannot start at " + newStart + ": use Start.sequence");
        }
        start = newStart;
        return this;
    }

    /**
     * Sets the largest number of records in a transaction. The default is 1,000. The sink never waits to fill a batch,
     * and ends a batch early once it has read 16 MiB.
     *
     * @param records at least 1.
     */
    public SinkBuilder<R> batchSize(final int records)
    {
        batchSize = positive("batchSize", records);
        return this;
    }

    /**
     * Sets how often the handler may fail for a single record before the sink gives up on it. The default is 5. The
     * pause between attempts doubles from 100 ms to 5 seconds. Transient database errors do not count.
     *
     * @param count at least 1.
     */
    public SinkBuilder<R> attempts(final int count)
    {
        attempts = positive("attempts", count);
        return this;
    }

    /**
     * Sets how long another session may keep this sink's offset locked. After that the sink ends the session, which
     * rolls back its transaction and frees all its row locks. The default is 10 seconds; choose more than a batch
     * takes. On PostgreSQL it is also the handler's {@code lock_timeout}; MariaDB applies its own lock wait timeout.
     * <p>
     * Ending the session works on PostgreSQL and MariaDB if all instances connect as the same user. With other
     * databases, the sink waits until the database ends the session.
     *
     * @param timeout from 1 second to 1 day.
     */
    public SinkBuilder<R> stallTimeout(final Duration timeout)
    {
        Objects.requireNonNull(timeout, "stallTimeout must not be null");
        if (timeout.compareTo(Duration.ofSeconds(1)) < 0 || timeout.compareTo(Duration.ofDays(1)) > 0)
        {
            throw new IllegalArgumentException("stallTimeout=" + timeout + " must be from 1 second to 1 day");
        }
        stallTimeout = timeout;
        return this;
    }

    /**
     * Skips and logs a record that cannot be decoded, or whose handler keeps failing, instead of stopping the sink. An
     * error that would affect every record still stops the sink: a missing table or column, a missing privilege, or bad
     * SQL. So does a long run of failures; see {@link #maxConsecutiveSkips}. On databases other than PostgreSQL and
     * MariaDB, {@link #start} rejects this option, because the sink does not know their error codes.
     *
     * @param handler receives each skipped record.
     */
    public SinkBuilder<R> skipFailedRecords(final SkipHandler<R> handler)
    {
        skipHandler = Objects.requireNonNull(handler, "handler must not be null");
        return this;
    }

    /**
     * Sets how many records {@link #skipFailedRecords} may skip without a written record between them, in all
     * partitions together. If one more record would be skipped, the sink stops, because the cause is then probably in
     * the handler, the codec or the schema. The default is 100. The count starts at 0 when the sink starts.
     *
     * @param records at least 1.
     */
    public SinkBuilder<R> maxConsecutiveSkips(final int records)
    {
        maxConsecutiveSkips = positive("maxConsecutiveSkips", records);
        return this;
    }

    /**
     * Lets the sink open its topic or named log again after the cluster was restored from a backup, which invalidates
     * the old handles. The sink then continues if its offsets are still valid. Without this option, a restore stops the
     * sink, unless it reads the cluster's main log.
     *
     * @param namedLogs the result of {@code logs()} of the client that opened the topic or log.
     */
    public SinkBuilder<R> reopenFrom(final NamedLogs namedLogs)
    {
        logs = Objects.requireNonNull(namedLogs, "namedLogs must not be null");
        return this;
    }

    /**
     * Lets the sink use a database other than PostgreSQL and MariaDB. There, a statement of the handler that commits
     * the transaction, as DDL does on Oracle and H2, can lose a batch without an error.
     */
    public SinkBuilder<R> allowUntestedDatabase()
    {
        allowsUntested = true;
        return this;
    }

    /**
     * Stores the sink's first offsets if it is new, and starts it.
     *
     * @param dataSource provides the sink's one connection, and a new one after a failure. Configure a socket timeout
     *                   in it, or the sink cannot notice a database host that disappears without closing connections.
     * @param handler    writes the records.
     * @return a running sink. Close it before its log.
     * @throws SQLException if the database is unreachable now, the table of offsets cannot be created or used, or the
     *         database is {@linkplain #allowUntestedDatabase untested}; or if the sink has run with another filter.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException if looking up the start or joining the group fails.
     */
    public JdbcSink start(final DataSource dataSource, final BatchHandler<R> handler)
        throws SQLException, InterruptedException
    {
        Objects.requireNonNull(dataSource, "dataSource must not be null");
        Objects.requireNonNull(handler, "handler must not be null");
        final SinkSettings<R> settings = new SinkSettings<>(name, start, batchSize, attempts, maxConsecutiveSkips,
            stallTimeout.toNanos(), handler, skipHandler, logs, allowsUntested);
        return new JdbcSink(settings, sources.get(), new OffsetTable(dataSource, table, settings));
    }

    private static int positive(final String option, final int value)
    {
        if (value < 1)
        {
            throw new IllegalArgumentException(option + "=" + value + " must be at least 1");
        }
        return value;
    }
}
