// SPDX-License-Identifier: Apache-2.0
/**
 * What the clients and the partitions of a partitioned store send to each other.
 * <p>
 * May import: the API of the node and of the store, and {@code io.synod.messaging.codec}.
 */
@Internal
package io.synod.transactions.protocol;

import io.synod.annotation.Internal;
