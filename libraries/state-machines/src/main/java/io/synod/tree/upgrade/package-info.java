// SPDX-License-Identifier: Apache-2.0
/**
 * What only gateways of 1.1.0 need from the tree.
 * <p>
 * May import: nothing of Synod.
 */
@Internal
package io.synod.tree.upgrade;

import io.synod.annotation.Internal;
