// SPDX-License-Identifier: Apache-2.0
/**
 * The command {@code synod etcd}: a gateway beside a member, or with a member inside; and snapshots, in both
 * directions.
 *
 * <p>May import: {@code io.synod.etcd}, {@code io.synod.tools} and everything below them.
 */
@Internal
package io.synod.etcd.command;

import io.synod.annotation.Internal;
