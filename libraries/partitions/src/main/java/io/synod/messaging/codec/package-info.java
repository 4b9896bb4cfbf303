// SPDX-License-Identifier: Apache-2.0
/**
 * Encodes the commands, queries, replies and snapshots of messaging and of the partitioned store.
 * <p>
 * May import: Agrona, and the API of the node.
 */
@Internal
package io.synod.messaging.codec;

import io.synod.annotation.Internal;
