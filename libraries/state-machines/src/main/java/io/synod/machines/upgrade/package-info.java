// SPDX-License-Identifier: Apache-2.0
/**
 * What only members and gateways of 1.1.0 need from the store and the tree.
 * <p>
 * May import: {@code io.synod.support}.
 */
@Internal
package io.synod.machines.upgrade;

import io.synod.annotation.Internal;
