// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/**
 * A {@link RequestInbox} that can also take a <i>run</i>: consecutive commands of one batch, which need their checks
 * only once. The effect is the same as that of {@link RequestInbox#onAppend} for each command.
 */
@Internal
public interface RunInbox extends RequestInbox
{
    /**
     * Takes the first commands of a valid {@link io.synod.protocol.CommandList}, up to one that needs to be handled
     * separately.
     *
     * @return the number of commands that were taken, which may be 0.
     */
    int onAppendRun(long connectionId, long sessionId, long firstRequestId, DirectBuffer list, int offset, int length);

    /** As {@link #onAppendRun}, with the effect of {@link RequestInbox#onAppendTagged} for each command. */
    default int onTaggedRun(
        final long connectionId, final long sessionId, final long firstRequestId, final DirectBuffer list,
        final int offset, final int length)
    {
        return 0;
    }
}
