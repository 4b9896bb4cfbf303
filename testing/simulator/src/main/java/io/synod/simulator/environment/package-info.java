// SPDX-License-Identifier: Apache-2.0
/**
 * What stands in for the world: virtual time, clocks, executors, the network, and a journal on a disk that fails.
 * Nothing here knows a node.
 * May import: plan, check.
 */
@Internal
package io.synod.simulator.environment;

import io.synod.annotation.Internal;
