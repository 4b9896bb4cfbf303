// SPDX-License-Identifier: Apache-2.0

/**
 * Synod's etcd gateway, under the same load as etcd. May import bench.etcd, bench.synod, bench.system, the gateway and
 * the modules that it depends on.
 */
package io.synod.bench.gateway;
