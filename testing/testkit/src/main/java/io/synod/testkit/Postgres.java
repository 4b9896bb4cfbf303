// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A PostgreSQL server for tests, with prepared transactions enabled. The programs come from the directory in the
 * environment variable {@code SYNOD_POSTGRES_BIN}, or else from Debian's newest installed version.
 */
public final class Postgres extends TestDatabase
{
    /** The message for a test that is skipped because {@link #isInstalled} is false. */
    public static final String NEEDS = "needs PostgreSQL: install Debian's postgresql, or set SYNOD_POSTGRES_BIN";

    private final Path programs;
    private final List<String> settings;

    private Postgres(final Path programs, final List<String> settings)
    {
        super("PostgreSQL");
        this.programs = programs;
        this.settings = settings;
    }

    /** Whether the server's programs are on this machine. */
    public static boolean isInstalled()
    {
        return programs().isPresent();
    }

    /** Starts a new server. It does not sync to disk, unless the settings include {@code fsync=on}. */
    public static Postgres launch(final String... settings)
    {
        final Path programs = programs().orElseThrow(() -> new IllegalStateException(NEEDS));
        final Postgres postgres = new Postgres(programs, List.of(settings));
        postgres.createAndStart(List.of(programs.resolve("initdb").toString(), "--pgdata=data", "--username=test",
            "--auth=trust", "--encoding=UTF8", "--no-locale", "--no-sync"));
        return postgres;
    }

    @Override
    public String url()
    {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test&sslmode=disable";
    }

    @Override
    List<String> command()
    {
        final List<String> command = new ArrayList<>(List.of(programs.resolve("postgres").toString(), "-D", "data",
            "--port=" + port, "--listen_addresses=127.0.0.1", "--unix_socket_directories=", "--fsync=off", "--jit=off",
            "--max_prepared_transactions=100", "--dynamic_shared_memory_type=mmap"));
        settings.forEach(setting -> command.add("--" + setting));
        return command;
    }

    @Override
    String readyMessage()
    {
        return "database system is ready to accept connections";
    }

    @Override
    String crashSignal()
    {
        return "QUIT";
    }

    private static Optional<Path> programs()
    {
        final String chosen = System.getenv("SYNOD_POSTGRES_BIN");
        final File[] versions = new File("/usr/lib/postgresql").listFiles();
        final Stream<Path> candidates = chosen != null ? Stream.of(Path.of(chosen).toAbsolutePath()) :
            Stream.of(versions == null ? new File[0] : versions).map(version -> version.toPath().resolve("bin"));
        return candidates.filter(bin -> Files.isExecutable(bin.resolve("initdb"))).max(Comparator.naturalOrder());
    }
}
