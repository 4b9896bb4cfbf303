// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * Where a named subscription goes on, as a member tells it.
 *
 * @param name            of the subscription; empty if there is no further one.
 * @param nextSequence    the next that it needs; 0 if there is no such name.
 * @param savedNs         replicated time at which it was saved last, in nanoseconds since 1970.
 * @param decidedSequence the last that the member knows to be decided; 0 if there is none.
 */
@Internal
public record SavedPosition(String name, long nextSequence, long savedNs, long timeNs, long decidedSequence)
{
    /** There is no further name. */
    public static final SavedPosition NONE = new SavedPosition("", 0, 0, 0, 0);
}
