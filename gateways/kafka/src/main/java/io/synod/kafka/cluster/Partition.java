// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import io.synod.LogInfo;
import io.synod.OrderedLog;

/**
 * A partition that is open for reading and writing.
 *
 * @param topic the topic's name in Synod.
 */
public record Partition(String topic, LogInfo info, OrderedLog log)
{
}
