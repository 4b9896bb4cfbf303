// SPDX-License-Identifier: Apache-2.0
/**
 * Internal: the ports of the core implemented in memory, for the simulator and the benchmarks. A member never uses
 * them, and no other package of the core imports them.
 *
 * May import: replica, role, quorum, port, protocol.
 */
@Internal
package io.synod.memory;

import io.synod.annotation.Internal;
