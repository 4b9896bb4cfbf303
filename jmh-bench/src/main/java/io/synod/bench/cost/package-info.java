// SPDX-License-Identifier: Apache-2.0

/**
 * Counts what processes ask of Linux and of the heap.
 *
 * <p>May import {@code load}.
 */
package io.synod.bench.cost;
