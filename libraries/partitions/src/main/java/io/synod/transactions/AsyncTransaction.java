// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

/**
 * Like {@link Transaction}, for {@link PartitionedStore#transactAsync}: reads do not block, and several may be in
 * flight. A read sees the writes that were made before it was started. Any thread may use this object.
 */
public interface AsyncTransaction extends AsyncTransactionReads, TransactionWrites
{
}
