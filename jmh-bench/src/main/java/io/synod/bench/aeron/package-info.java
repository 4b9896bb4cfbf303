// SPDX-License-Identifier: Apache-2.0

/**
 * Measures the network hops of a replicated command on plain Aeron, without a consensus protocol. The other benchmarked
 * systems that use Aeron reuse this package's media driver setup.
 *
 * <p>May import {@code system}.
 */
package io.synod.bench.aeron;
