// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.ArrayList;
import java.util.List;

/** The state of a key after one write, or its initial state. */
final class Version
{
    static final int NO_TRANSACTION = -1;

    /** {@link #NO_TRANSACTION} for the initial state. */
    final int writer;
    final long value;
    /** The writer's previous write to the key, or null. */
    final Version ownPrevious;
    /** The committed transactions, other than the writer, that read exactly this version. */
    final List<Integer> readers = new ArrayList<>();
    /** Whether the writer wrote the key again, in which case no other transaction should see this version. */
    boolean isIntermediate;
    /** A committed transaction that read this version, and then wrote the key. */
    int updater = NO_TRANSACTION;

    Version(final int writer, final long value, final Version ownPrevious)
    {
        this.writer = writer;
        this.value = value;
        this.ownPrevious = ownPrevious;
    }
}
