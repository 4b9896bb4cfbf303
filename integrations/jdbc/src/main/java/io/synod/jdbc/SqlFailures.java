// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.function.Predicate;

import io.synod.support.Causes;

/** Classifies exceptions by the SQL states in their chain of causes. */
final class SqlFailures
{
    /** A cancelled statement and a lock timeout in PostgreSQL, and an interrupted statement in MariaDB. */
    private static final List<String> TIMEOUTS = List.of("57014", "55P03", "70100");
    /**
     * Transient states: connection errors, a read-only server, an idle timeout, serialization failures and deadlocks,
     * lack of resources, shutdowns, I/O errors.
     */
    private static final List<String> TRANSIENT =
        List.of("08", "25006", "25P03", "25P04", "40000", "40001", "40003", "40P01", "53", "57", "58");
    /** MariaDB's lock wait timeout, which has the general state HY000. */
    private static final int LOCK_WAIT_TIMEOUT = 1205;
    /** Transient in MariaDB: a snapshot isolation conflict, a full disk or table, no memory, a read-only server. */
    private static final List<Integer> TRANSIENT_CODES = List.of(1020, 1021, 1037, 1041, 1114, 1206, 1290, 1836);
    /** MariaDB's state for a statement that would commit an XA {@link Transaction}. */
    private static final String WOULD_COMMIT = "XAE07";
    /**
     * States that would affect every record: a wrong number of parameters or columns, a missing feature, a failed
     * login, an unknown database or schema, syntax errors and access rule violations.
     */
    private static final List<String> OF_ALL_RECORDS =
        List.of("07", "0A", "21S01", "28", "3D", "3F", "42", WOULD_COMMIT);
    /** MariaDB errors that affect every record: an invalid view, a column without a default, a missing definer. */
    private static final List<Integer> CODES_OF_ALL_RECORDS = List.of(1356, 1364, 1449);
    /** PostgreSQL reports this state for malformed SQL, but also for a malformed value of some types. */
    private static final String SYNTAX_ERROR = "42601";
    /**
     * The files in PostgreSQL's own source code that report {@link #SYNTAX_ERROR} for a malformed value. Each error
     * names the file that raised it. Unlike the error message, that name does not depend on the locale.
     */
    private static final List<String> VALUE_PARSERS =
        List.of("tsquery", "tsvector", "jsonpath_", "hstore_io", "ltree_io", "ltxtquery_io");

    private SqlFailures()
    {
    }

    static boolean isTimeout(final Throwable thrown)
    {
        return any(thrown, ex -> ex instanceof SQLTimeoutException || hasState(ex, TIMEOUTS) ||
            isGeneral(ex) && ex.getErrorCode() == LOCK_WAIT_TIMEOUT);
    }

    /** Whether the same records may succeed later, without a change to them or to the handler. */
    static boolean isTransient(final Throwable thrown)
    {
        return isTimeout(thrown) || any(thrown, ex -> hasState(ex, TRANSIENT) || isTransientType(ex) ||
            isGeneral(ex) && TRANSIENT_CODES.contains(ex.getErrorCode()));
    }

    static boolean affectsAllRecords(final Throwable thrown)
    {
        return !any(thrown, SqlFailures::isMalformedValue) && any(thrown,
            ex -> hasState(ex, OF_ALL_RECORDS) || isGeneral(ex) && CODES_OF_ALL_RECORDS.contains(ex.getErrorCode()));
    }

    static boolean isImplicitCommit(final Throwable thrown)
    {
        return any(thrown, ex -> WOULD_COMMIT.equals(ex.getSQLState()));
    }

    /** Whether PostgreSQL rejected a value, not the SQL. Uses reflection, as the application supplies the driver. */
    private static boolean isMalformedValue(final SQLException ex)
    {
        if (!SYNTAX_ERROR.equals(ex.getSQLState()))
        {
            return false;
        }
        try
        {
            final Object details = ex.getClass().getMethod("getServerErrorMessage").invoke(ex);
            return details != null && details.getClass().getMethod("getFile").invoke(details) instanceof String file &&
                VALUE_PARSERS.stream().anyMatch(file::startsWith);
        }
        catch (final ReflectiveOperationException otherDriver)
        {
            return false;
        }
    }

    /**
     * Whether the exception's class marks it as transient. A {@link SQLTransientConnectionException} counts only if it
     * has no SQL state, because MariaDB's driver uses that class for every state that it does not know.
     */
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
        return Causes.chainOf(thrown).anyMatch(cause -> cause instanceof SQLException ex && test.test(ex));
    }
}
