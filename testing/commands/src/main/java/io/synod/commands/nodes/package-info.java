// SPDX-License-Identifier: Apache-2.0
/**
 * The workloads that run on simulated nodes, and the checker for consumer groups.
 * <p>
 * May import: {@code io.synod.commands.bank}, the simulator's API, and that of the node, the store,
 * messaging and topics.
 */
@Internal
package io.synod.commands.nodes;

import io.synod.annotation.Internal;
