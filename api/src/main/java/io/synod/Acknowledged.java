// SPDX-License-Identifier: Apache-2.0
package io.synod;

/** How durably a quorum of members had stored a command when it was acknowledged. */
public enum Acknowledged
{
    /** Synced to disk with fsync. The command survives a power failure of all machines. */
    FLUSHED,

    /**
     * Written to the page cache, but not synced. The command survives process crashes, but may be lost if a quorum of
     * machines loses power at the same time.
     */
    WRITTEN;

    /**
     * Decodes the wire representation.
     *
     * @param code 1 for flushed, 2 for written.
     * @return the level; {@link #WRITTEN}, the weaker guarantee, for an unknown code.
     */
    public static Acknowledged ofCode(final int code)
    {
        return code == 1 ? FLUSHED : WRITTEN;
    }
}
