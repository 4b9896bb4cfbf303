// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.admin;

/**
 * The gateway's options for topics.
 *
 * @param partitions the default number of partitions for a new topic.
 * @param createsTopics whether a Metadata request creates a missing topic.
 * @param maxRecordBytes the default of {@code max.message.bytes}.
 */
public record TopicPolicy(int partitions, boolean createsTopics, int maxRecordBytes)
{
}
