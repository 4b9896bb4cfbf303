// SPDX-License-Identifier: Apache-2.0
/**
 * Workloads for the partitioned store, and their simulation under faults.
 * <p>
 * May import: the simulator's API, and the APIs of the node, the store, messaging and transactions.
 */
@Internal
package io.synod.commands.bank;

import io.synod.annotation.Internal;
