// SPDX-License-Identifier: Apache-2.0
/**
 * The state machine of one partition of a partitioned store.
 *
 * <pre>
 *   PartitionMachine --&gt; Coordinator --&gt; Participant --&gt; LockTable, ClaimTable, PartitionKeys
 *                                       --&gt; OutcomeTable
 *                    --&gt; Splitter
 *                    --&gt; PartitionQueries, PartitionLimit --&gt; KeyHistory, CommitTrail
 *   StoreRepair --&gt; SplitRepair, TransactionRepair --&gt; PartitionCopy, RecoveryOrder
 * </pre>
 *
 * May import: {@code io.synod.transactions.protocol}, {@code io.synod.recovery.copy}, messaging, the store and its
 * engine, and the API of the node. The engine is internal, but a partition needs versions, scans and history inside its
 * state machine, which the store's client API cannot offer.
 */
@Internal
package io.synod.transactions.partition;

import io.synod.annotation.Internal;
