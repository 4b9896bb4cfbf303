// SPDX-License-Identifier: Apache-2.0
/**
 * Operator actions and machine failures, one class for each.
 * <p>
 * May import: soak.rig, soak.cluster, soak.workloads, soak.ledger and testkit.
 */
package io.synod.soak.procedures;
