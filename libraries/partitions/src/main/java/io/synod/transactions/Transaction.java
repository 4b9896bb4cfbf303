// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

/**
 * One attempt at a transaction of {@link PartitionedStore#transact}. Its reads see its own writes, and a key that it
 * has written has revision 0. Do not use this object after the function that was passed to {@code transact} has
 * returned.
 */
public interface Transaction extends TransactionReads, TransactionWrites
{
}
