// SPDX-License-Identifier: Apache-2.0
/**
 * Topics and consumer groups. A topic is a set of named logs, its partitions. The key of a record selects the
 * partition, so records with the same key keep their order. The consumers of a group share the partitions, and the
 * cluster stores the group's progress.
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link ConsumerOptions}, {@link PartitionException}, {@link Producer}, {@link ProducerRecord}, {@link RecordId},
 * {@link Topic}, {@link TopicConsumer}, {@link TopicListener}, {@link TopicRecord}, {@link Topics}</dd>
 * <dt>Advanced</dt>
 * <dd>{@link Assignment}, {@link AssignmentListener}, {@link ConsumerGroup}, {@link EncodedRecord},
 * {@link GroupStatus}, {@link Header}, {@link NumberedProducer}, {@link PartitionStatus}, {@link TopicGap},
 * {@link TopicInfo}</dd>
 * </dl>
 * May import {@code io.synod.topics.format}, {@code io.synod.topics.lag}, {@code io.synod.topics.compaction},
 * {@code io.synod.topics.oldformats}, {@code io.synod.topics.reading}, {@code io.synod.topics.transactional},
 * {@code io.synod.store}, {@code io.synod.recipes}, {@code io.synod.messaging} and the API of {@code node}. It shares
 * the internal {@code Attempts} and {@code ErrorReports} with log listeners, so that an error policy means the same for
 * topics and logs. It shares the check of positions with subscriptions, so that offsets and log positions are validated
 * by the same rule.
 */
package io.synod.topics;
