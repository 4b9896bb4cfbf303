// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import io.synod.UnknownOutcomeException;

/**
 * Signals that a transaction was sent, but that the client stopped waiting before it learned the outcome. The
 * transaction commits or aborts as a whole, without the client. Pass {@link #transactionId} to
 * {@link PartitionedStore#outcome} to find out which.
 */
public final class UnknownTransactionException extends UnknownOutcomeException
{
    private static final long serialVersionUID = 1;

    private final String transactionId;

    UnknownTransactionException(final String transactionId, final String why)
    {
        super("the outcome of transaction " + transactionId + " is unknown: " + why +
            ". Ask PartitionedStore.outcome within ten minutes");
        this.transactionId = transactionId;
    }

    /** Returns the transaction's id, which any client of the store can use. */
    public String transactionId()
    {
        return transactionId;
    }
}
