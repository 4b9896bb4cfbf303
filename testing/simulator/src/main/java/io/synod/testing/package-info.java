// SPDX-License-Identifier: Apache-2.0
/**
 * A cluster inside the JVM of a unit test: {@link io.synod.testing.LocalCluster}. A test of new code against a real
 * log: {@link io.synod.testing.Replay}.
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link LocalCluster}, {@link Replay}</dd>
 * </dl>
 * May import: node, log-store and testkit.
 */
package io.synod.testing;
