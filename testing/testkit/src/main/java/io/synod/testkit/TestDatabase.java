// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A real database server on a loopback port, with a temporary directory. It reads no system-wide configuration, and
 * exits with this JVM, even if the JVM is killed. If the JVM runs as root, the server runs as the user {@code nobody}.
 * The caller supplies the JDBC driver.
 */
public abstract class TestDatabase implements AutoCloseable
{
    private static final long TIMEOUT_SECONDS = 120;
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    /** A shell script that runs a server, and sends it the signal named in $0 when the standard input closes. */
    private static final String SUPERVISOR = """
        exec 3<&0
        "$@" &
        server=$!
        { read -r _ <&3; kill -s "$0" "$server"; kill -s CONT "$server"; } 2> /dev/null &
        wait "$server"
        status=$?
        kill "$!" 2> /dev/null
        wait
        exit "$status"
        """;

    final Path directory;
    final int port = LoopbackPorts.find(1)[0];
    private final String name;
    private final JavaProcess server;

    TestDatabase(final String name)
    {
        this.name = name;
        try
        {
            directory = Files.createTempDirectory("synod-" + name);
            if (IS_ROOT)
            {
                Files.setOwner(directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        server = new JavaProcess(name, directory.resolve("server.log"));
    }

    /** The JDBC URL of an initially empty database, including the user. It stays the same across restarts. */
    public abstract String url();

    abstract List<String> command();

    /** What the server logs once it accepts connections. */
    abstract String readyMessage();

    /** The signal that ends the server and its children at once, without a checkpoint. */
    abstract String crashSignal();

    /** The server's TCP port on 127.0.0.1. The scripts of {@code testing/consumer} need it. */
    public final int port()
    {
        return port;
    }

    /** Opens a connection in auto-commit mode. */
    public final Connection connect() throws SQLException
    {
        return DriverManager.getConnection(url());
    }

    /** Runs statements on a new connection, each in its own transaction. */
    public final void execute(final String... statements) throws SQLException
    {
        try (Connection connection = connect(); Statement statement = connection.createStatement())
        {
            for (final String sql : statements)
            {
                statement.execute(sql);
            }
        }
    }

    /** Runs a query on a new connection, and returns the first column of each row. */
    public final List<String> column(final String query) throws SQLException
    {
        try (Connection connection = connect(); Statement statement = connection.createStatement();
            ResultSet rows = statement.executeQuery(query))
        {
            final List<String> values = new ArrayList<>();
            while (rows.next())
            {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    /** Starts the server after {@link #crash}, and waits until it accepts connections. */
    public final void start()
    {
        final int logged = server.output().length();
        final List<String> command = new ArrayList<>(List.of("sh", "-c", SUPERVISOR, crashSignal()));
        command.addAll(command());
        server.start(unprivileged(command));
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (server.output().indexOf(readyMessage(), logged) < 0)
        {
            if (!server.isAlive() || System.nanoTime() - deadlineNs > 0)
            {
                throw new IllegalStateException(name + " did not start:" + server);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    /** Ends the server abruptly, if it runs. Committed and prepared transactions survive. */
    public final void crash()
    {
        if (server.isRunning())
        {
            server.stop();
        }
        final boolean wasInterrupted = Thread.interrupted();
        server.awaitEnd(TIMEOUT_SECONDS);
        if (wasInterrupted)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** Crashes the server and starts it again. */
    public final void restart()
    {
        crash();
        start();
    }

    public final String output()
    {
        return server.output();
    }

    /** Ends the server and deletes its directory. */
    @Override
    public final void close()
    {
        crash();
        if (Files.exists(directory) && !ClusterLauncher.delete(directory.toFile()))
        {
            throw new UncheckedIOException(new IOException("cannot delete " + directory));
        }
    }

    @Override
    public final String toString()
    {
        return name;
    }

    /** Runs the command that creates the data directory, then the server. Leaves nothing behind if either fails. */
    final void createAndStart(final List<String> create)
    {
        try
        {
            server.start(unprivileged(create));
            if (server.awaitExitCode(TIMEOUT_SECONDS) != 0)
            {
                throw new IllegalStateException(create + " failed:" + server);
            }
            start();
        }
        catch (final RuntimeException ex)
        {
            close();
            throw ex;
        }
    }

    private ProcessBuilder unprivileged(final List<String> command)
    {
        final List<String> all = new ArrayList<>();
        if (IS_ROOT)
        {
            all.addAll(List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
        }
        all.addAll(command);
        final ProcessBuilder builder = new ProcessBuilder(all).directory(directory.toFile());
        // Drop most environment variables, because some, such as PGDATA and MYSQL_HOME, could point at another server.
        builder.environment().keySet().retainAll(List.of("PATH", "LD_LIBRARY_PATH"));
        return builder;
    }
}
