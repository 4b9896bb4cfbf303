// SPDX-License-Identifier: Apache-2.0
/**
 * The record of all acknowledgements and deliveries, and the rules that judge it. It has no threads and no clock.
 * <p>
 * May import: nothing of Synod.
 */
package io.synod.soak.ledger;
