// SPDX-License-Identifier: Apache-2.0
/**
 * Connects the cluster, the databases and the application to the ledger, and checks them after each procedure.
 * <p>
 * May import: soak.cluster, soak.workloads, soak.ledger and testkit.
 */
package io.synod.soak.rig;
