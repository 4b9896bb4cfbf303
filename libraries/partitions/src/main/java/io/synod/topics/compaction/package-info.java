// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps the latest record of each key of a partition in files, so that its log can be truncated.
 *
 * <p>May import {@code io.synod.topics.format}, {@code io.synod.messaging.codec} and {@code io.synod}.
 */
@Internal
package io.synod.topics.compaction;

import io.synod.annotation.Internal;
