// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/** The number of a place in the replicated log, always a plain {@code long}. */
@Internal
public final class Slot
{
    /** No slot: lower than the first one. */
    public static final long NONE = 0;

    /** The first slot of every log. */
    public static final long FIRST = 1;

    private Slot()
    {
    }
}
