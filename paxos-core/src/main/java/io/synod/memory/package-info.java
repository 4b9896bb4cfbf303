// SPDX-License-Identifier: Apache-2.0
/**
 * Internal: in-memory implementations of the core's journal and messaging interfaces, for the simulator and the
 * benchmarks. A member never uses them, and no other package of the core imports them.
 *
 * May import: replica, role, quorum, port, protocol.
 */
@Internal
package io.synod.memory;

import io.synod.annotation.Internal;
