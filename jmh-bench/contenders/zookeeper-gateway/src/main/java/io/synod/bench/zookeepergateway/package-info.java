// SPDX-License-Identifier: Apache-2.0

/**
 * Synod's ZooKeeper gateway, under the same load as ZooKeeper.
 *
 * <p>May import {@code zookeeper}, {@code synod} and {@code system}.
 */
package io.synod.bench.zookeepergateway;
