// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/** Where a record must be before the member vouches for it ({@code docs/internals/protocol.md}, durability). */
public enum Durability
{
    /** Forced to the disk: survives a power failure. */
    FLUSHED,

    /**
     * In the page cache: survives a crash of the process, but not one of the machine. That holds for promises too:
     * after a crash of the machine the directory is refused, whatever has reached the disk.
     */
    WRITTEN
}
