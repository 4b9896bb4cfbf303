// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * A table of ids, without a key, so that a duplicate stays visible.
 *
 * @param database postgres or mariadb.
 * @param name     the table's name.
 */
record Table(String database, String name)
{
    String consumer()
    {
        return name + "-in-" + database;
    }

    void create() throws SQLException
    {
        try (Connection connection = connect(); Statement statement = connection.createStatement())
        {
            statement.execute("create table " + name + " (id varchar(40))");
        }
    }

    void insert(final Connection connection, final String id) throws SQLException
    {
        try (PreparedStatement insert = connection.prepareStatement("insert into " + name + " values (?)"))
        {
            insert.setString(1, id);
            insert.executeUpdate();
        }
    }

    List<String> ids() throws SQLException
    {
        try (Connection connection = connect(); Statement statement = connection.createStatement();
            ResultSet rows = statement.executeQuery("select id from " + name))
        {
            final List<String> ids = new ArrayList<>();
            while (rows.next())
            {
                ids.add(rows.getString(1));
            }
            return ids;
        }
    }

    private Connection connect() throws SQLException
    {
        return DriverManager.getConnection(Application.setting(database));
    }
}
