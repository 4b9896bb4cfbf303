// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

/**
 * Identifies a record within its topic.
 *
 * @param partition the partition, from 0.
 * @param sequence  the record's position in the partition, from 1.
 */
public record RecordId(int partition, long sequence)
{
}
