// SPDX-License-Identifier: Apache-2.0

/**
 * The interfaces that a system must implement to be put under load.
 *
 * May import no other package of this module.
 */
package io.synod.bench.system;
