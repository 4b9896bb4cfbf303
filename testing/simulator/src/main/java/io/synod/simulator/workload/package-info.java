// SPDX-License-Identifier: Apache-2.0
/**
 * Clients and state machines that a run adds to a cluster to test one feature, such as producers or filters.
 * May import: cluster, environment, plan, check.
 */
@Internal
package io.synod.simulator.workload;

import io.synod.annotation.Internal;
