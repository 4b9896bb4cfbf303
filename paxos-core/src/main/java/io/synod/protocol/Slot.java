// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/** Constants for slots. A slot is a position in the replicated log, like a Raft index, and is a plain {@code long}. */
@Internal
public final class Slot
{
    /** No slot: lower than the first one. */
    public static final long NONE = 0;

    public static final long FIRST = 1;

    private Slot()
    {
    }
}
