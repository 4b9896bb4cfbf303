// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;

import io.synod.jdbc.Dialect.Row;

/**
 * The filter with which a sink's offset was reached. The offset passes the commands that the filter drops, so a sink
 * with another filter would miss some.
 */
final class StoredFilter
{
    static final String COLUMN = "log_filter";
    static final String DEFINITION = COLUMN + " varchar(64)";
    private static final int WAIT_SECONDS = 30;

    private StoredFilter()
    {
    }

    static SQLException missingColumn(final String table)
    {
        return new SQLException("a sink on a filtered log stores its filter in " + table + ", which has no column " +
            "for it. Start the sink again after you run: alter table " + table + " add " + DEFINITION);
    }

    /** Stores the filter unless the row has one, and throws if that is another. Needs auto-commit mode. */
    static void require(final Connection connection, final Row row, final List<String> patterns) throws SQLException
    {
        final String hash = patterns.isEmpty() ? "none" : UUID.nameUUIDFromBytes(
            String.join("\n", new TreeSet<>(patterns)).getBytes(StandardCharsets.UTF_8)).toString();
        final String update = "update " + row.table() + " set " + COLUMN + " = '" + hash + "'" + row.where();
        String stored = read(connection, row);
        if (stored == null)
        {
            try (Statement statement = connection.createStatement())
            {
                // Another instance may hold the row's lock.
                statement.setQueryTimeout(WAIT_SECONDS);
                statement.execute(update + " and " + COLUMN + " is null");
            }
            stored = read(connection, row);
        }
        if (!hash.equals(stored))
        {
            throw new SQLException("the sink '" + row.sink() + "' has reached its offset with another filter, so it " +
                "may have passed commands that it wants now. Choose a new name to read them. To continue without " +
                "them, run: " + update);
        }
    }

    private static String read(final Connection connection, final Row row) throws SQLException
    {
        try (Statement select = connection.createStatement();
            ResultSet found = select.executeQuery("select " + COLUMN + " from " + row.table() + row.where()))
        {
            return found.next() ? found.getString(1) : null;
        }
    }
}
