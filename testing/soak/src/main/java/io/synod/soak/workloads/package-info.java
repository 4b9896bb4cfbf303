// SPDX-License-Identifier: Apache-2.0
/**
 * The application: one process that runs all workloads, and reports to the ledger on its standard output. It also
 * runs with the jars of the last release.
 * <p>
 * May import: soak.ledger, and the API of Synod.
 */
package io.synod.soak.workloads;
