// SPDX-License-Identifier: Apache-2.0

/**
 * Records pauses of the machine, threads and JVMs, and the gaps in acknowledgements that they may explain.
 *
 * <p>May import no other package of this module.
 */
package io.synod.bench.pause;
