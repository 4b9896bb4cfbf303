// SPDX-License-Identifier: Apache-2.0
/**
 * The time that a node's logs use instead of its own wall clock: see {@code docs/internals/time.md}. It has no threads
 * or sockets, and is given its clocks, so the simulator runs it.
 * <p>
 * May import: transport, and the core.
 */
@Internal
package io.synod.clock;

import io.synod.annotation.Internal;
