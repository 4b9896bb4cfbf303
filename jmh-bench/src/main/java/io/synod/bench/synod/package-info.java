// SPDX-License-Identifier: Apache-2.0

/**
 * The adapters that let the benchmarks run Synod, and the measurements that apply only to Synod.
 *
 * <p>May import {@code load} and {@code system}.
 */
package io.synod.bench.synod;
