// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.DirectBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.AnswerHandler;

/** Ignores all outcomes, including the failures at which a handler throws by default. */
enum NoRequests implements AckHandler, AnswerHandler
{
    INSTANCE;

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        // Nobody waits for it.
    }

    @Override
    public void onUnknown(final long requestId)
    {
        // Nobody waits for it.
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        // Nobody waits for it.
    }

    @Override
    public void onAnswerLost(final long requestId)
    {
        // Nobody waits for it.
    }

    @Override
    public void onAnswer(
        final long queryId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        // Nobody waits for it.
    }
}
