// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Classifies exceptions by the SQL states in their chain of causes. */
final class SqlFailures
{
    /** Bounds the walk through a circular chain. */
    private static final int MAX_CAUSES = 32;
    /** A cancelled statement and a lock timeout in PostgreSQL; an interrupted statement in MariaDB. */
    private static final List<String> TIMEOUTS = List.of("57014", "55P03", "70100");
    /**
     * Connection errors, a read-only server, an idle timeout, serialization failures and deadlocks, lack of resources,
     * shutdowns, I/O errors.
     */
    private static final List<String> TRANSIENT =
        List.of("08", "25006", "25P03", "25P04", "40000", "40001", "40003", "40P01", "53", "57", "58");
    /** MariaDB's lock wait timeout, which has the general state HY000. */
    private static final int LOCK_WAIT_TIMEOUT = 1205;
    /** More such errors of MariaDB: a full disk or table, lack of memory, a read-only server. */
    private static final List<Integer> TRANSIENT_CODES = List.of(1021, 1037, 1041, 1114, 1206, 1290, 1836);
    /** Syntax errors and access rule violations; an unknown database or schema. */
    private static final List<String> OF_ALL_RECORDS = List.of("42", "3D", "3F");

    private SqlFailures()
    {
    }

    static boolean isTimeout(final Throwable thrown)
    {
        return any(thrown, ex -> ex instanceof SQLTimeoutException || hasState(ex, TIMEOUTS) ||
            isGeneral(ex) && ex.getErrorCode() == LOCK_WAIT_TIMEOUT);
    }

    /** Whether the same records may succeed later, without anyone changing them or the handler. */
    static boolean isTransient(final Throwable thrown)
    {
        return isTimeout(thrown) || any(thrown, ex -> hasState(ex, TRANSIENT) || isTransientType(ex) ||
            isGeneral(ex) && TRANSIENT_CODES.contains(ex.getErrorCode()));
    }

    static boolean affectsAllRecords(final Throwable thrown)
    {
        return any(thrown, ex -> hasState(ex, OF_ALL_RECORDS));
    }

    /** MariaDB's driver reports every state that it does not know as a transient connection error. */
    private static boolean isTransientType(final SQLException ex)
    {
        return ex instanceof SQLTransientConnectionException ? ex.getSQLState() == null :
            ex instanceof SQLTransientException || ex instanceof SQLRecoverableException;
    }

    private static boolean isGeneral(final SQLException ex)
    {
        return hasState(ex, List.of("HY"));
    }

    private static boolean hasState(final SQLException ex, final List<String> prefixes)
    {
        return ex.getSQLState() != null && prefixes.stream().anyMatch(ex.getSQLState()::startsWith);
    }

    private static boolean any(final Throwable thrown, final Predicate<SQLException> test)
    {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES)
            .anyMatch(cause -> cause instanceof SQLException ex && test.test(ex));
    }
}
