// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The wall clock of child processes, which can be set while they run. Needs libfaketime (on Debian, faketime). */
public final class FakeClock
{
    private static final Path LIBRARIES = Path.of("/usr/lib");

    private final Path library;
    private final Path file;

    private FakeClock(final Path library, final Path file)
    {
        this.library = library;
        this.file = file;
    }

    /** Creates a clock that shows the right time, and keeps its setting in a file. Empty without libfaketime. */
    public static Optional<FakeClock> create(final Path file) throws IOException
    {
        if (Files.isDirectory(LIBRARIES))
        {
            try (DirectoryStream<Path> machines = Files.newDirectoryStream(LIBRARIES, "*-linux-gnu*"))
            {
                for (final Path machine : machines)
                {
                    final Path library = machine.resolve("faketime").resolve("libfaketime.so.1");
                    if (Files.exists(library))
                    {
                        final FakeClock clock = new FakeClock(library, file.toAbsolutePath());
                        clock.set(Duration.ZERO);
                        return Optional.of(clock);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Makes a process use this clock, and returns the same builder. Its monotonic clock is not affected. */
    public ProcessBuilder install(final ProcessBuilder builder)
    {
        builder.environment().putAll(Map.of(
            "LD_PRELOAD", library.toString(),
            "FAKETIME_TIMESTAMP_FILE", file.toString(),
            "FAKETIME_CACHE_DURATION", "1",
            "FAKETIME_DONT_FAKE_MONOTONIC", "1",
            // With this workaround, the JVM's timed waits return at once, and idle threads spin.
            "FAKETIME_FORCE_MONOTONIC_FIX", "0"));
        return builder;
    }

    /** Sets how many seconds the clock is ahead, or behind if negative. Processes notice within two seconds. */
    public void set(final Duration ahead) throws IOException
    {
        // The library must never read the file while it is empty.
        final Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, (ahead.isNegative() ? "" : "+") + ahead.toSeconds() + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
