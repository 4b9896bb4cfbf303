// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.synod.LogInfo;
import io.synod.LogOptions;

/** Compares what a command line has asked for with the log that exists. */
public final class LogDifferences
{
    private LogDifferences()
    {
    }

    /**
     * Lists the differences. {@code replicas} is null unless it was given, so that an explicit default is compared too.
     */
    public static List<String> of(final LogOptions wanted, final Integer replicas, final LogOptions actual)
    {
        final List<String> unmet = new ArrayList<>(wanted.unmetBy(actual));
        if (replicas != null && replicas == LogOptions.DEFAULT_REPLICAS && actual.replicas() != replicas)
        {
            unmet.add("replicas is " + actual.replicas() + ", not " + replicas);
        }
        return unmet;
    }

    /** Empty unless the command line has asked for more replicas than the log could get. */
    public static Optional<String> ofReplicas(final Integer replicas, final LogInfo log)
    {
        return replicas != null && replicas == log.options().replicas() && log.replicas().size() < replicas ?
            Optional.of("only " + log.replicas().size() + " of " + replicas + " replicas exist, because each needs " +
            "its own running member. The others are added when members are available") : Optional.empty();
    }
}
