// SPDX-License-Identifier: Apache-2.0
/**
 * What only gateways of 1.1.0 need from this one.
 * <p>
 * May import: nothing of Synod.
 */
@Internal
package io.synod.kafka.upgrade;

import io.synod.annotation.Internal;
