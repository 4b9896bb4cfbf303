// SPDX-License-Identifier: Apache-2.0

/**
 * An emulated wide-area network, and the processes that {@code synod bench network} runs in it. The processes use only
 * the API of the last release, so that they also run with that release first on the class path.
 *
 * <p>May import {@code load} and {@code system}.
 */
package io.synod.bench.network;
