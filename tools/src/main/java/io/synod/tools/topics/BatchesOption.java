// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.topics;

import picocli.CommandLine.Option;

import io.synod.LogOptions;
import io.synod.topics.Topics;
import io.synod.topics.format.TopicLogs;

/** The option {@code --batches} of the commands that create and alter a topic. */
final class BatchesOption
{
    @Option(names = "--batches", paramLabel = "true|false", arity = "1", description = "Whether producers may store " +
        "batches of records, which can be compressed.")
    private Boolean isOn;

    boolean isEmpty()
    {
        return isOn == null;
    }

    LogOptions applyTo(final LogOptions options)
    {
        return isOn == null ? options : Topics.withBatches(options, isOn);
    }

    /** Whether a topic with these options has the value that was given, if any. */
    boolean isMetBy(final LogOptions options)
    {
        return isOn == null || isOn == TopicLogs.storesBatches(options);
    }
}
