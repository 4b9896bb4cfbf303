// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import io.synod.topics.format.TopicLogs;

/** A record that is ready to be appended, from {@link Producer#encode}. */
public final class EncodedRecord
{
    private final String topic;
    private final int partition;
    private final byte[] command;

    EncodedRecord(final String topic, final int partition, final byte[] command)
    {
        this.topic = topic;
        this.partition = partition;
        this.command = command;
    }

    /** Returns the partition that the record belongs to. */
    public int partition()
    {
        return partition;
    }

    /** Returns the name of the partition's log. */
    public String log()
    {
        return new TopicLogs(topic).partition(partition);
    }

    /** Returns the command to append to {@link #log}. Do not change it. */
    public byte[] command()
    {
        return command;
    }
}
