// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The options of members in tests of behavior. With them a leader outlasts the stalls of a busy machine, so the only
 * elections are those that a test causes. A leader that stops cleanly still hands over at once, but a killed one is
 * replaced only after three seconds. Tests of timing use the default options instead, and have the tag {@code alone}.
 */
public final class Steady
{
    private static final List<Map.Entry<String, String>> OPTIONS = List.of(
        Map.entry("timing.leaderTimeout", "3s"),
        Map.entry("timing.diskStallLimit", "30s"),
        // The last member of a cluster waits this long when it stops. A test of handovers may need more.
        Map.entry("timing.handOverTimeout", "1s"));

    private Steady()
    {
    }

    /**
     * Sets the options on any builder, as in {@code Steady.of(LocalCluster.builder(3)::option).start()}.
     *
     * @return the builder.
     */
    public static <B> B of(final BiFunction<String, String, B> option)
    {
        B builder = null;
        for (final Map.Entry<String, String> entry : OPTIONS)
        {
            builder = option.apply(entry.getKey(), entry.getValue());
        }
        return builder;
    }

    /** Returns the arguments of a command that starts a member, such as {@code synod node}, with the options added. */
    public static String[] arguments(final String... command)
    {
        final Stream<String> options = OPTIONS.stream().flatMap(entry -> Stream.of("--set", entry.toString()));
        return Stream.concat(Stream.of(command), options).toArray(String[]::new);
    }
}
