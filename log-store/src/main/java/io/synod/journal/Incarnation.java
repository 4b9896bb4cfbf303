// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.annotation.Internal;

/**
 * The identity of a data directory: a random number, drawn when the directory is first used, that never changes. A
 * member whose directory was lost or wiped comes back as another incarnation ({@code docs/internals/protocol.md} 1).
 */
@Internal
public record Incarnation(long high, long low)
{
    /** A hash of 64 bits, which messages and checksums contain instead of the whole number. */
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
