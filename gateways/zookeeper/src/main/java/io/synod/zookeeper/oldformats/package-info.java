// SPDX-License-Identifier: Apache-2.0
/**
 * Recognizes what only gateways of earlier releases stored.
 * <p>
 * May import: nothing of Synod.
 */
@Internal
package io.synod.zookeeper.oldformats;

import io.synod.annotation.Internal;
