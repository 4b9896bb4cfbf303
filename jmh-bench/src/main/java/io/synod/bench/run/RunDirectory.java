// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.synod.protocol.ConfigException;

/** Creates the output directory of one run. */
final class RunDirectory
{
    private RunDirectory()
    {
    }

    static void create(final Path directory)
    {
        if (Files.exists(directory))
        {
            throw new ConfigException("--out: " + directory + " is there already, with what an earlier run left");
        }
        try
        {
            Files.createDirectories(directory);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(directory + " cannot be made", ex);
        }
    }
}
