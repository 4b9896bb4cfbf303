// SPDX-License-Identifier: Apache-2.0

/**
 * Benchmarks of the other modules.
 *
 * <p>May import everything but {@code tools}.
 */
package io.synod.bench;
