// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.util.Objects;

import io.synod.LogOptions;

/**
 * A bean of this type declares a topic, which the application creates at startup unless it exists. Startup fails
 * if it exists with other options; see {@link io.synod.topics.Topics#create(String, int, LogOptions)}.
 *
 * @param name       the topic's name.
 * @param partitions from 1 to 1,024.
 * @param options    the replicas and the retention of each partition.
 */
public record NewTopic(String name, int partitions, LogOptions options)
{
    /** Rejects null. */
    public NewTopic
    {
        Objects.requireNonNull(name, "name must not be null");
        Objects.requireNonNull(options, "options must not be null");
    }

    /** Declares a topic with three replicas and unlimited retention. */
    public NewTopic(final String name, final int partitions)
    {
        this(name, partitions, LogOptions.defaults());
    }
}
