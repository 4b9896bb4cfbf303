// SPDX-License-Identifier: Apache-2.0
/**
 * The scenarios. Each builds a cluster from a seed, injects faults, heals it, and checks the result. {@link Scenario}
 * lists those of {@code synod simulate}.
 * May import: every other package of the simulator.
 */
@Internal
package io.synod.simulator.run;

import io.synod.annotation.Internal;
