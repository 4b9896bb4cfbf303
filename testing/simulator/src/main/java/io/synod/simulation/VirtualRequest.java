// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.function.BiConsumer;

import io.synod.Append;
import io.synod.Consistency;

/** A command or query in flight. It gets one response, however many replicas apply it. */
final class VirtualRequest
{
    final byte[] bytes;
    /** Null for a command. */
    final Consistency consistency;
    /** Whether the sender waits for the result of the state machine, rather than for {@link #sequence}. */
    boolean wantsResult;
    long sequence;
    /** Null unless the request has subjects or conditions. Its bytes are then not used. */
    Append append;
    /** Null unless this is a command of an {@link #append}. */
    byte[] subject;
    private final BiConsumer<byte[], RuntimeException> onResponse;
    private boolean isDone;

    VirtualRequest(
        final byte[] bytes, final Consistency consistency, final BiConsumer<byte[], RuntimeException> onResponse)
    {
        this.bytes = bytes;
        this.consistency = consistency;
        this.onResponse = onResponse;
    }

    void respond(final byte[] result, final RuntimeException failure)
    {
        if (!isDone)
        {
            isDone = true;
            onResponse.accept(result, failure);
        }
    }

    boolean isDone()
    {
        return isDone;
    }
}
