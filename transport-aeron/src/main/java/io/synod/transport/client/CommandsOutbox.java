// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;
import io.synod.protocol.Entry;

/** Sends the commands of one client's subscriptions, on a stream separate from the responses. */
@Internal
public interface CommandsOutbox
{
    /** Sends a part of an entry's body. */
    boolean sendCommands(long subscriptionId, Entry entry, int partOffset, int partLength);

    /**
     * Reports a subscription's progress.
     *
     * @param nextSequence the sequence of the next command to be sent; with {@link Refusals#TRUNCATED}, the sequence of
     *                     the first command that the member still has.
     * @param refusal      0, or one of {@link Refusals} if no more commands will be sent.
     */
    boolean sendFeedState(long subscriptionId, long nextSequence, int refusal);
}
