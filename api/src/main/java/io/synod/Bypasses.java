// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the methods through which data would bypass a {@link ForwardingLog}: those that it inherits, although it
 * overrides another method that carries the same kind of data.
 */
final class Bypasses extends ClassValue<Set<String>>
{
    /** The methods that carry commands to the log, queries, and commands to readers. */
    private static final List<Set<String>> KINDS = List.of(
        Set.of("append", "appendAsync", "appendAll", "appendAllAsync", "publish", "publishAsync", "submit",
            "submitAsync", "submitWithoutAnswer", "newAppender", "newSubmitter", "openProducer"),
        Set.of("query", "queryAsync", "newQuerier"),
        Set.of("subscribe"));
    /** Its view carries all kinds. */
    private static final String FILTER = "filter";

    /** Returns the signatures, such as {@code append(byte[])}. */
    @Override
    protected Set<String> computeValue(final Class<?> wrapper)
    {
        final Set<String> guarded = new HashSet<>();
        for (final Method method : wrapper.getMethods())
        {
            if (!method.getDeclaringClass().isAssignableFrom(ForwardingLog.class))
            {
                KINDS.stream().filter(kind -> kind.contains(method.getName())).forEach(guarded::addAll);
            }
        }
        if (!guarded.isEmpty())
        {
            guarded.add(FILTER);
        }
        return Stream.of(wrapper.getMethods())
            .filter(method -> method.getDeclaringClass() == ForwardingLog.class && guarded.contains(method.getName()))
            .map(Bypasses::signatureOf).collect(Collectors.toUnmodifiableSet());
    }

    private static String signatureOf(final Method method)
    {
        return Stream.of(method.getParameterTypes()).map(Class::getSimpleName)
            .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }
}
