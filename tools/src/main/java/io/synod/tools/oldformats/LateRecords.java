// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.oldformats;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * {@code synod topic compact} of release 0.3.0 did not seal the topic. It put the commands that arrived while it
 * dropped the topic into a file, and a later release may resume that conversion.
 */
public final class LateRecords
{
    private LateRecords()
    {
    }

    /** Returns the file if the directory of a conversion has one. */
    public static Optional<Path> in(final Path directory)
    {
        return Optional.of(directory.resolve("late-records")).filter(Files::exists);
    }
}
