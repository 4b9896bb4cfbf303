// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * A member's response to a request for a subscription's start position.
 *
 * @param sequence      the sequence after the last decided command, or for a time, a sequence below which all commands
 *                      are earlier; 0 while the member is still looking.
 * @param savedSequence the saved position of the name in the request; 0 if it has none.
 */
@Internal
public record StartFound(long sequence, long savedSequence)
{
    /** In place of a time in the request: asks the leader for the end of the log. */
    public static final long END_OF_LOG = -1;

    /** The immediate answer to each request. */
    public static final StartFound PENDING = new StartFound(0, 0);
}
