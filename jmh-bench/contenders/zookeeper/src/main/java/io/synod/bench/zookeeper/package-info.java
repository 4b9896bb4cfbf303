// SPDX-License-Identifier: Apache-2.0

/**
 * ZooKeeper: each command asynchronously sets the data of one znode.
 *
 * <p>May import {@code system}.
 */
package io.synod.bench.zookeeper;
