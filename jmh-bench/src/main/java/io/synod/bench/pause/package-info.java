// SPDX-License-Identifier: Apache-2.0

/**
 * Measures what can disturb a benchmark: pauses of the machine, steal time, and the CPU time of the JIT compilers.
 *
 * <p>May import no other package of this module.
 */
package io.synod.bench.pause;
