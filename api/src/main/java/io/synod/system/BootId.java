// SPDX-License-Identifier: Apache-2.0
package io.synod.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A number that changes with each reboot, and so tells whether unsynced writes can have been lost. If in doubt, it
 * changes without a reboot, which is safe.
 */
public final class BootId
{
    private static final Path OF_LINUX = Path.of("/proc/sys/kernel/random/boot_id");

    /** Computed once, because it asks for all processes. */
    private static final class OfWindows
    {
        static final OptionalLong ID = earliestStart(ProcessHandle.allProcesses());
    }

    private BootId()
    {
    }

    public static long read()
    {
        final OptionalLong id = switch (OperatingSystem.CURRENT)
        {
            case LINUX -> ofLinux();
            case MACOS -> earliestStart(ProcessHandle.of(1).stream());
            case WINDOWS -> OfWindows.ID;
        };
        return id.orElseGet(() -> new SecureRandom().nextLong());
    }

    private static OptionalLong ofLinux()
    {
        try
        {
            final UUID uuid = UUID.fromString(Files.readString(OF_LINUX).trim());
            return OptionalLong.of(uuid.getMostSignificantBits() ^ uuid.getLeastSignificantBits());
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            return OptionalLong.empty();
        }
    }

    /** No process survives a reboot, so the start time of the oldest one identifies this boot. */
    private static OptionalLong earliestStart(final Stream<ProcessHandle> processes)
    {
        try
        {
            return processes.flatMap(process -> process.info().startInstant().stream())
                .mapToLong(Instant::toEpochMilli).min();
        }
        catch (final RuntimeException refused)
        {
            // The JDK throws this if a sandbox hides other processes.
            return OptionalLong.empty();
        }
    }
}
