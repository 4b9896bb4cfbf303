// SPDX-License-Identifier: Apache-2.0

/**
 * {@code synod bench network}, which measures a cluster on an emulated wide-area network.
 *
 * <p>May import {@code run.harness}, and the packages of this module outside {@code run}.
 */
package io.synod.bench.run.network;
