// SPDX-License-Identifier: Apache-2.0
/**
 * Reads the records of a partition, for native consumers, Kafka's fetches and searches by time.
 *
 * <p>May import {@code io.synod.topics.compaction}, {@code io.synod.topics.format} and {@code io.synod}.
 */
@Internal
package io.synod.topics.reading;

import io.synod.annotation.Internal;
