// SPDX-License-Identifier: Apache-2.0
/**
 * The commands {@code synod zookeeper} and {@code synod node --zookeeper}.
 *
 * <p>May import: {@code io.synod.zookeeper}, and all that tools may.
 */
@Internal
package io.synod.zookeeper.command;

import io.synod.annotation.Internal;
