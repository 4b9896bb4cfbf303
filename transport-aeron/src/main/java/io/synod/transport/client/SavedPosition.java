// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * The position at which a named subscription resumes, as a member reports it.
 *
 * @param name            the subscription's name; empty at the end of a listing.
 * @param nextSequence    the next sequence that the subscription needs; 0 if there is no such subscription.
 * @param savedNs         the replicated time at which the position was last saved, in epoch nanoseconds.
 * @param decidedSequence the last sequence that the member knows to be decided; 0 if there is none.
 * @param readerId        identifies the reader that has the name; 0 if there is none.
 */
@Internal
public record SavedPosition(
    String name, long nextSequence, long savedNs, long timeNs, long decidedSequence, long readerId)
{
    /** Marks the end of a listing. */
    public static final SavedPosition NONE = new SavedPosition("", 0, 0, 0, 0, 0);
}
