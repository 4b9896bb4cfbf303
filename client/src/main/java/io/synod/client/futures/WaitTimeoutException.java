// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.TimeoutException;

import io.synod.client.loop.WaitCause;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/** The caller has stopped waiting for a request, which the client is still trying to complete. */
final class WaitTimeoutException extends TimeoutException implements SynodFailure
{
    private static final long serialVersionUID = 1;

    private final Reason reason;

    WaitTimeoutException(final long timeoutMs, final WaitCause cause)
    {
        super((timeoutMs > 0 ? "no result within " + timeoutMs + " ms" : "the deadline had passed before the wait") +
            ", and the request may still complete: " + cause.text());
        reason = cause.reason();
    }

    @Override
    public Reason reason()
    {
        return reason;
    }

    @Override
    public boolean isRetrySafe()
    {
        return false;
    }
}
