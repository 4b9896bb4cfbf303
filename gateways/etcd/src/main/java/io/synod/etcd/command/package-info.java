// SPDX-License-Identifier: Apache-2.0
/**
 * The command {@code synod etcd}: runs a gateway with or without a member, and imports and exports snapshots.
 *
 * <p>May import: {@code io.synod.etcd}, {@code io.synod.tools} and everything below them.
 */
@Internal
package io.synod.etcd.command;

import io.synod.annotation.Internal;
