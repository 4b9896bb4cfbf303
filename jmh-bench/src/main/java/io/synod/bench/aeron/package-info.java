// SPDX-License-Identifier: Apache-2.0

/**
 * Measures the same network hops on plain Aeron, without a protocol. Other Aeron contenders share its driver.
 *
 * <p>May import {@code system}.
 */
package io.synod.bench.aeron;
