// SPDX-License-Identifier: Apache-2.0
/**
 * The commands {@code synod zookeeper} and {@code synod node --zookeeper}.
 *
 * <p>May import: {@code io.synod.zookeeper}, and everything that {@code io.synod.tools} may import.
 */
@Internal
package io.synod.zookeeper.command;

import io.synod.annotation.Internal;
