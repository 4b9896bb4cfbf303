// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.SynodException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Each class that {@link LibraryClasses} finds behaves the same after a restart and after a call, or is refused. The
 * outcomes are listed in {@code target/library-classes.txt}.
 */
@Tag("slow")
public class LibraryClassesTest
{
    /** fastutil and Eclipse Collections generate each class for all primitive types. These are not for long. */
    private static final Pattern REPEATED = Pattern.compile(
        "(it[.]unimi|org[.]eclipse).*(Boolean|Byte|Short|Char|Int(?!erval)|Float|Double|Reference).*");
    private static final Pattern NAMES_FIELD =
        Pattern.compile("^(Holder|State\\d+)[.]value |^\\w+[.]\\w+ cannot be restored: | the static field \\w+[.]");
    private static final String KEPT = "kept";
    private static final String REFUSED = "refused: ";

    /** The state of each generated service. */
    public static class Holder<T> implements StateTest.Anything
    {
        T value;
    }

    /** The parent of each generated interface. */
    public interface Echo<T>
    {
        @Command
        default T echo(final T value)
        {
            return value;
        }
    }

    private interface Trial
    {
        String outcome() throws Exception;
    }

    @TempDir
    private Path directory;
    private final List<String> lines = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void classesAreKeptOrRefused() throws Exception
    {
        final String selected = System.getProperty("synod.services.libraryClasses");
        check(name -> selected == null ? !REPEATED.matcher(name).matches() : name.matches(selected));
        assertTrue(selected != null || counts.values().stream().allMatch(count -> count > 100), counts.toString());
    }

    @Test
    @Tag("release")
    @Timeout(1800)
    void soAreThoseForTheOtherPrimitiveTypes() throws Exception
    {
        check(REPEATED.asMatchPredicate());
        counts.forEach((outcome, count) -> assertTrue(outcome.endsWith("refused") || count > 1000, counts::toString));
        assertEquals(6, counts.size(), counts::toString);
    }

    private void check(final Predicate<String> isSelected) throws Exception
    {
        final List<Class<?>> found = LibraryClasses.find(isSelected);
        final List<List<Specimen>> classes = found.stream().map(Specimen::of).filter(each -> !each.isEmpty()).toList();
        final Logger warnings = Logger.getLogger("io.synod.services");
        warnings.setLevel(Level.OFF);
        try (URLClassLoader loader = Sources.compile(directory, List.of(sourceFor(classes))))
        {
            for (int i = 0; i < classes.size(); i++)
            {
                final Class<?> state = loader.loadClass("State" + i);
                final Class<?> server = loader.loadClass("Server" + i);
                // Startup checks the initializers of a class only until it has accepted that class once.
                classes.get(i).forEach(each -> run(each, "in an initializer", () -> restart(each, state, true)));
                classes.get(i).forEach(each -> run(each, "in a method", () -> restart(each, state, false)));
                classes.get(i).forEach(each -> run(each, "in a call", () -> call(each, server)));
            }
        }
        finally
        {
            warnings.setLevel(null);
            Files.write(Path.of("target", "library-classes.txt"), lines);
        }
        System.out.println(found.size() + " classes found, " + classes.size() + " created: " + counts);
        assertEquals("", String.join("\n", faults));
    }

    private static String sourceFor(final List<List<Specimen>> classes)
    {
        return IntStream.range(0, classes.size()).mapToObj(i -> """
            @SuppressWarnings({"deprecation", "removal"}) class State# extends TEST.Holder<TYPE> {}
            @SuppressWarnings({"deprecation", "removal"}) interface Echo# extends TEST.Echo<TYPE> {}
            class Server# implements Echo# {}
            """.replace("#", Integer.toString(i)).replace("TEST", LibraryClassesTest.class.getName())
            .replace("TYPE", classes.get(i).get(0).declaration())).collect(Collectors.joining());
    }

    private void run(final Specimen specimen, final String place, final Trial trial)
    {
        String outcome;
        try
        {
            outcome = trial.outcome();
        }
        catch (final Exception | LinkageError | StackOverflowError ex)
        {
            outcome = "fails with " + ex + " at " + Arrays.stream(ex.getStackTrace()).limit(4).toList();
        }
        lines.add(specimen + " " + place + ": " + outcome.replace('\n', ' '));
        if (outcome.equals(KEPT) || outcome.startsWith(REFUSED))
        {
            counts.merge(place + (outcome.equals(KEPT) ? " kept" : " refused"), 1, Integer::sum);
        }
        else
        {
            faults.add(lines.get(lines.size() - 1));
        }
    }

    @SuppressWarnings("unchecked")
    private static String restart(final Specimen specimen, final Class<?> state, final boolean isInitialized)
        throws IOException
    {
        final Supplier<Holder<Object>> factory = () ->
        {
            final Holder<Object> holder =
                (Holder<Object>)ApiBinding.factoryOf(StateTest.Anything.class, state).apply(null);
            holder.value = isInitialized ? specimen.create() : null;
            return holder;
        };
        final Host<Holder<Object>> live;
        final byte[] snapshot;
        try
        {
            live = Host.active(Service.of(StateTest.Anything.class, factory));
            final Holder<Object> holder = live.service.state();
            holder.value = filled(specimen, isInitialized ? holder.value : specimen.create());
            specimen.warmUp(holder.value);
            snapshot = live.snapshot();
        }
        catch (final IllegalArgumentException | IOException ex)
        {
            return (NAMES_FIELD.matcher(ex.getMessage()).find() ? REFUSED : "no field is named in ") + ex.getMessage();
        }
        final Host<Holder<Object>> restored = live.restoredAs(Service.of(StateTest.Anything.class, factory));
        return !Arrays.equals(snapshot, restored.snapshot()) ? "a restored member writes another snapshot" :
            compare(specimen, live.service.state().value, restored.service.state().value);
    }

    @SuppressWarnings("unchecked")
    private static String call(final Specimen specimen, final Class<?> server)
    {
        final Class<Echo<Object>> type = (Class<Echo<Object>>)server.getInterfaces()[0];
        final Object sent = filled(specimen, specimen.create());
        final Object received;
        try
        {
            final Supplier<Echo<Object>> factory = () -> type.cast(ApiBinding.factoryOf(type, server).apply(null));
            received = Host.active(Service.of(type, factory)).client(type).echo(sent);
        }
        catch (final IllegalArgumentException | SynodException ex)
        {
            return (ex.getMessage().contains("echo") ? REFUSED : "no method is named in ") + ex.getMessage();
        }
        // An interface of the JDK promises its contents, and not their class.
        return specimen.type().isInterface() && specimen.type().getClassLoader() == null ?
            sent.equals(received) ? KEPT : sent + " becomes " + received : compare(specimen, sent, received);
    }

    private static Object filled(final Specimen specimen, final Object instance)
    {
        specimen.fill(instance, 5, 17, 1, 12, 3, 17, 0);
        return instance;
    }

    /** What differs between two instances with the same history, such as an identity hash code, does not count. */
    private static String compare(final Specimen specimen, final Object original, final Object copy)
    {
        final Map<String, String> expected = specimen.observe(original);
        final Map<String, String> actual = specimen.observe(copy);
        final Map<String, String> control =
            expected.equals(actual) ? expected : specimen.observe(filled(specimen, specimen.create()));
        return expected.keySet().stream()
            .filter(key -> !expected.get(key).equals(actual.get(key)) && expected.get(key).equals(control.get(key)))
            .findFirst().map(key -> key + " changes from " + expected.get(key) + " to " + actual.get(key)).orElse(KEPT);
    }
}
