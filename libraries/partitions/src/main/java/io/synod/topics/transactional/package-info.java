// SPDX-License-Identifier: Apache-2.0
/**
 * What Kafka's transactions store.
 *
 * <p>May import {@code io.synod.topics.format}, {@code io.synod.messaging.codec} and {@code io.synod}.
 */
@Internal
package io.synod.topics.transactional;

import io.synod.annotation.Internal;
