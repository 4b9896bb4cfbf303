// SPDX-License-Identifier: Apache-2.0
/**
 * Makes the copies of logs on a surviving member consistent with each other, for {@code synod recover}. It has no
 * threads, files or clocks, so simulations run it too.
 *
 * <pre>
 *   Resolution --&gt; MessageLinks, MessageLink, StoreRepair, GroupRepair --&gt; LogCopy
 *          \---&gt; KafkaRepair --&gt; KafkaDecisions, KafkaMarkers, KafkaOffsets --&gt; ScannedLog
 * </pre>
 *
 * May import: {@code io.synod.recovery.copy}, messaging, the partitions' state machine, the format of topics and of
 * their transactions, the store, and the API of the node.
 */
@Internal
package io.synod.recovery;

import io.synod.annotation.Internal;
