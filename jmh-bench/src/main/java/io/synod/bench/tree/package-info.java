// SPDX-License-Identifier: Apache-2.0

/**
 * A load generator for any server that speaks ZooKeeper's protocol.
 *
 * <p>May import no other package of this module.
 */
package io.synod.bench.tree;
