// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

/** What {@link PartitionedStore#outcome} has found. */
public enum TransactionOutcome
{
    /** All writes of the transaction have taken effect. */
    COMMITTED,
    /** None of its writes has taken effect, and none will. */
    ABORTED,
    /** The outcome is no longer recorded: the transaction is older than ten minutes, or its log was replaced. */
    UNKNOWN
}
