// SPDX-License-Identifier: Apache-2.0
/**
 * What a seed determines before its run begins: the options of the cluster, and the faults.
 * May import: no other package of the simulator.
 */
@Internal
package io.synod.simulator.plan;

import io.synod.annotation.Internal;
