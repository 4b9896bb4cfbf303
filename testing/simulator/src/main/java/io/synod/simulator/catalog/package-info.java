// SPDX-License-Identifier: Apache-2.0
/**
 * Nodes whose logs a catalog places, with the users and operators of named logs. {@link WholeNodes} assembles them.
 * May import: cluster, environment, plan, check.
 */
@Internal
package io.synod.simulator.catalog;

import io.synod.annotation.Internal;
