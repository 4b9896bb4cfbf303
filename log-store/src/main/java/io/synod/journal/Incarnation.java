// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.annotation.Internal;

/**
 * The identity of a data directory: a random number that is generated when the directory is first used, and never
 * changes. A member whose directory was lost or wiped returns as a new incarnation ({@code docs/internals/protocol.md},
 * section 1).
 */
@Internal
public record Incarnation(long high, long low)
{
    /** Returns a 64-bit hash, which messages and checksums use in place of the whole number. */
    public long digest()
    {
        final long mixed = (high ^ Long.rotateLeft(low, 32)) * 0x9E37_79B9_7F4A_7C15L;
        return mixed ^ mixed >>> 29 ^ low;
    }

    @Override
    public String toString()
    {
        return String.format("%016x%016x", high, low);
    }
}
