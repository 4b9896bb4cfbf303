// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.admin;

/**
 * The gateway's options for topics.
 *
 * @param partitions       for a topic that is created without a number.
 * @param createsTopics    whether a Metadata request creates a missing topic.
 * @param acceptsCompacted whether a topic may ask for compaction, and then keeps all its records.
 * @param maxRecordBytes   the size of the largest record.
 */
public record TopicPolicy(int partitions, boolean createsTopics, boolean acceptsCompacted, int maxRecordBytes)
{
}
