// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A MariaDB server for tests. The program is the one in the environment variable {@code SYNOD_MARIADBD}, or else
 * Debian's. It runs without system tables, and so without accounts, which saves seconds of startup.
 */
public final class MariaDb extends TestDatabase
{
    /** The message for a test that is skipped because {@link #isInstalled} is false. */
    public static final String NEEDS = "needs MariaDB: install Debian's mariadb-server-core, or set SYNOD_MARIADBD";

    private static final Path PROGRAM =
        Path.of(System.getenv().getOrDefault("SYNOD_MARIADBD", "/usr/sbin/mariadbd")).toAbsolutePath();

    private final List<String> settings;

    private MariaDb(final List<String> settings)
    {
        super("MariaDB");
        this.settings = settings;
    }

    /** Whether the server's program is on this machine. */
    public static boolean isInstalled()
    {
        return Files.isExecutable(PROGRAM);
    }

    /**
     * Starts a new server. It syncs commits to disk only if the settings include {@code
     * innodb-flush-log-at-trx-commit=1}.
     */
    public static MariaDb launch(final String... settings)
    {
        if (!isInstalled())
        {
            throw new IllegalStateException(NEEDS);
        }
        final MariaDb mariaDb = new MariaDb(List.of(settings));
        // Do a bootstrap run first. InnoDB can recover from a crash only after its first checkpoint, which that run
        // writes at its end.
        final List<String> create =
            new ArrayList<>(List.of("sh", "-c", "mkdir -p data/test && exec \"$@\" --bootstrap < /dev/null", "sh"));
        create.addAll(mariaDb.command());
        mariaDb.createAndStart(create);
        return mariaDb;
    }

    @Override
    public String url()
    {
        return "jdbc:mariadb://127.0.0.1:" + port + "/test?user=test&sslMode=disable";
    }

    @Override
    List<String> command()
    {
        final List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), "--no-defaults",
            "--datadir=" + directory.resolve("data"), "--tmpdir=" + directory, "--secure-file-priv=" + directory,
            "--socket=" + directory.resolve("socket"), "--pid-file=" + directory.resolve("pid"), "--port=" + port,
            "--bind-address=127.0.0.1", "--skip-grant-tables", "--skip-name-resolve", "--character-set-server=utf8mb4",
            "--innodb-stats-persistent=0", "--innodb-log-file-size=16M", "--innodb-use-native-aio=0",
            "--innodb-flush-log-at-trx-commit=2"));
        settings.forEach(setting -> command.add("--" + setting));
        return command;
    }

    @Override
    String readyMessage()
    {
        return "ready for connections";
    }

    @Override
    String crashSignal()
    {
        return "KILL";
    }
}
