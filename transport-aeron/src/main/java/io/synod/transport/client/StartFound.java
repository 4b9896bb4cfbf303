// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * A member's response to a request for a subscription's start position.
 *
 * @param sequence      the start sequence; 0 while the member is still searching. For the end of the log, it is the
 *                      sequence after the last decided command. If a time was requested, all commands before this
 *                      sequence are older than that time.
 * @param savedSequence the saved position of the subscription that the request names; 0 if it has none.
 */
@Internal
public record StartFound(long sequence, long savedSequence)
{
    /** In place of a time in the request: asks the leader for the end of the log. */
    public static final long END_OF_LOG = -1;

    /** Means that the search is not finished. Only members and clients of 1.1.0 exchange it. */
    public static final StartFound PENDING = new StartFound(0, 0);
}
