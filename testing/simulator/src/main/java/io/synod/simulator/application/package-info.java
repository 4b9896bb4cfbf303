// SPDX-License-Identifier: Apache-2.0
/**
 * Runs a user's programs, commands and queries against a cluster, for {@code io.synod.simulation}.
 * May import: cluster, environment, plan, check, {@code io.synod.simulator}.
 */
@Internal
package io.synod.simulator.application;

import io.synod.annotation.Internal;
