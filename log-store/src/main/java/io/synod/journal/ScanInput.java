// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;

/** Reads the files of one directory for the background scan, one file at a time. Not thread-safe. */
@Internal
public interface ScanInput
{
    /** Opens a file, of which at most the first {@code length} bytes will be read, and closes the previous one. */
    void open(String name, long length) throws IOException;

    /**
     * Returns a range of the open file, which is valid until the next call.
     *
     * @throws IOException if the disk cannot read the range, or the file ends before it does.
     */
    UnsafeBuffer read(long offset, int length) throws IOException;
}
