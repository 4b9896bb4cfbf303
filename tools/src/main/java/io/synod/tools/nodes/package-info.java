// SPDX-License-Identifier: Apache-2.0
/**
 * The workloads of the simulation of whole nodes, and the checker of consumer groups.
 * <p>
 * May import: {@code io.synod.tools.bank}, the simulator's API, and that of the node, the store, messaging and topics.
 */
@Internal
package io.synod.tools.nodes;

import io.synod.annotation.Internal;
