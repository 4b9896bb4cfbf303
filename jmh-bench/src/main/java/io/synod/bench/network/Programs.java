// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds and runs the system's programs. */
final class Programs
{
    private Programs()
    {
    }

    static boolean exists(final String name)
    {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, name)));
    }

    /** Returns the program's output, or throws an exception that contains it if the program fails. */
    static String run(final List<String> command)
    {
        try
        {
            final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.onExit().join().exitValue() != 0)
            {
                throw new RigException("'" + String.join(" ", command) + "' failed: " + output);
            }
            return output;
        }
        catch (final IOException ex)
        {
            throw new RigException(ex.getMessage());
        }
    }
}
