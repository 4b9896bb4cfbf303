// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * Signals that a transaction or snapshot read was aborted without any effect, so it is safe to repeat. The
 * {@link #reason} is {@link Reason#TIMED_OUT} if it took too long, {@link Reason#TOO_LONG} if it is too large, and
 * {@link Reason#LIMIT_REACHED} if a member's heap is full. A conflict does not cause this exception, because the store
 * retries after conflicts.
 */
public final class TransactionAbortedException extends SynodException
{
    private static final long serialVersionUID = 1;

    TransactionAbortedException(final Reason reason, final String why, final Throwable cause)
    {
        super(reason, "the transaction was aborted: " + why, cause);
    }

    @Override
    public boolean isRetrySafe()
    {
        return true;
    }
}
