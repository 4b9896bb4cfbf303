// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.ForwardingLog;
import io.synod.OrderedLog;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * No production implementation of {@link OrderedLog} inherits a default by accident. The methods that matter are those
 * of {@link ForwardingLog}: their defaults throw, do nothing, or return a constant.
 */
@Tag("once")
final class LogImplementationsTest
{
    private static final Pattern IMPLEMENTATION = Pattern.compile("(?<!abstract )\\b(class|record) [^{;]*" +
        "\\b(implements|extends) [^{;<]*\\b(Ordered|Future|Main|Program|Forwarding)Log\\b");

    /** What neither simulator supports, or supports through the defaults. */
    private static final String SIMULATED = "appendAll appendAllAsync closeFirst newQuerier openProducer " +
        "query(byte[],Consistency,BiFunction) submit(byte[],BiFunction) submitWithoutAnswer " +
        "subscribe(Start,CommandHandler) subscribe(String,Start,CommandHandler) ";

    /** The defaults that each class inherits on purpose. */
    private static final Map<String, String> INHERITED = Map.of(
        "io.synod.machines.MachineLog", "",
        "io.synod.GapsView", "",
        "io.synod.simulation.SimulatedView", "",
        "io.synod.node.FilteredLog", "",
        "io.synod.node.NamedLog", "",
        "io.synod.node.LoopLog", "logId logName",
        "io.synod.node.SynodNode", "logId logName",
        "io.synod.node.SynodClient", "awaitLeader logId logName",
        "io.synod.simulation.VirtualConnection",
            SIMULATED + "awaitLeader newSubmitter subscribe(String,long,CommandHandler)",
        "io.synod.simulator.application.SimLog", SIMULATED + "endSequence filter isOwn logId logName publish");

    private static String nameOf(final Method method)
    {
        final boolean isOverloaded = Stream.of(ForwardingLog.class.getDeclaredMethods())
            .filter(other -> other.getName().equals(method.getName())).count() > 1;
        return !isOverloaded ? method.getName() : Stream.of(method.getParameterTypes()).map(Class::getSimpleName)
            .collect(Collectors.joining(",", method.getName() + "(", ")"));
    }

    private static Class<?> load(final String name) throws ClassNotFoundException
    {
        return Class.forName(name, false, OrderedLog.class.getClassLoader());
    }

    @Test
    void eachImplementationInheritsOnlyTheListedDefaults() throws ReflectiveOperationException
    {
        for (final Map.Entry<String, String> expected : INHERITED.entrySet())
        {
            final Set<String> inherited = new TreeSet<>();
            for (final Method method : ForwardingLog.class.getDeclaredMethods())
            {
                if (Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers()) &&
                    load(expected.getKey()).getMethod(method.getName(), method.getParameterTypes()).isDefault())
                {
                    inherited.add(nameOf(method));
                }
            }
            assertEquals(Stream.of(expected.getValue().split(" ", -1)).sorted().collect(Collectors.joining(" ")),
                String.join(" ", inherited), expected.getKey() + ": override the method, or list it in this test");
        }
    }

    @Test
    void everyImplementationIsListed()
    {
        final Set<String> found = new TreeSet<>();
        for (final SourceFile file : SourceTree.read(SourceTree.root()))
        {
            if (file.isMain() && IMPLEMENTATION.matcher(file.code()).find())
            {
                found.add(file.packageName() + "." + file.fileName().replace(".java", ""));
            }
        }
        assertEquals(
            new TreeSet<>(INHERITED.keySet()), found, "list each implementation; a wrapper extends ForwardingLog");
    }
}
