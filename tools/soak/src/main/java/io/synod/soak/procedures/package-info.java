// SPDX-License-Identifier: Apache-2.0
/**
 * What an operator does, and what happens to machines. One class for each.
 * <p>
 * May import: soak.rig, soak.cluster, soak.workloads, soak.ledger and testkit.
 */
package io.synod.soak.procedures;
