// SPDX-License-Identifier: Apache-2.0
/**
 * A cluster inside the JVM of a unit test: {@link io.synod.testing.LocalCluster}.
 * <p>
 * May import: the API of node, and testkit.
 */
package io.synod.testing;
