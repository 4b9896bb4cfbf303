// SPDX-License-Identifier: Apache-2.0

/**
 * The processes of a benchmark run: the members, and the clients that offer commands and measure the results.
 *
 * <p>May import {@code pause} and {@code system}.
 */
package io.synod.bench.load;
