// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.nio.file.Path;

/** A file of a compacted partition no longer has the bytes that were written to it. */
final class DamagedSegmentException extends IOException
{
    private static final long serialVersionUID = 1;

    DamagedSegmentException(final Path file, final String found)
    {
        super(file + " " + found + ": check the disk. The member rebuilds the file as soon as another replica is " +
            "running. If there is none, restore a backup");
    }
}
