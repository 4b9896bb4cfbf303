// SPDX-License-Identifier: Apache-2.0
package io.synod.oldformats;

/** Earlier releases wrote shorter lines into the file {@code node}. */
public final class OldNodeFile
{
    private OldNodeFile()
    {
    }

    /** Returns a number at the end of a line, or 0 if the line ends before it. */
    public static long numberOrZero(final long[] line, final int index)
    {
        return index < line.length ? line[index] : 0;
    }
}
