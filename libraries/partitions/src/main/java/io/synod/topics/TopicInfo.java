// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import io.synod.LogOptions;

/**
 * A topic as {@link Topics#list} describes it.
 *
 * @param name       the topic's name.
 * @param id         identifies the topic in its cluster. A topic that is dropped and created again gets a higher id.
 * @param partitions the number of partitions, which can only grow.
 * @param options    the replicas and the retention of each partition.
 */
public record TopicInfo(String name, int id, int partitions, LogOptions options)
{
}
