// SPDX-License-Identifier: Apache-2.0

/**
 * etcd: each command is an asynchronous put. The server must be installed on the machine.
 *
 * <p>May import {@code system}.
 */
package io.synod.bench.etcd;
