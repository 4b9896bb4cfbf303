// SPDX-License-Identifier: Apache-2.0
/**
 * Reads what only gateways of earlier releases stored.
 * <p>
 * May import: {@code io.synod.messaging.codec}.
 */
@Internal
package io.synod.kafka.oldformats;

import io.synod.annotation.Internal;
