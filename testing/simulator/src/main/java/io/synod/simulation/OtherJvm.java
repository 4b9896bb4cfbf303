// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.Versioned;
import io.synod.machine.MachineVersions;
import io.synod.protocol.VersionDescriptor;

/**
 * Finds a state machine that depends on the order of {@code Set.of} or {@code Map.of}. All members of a simulation
 * share one {@link JvmOrder}, so this class replays the logs of the first runs in another JVM.
 */
final class OtherJvm
{
    private static final System.Logger LOG = System.getLogger(Simulation.class.getName());
    private static final int MAX_LOGS = 5;
    static final int MAX_STEPS = 1000;
    private static final long TIMEOUT_SECONDS = 300;

    /** A serializable {@link Event}, and the queries that follow it. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Step(
        long sequence, long sessionId, long timerId, long timeNs, byte[] command, boolean isRestored, Version version,
        List<byte[]> queries)
        implements Serializable
    {
        static Step of(final Event event, final long sequence, final List<ByteBuffer> queries)
        {
            final Event.Activation activation = event.activation();
            return new Step(sequence, event.sessionId(), event.timerId(), event.timeNs(),
                event.isCommand() ? event.bytes().byteArray() : null, event.isRestored(), activation == null ? null :
                new Version(activation.key(), activation.version(), activation.schema().array()),
                queries.stream().map(ByteBuffer::array).toList());
        }

        private Event event()
        {
            if (command != null)
            {
                return new Event(
                    sequence, sessionId, 0, timeNs, new UnsafeBuffer(command), false, new CallBuffer(false), null);
            }
            if (version != null)
            {
                return Event.ofActivation(version.key, version.number, version.schema, timeNs);
            }
            return isRestored ? Event.ofRestored(timeNs) : Event.ofTimer(timerId, timeNs);
        }

        private String describe()
        {
            if (command != null)
            {
                return Texts.ofBytes(command);
            }
            return version != null ? "an activation" : isRestored ? "onRestored" : "a timer";
        }

        /** A service's digest has all that its members must agree on. A raw state machine may have no digest. */
        void replay(final MachineInstance<?> instance, final Task task, final long seed, final List<Check> checks)
        {
            final Outcome outcome = instance.apply(event(), null, false);
            checks.add(new Check("the outcome of " + describe() + " with seed " + seed,
                task.recipe.isService() ? outcome.digest() : outcome.hashCode()));
            for (final byte[] text : queries)
            {
                final Query query = new Query(sequence, timeNs, new UnsafeBuffer(text), 0, text.length);
                checks.add(new Check("the result of the query " + Texts.ofBytes(text) + " with seed " + seed,
                    Objects.hashCode(instance.ask(query).answer())));
            }
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Version(long key, int number, byte[] schema) implements Serializable
    {
    }

    private record Query(long sequence, long timeNs, DirectBuffer buffer, int offset, int length)
        implements ReplicatedStateMachine.Query
    {
    }

    /** A hash of something that members must agree on. */
    private record Check(String what, long hash) implements Serializable
    {
    }

    private record Task(MachineRecipe recipe, Map<Long, List<Step>> logs) implements Serializable
    {
        List<Check> replay(final Supplier<? extends ReplicatedStateMachine> machines)
        {
            final List<Check> checks = new ArrayList<>();
            logs.forEach((seed, steps) ->
            {
                final MachineInstance<?> instance = new MachineInstance<>(machines.get(), null);
                if (recipe.isService())
                {
                    final Versioned code = (Versioned)instance.machine;
                    instance.apply(Event.ofActivation(0, code.version(), code.schema(), 1), null, false);
                }
                checks.add(new Check("its initial state", Objects.hashCode(instance.snapshot())));
                steps.forEach(step -> step.replay(instance, this, seed, checks));
                checks.add(new Check("its state at the end of seed " + seed, Objects.hashCode(instance.snapshot())));
            });
            return checks;
        }
    }

    private final Supplier<? extends ReplicatedStateMachine> machines;
    private final Map<Long, List<Step>> logs = new TreeMap<>();
    /** An instance from a run that has passed. */
    private ReplicatedStateMachine sample;

    OtherJvm(final Supplier<? extends ReplicatedStateMachine> machines)
    {
        this.machines = machines;
    }

    /** Keeps the log of a run that has passed. A service's recipe has only its newest version, without a history. */
    synchronized void add(final long seed, final Reference<?> run)
    {
        if (logs.size() < MAX_LOGS)
        {
            sample = run.machine();
            final Map<Integer, List<ByteBuffer>> queries = run.queries();
            logs.put(seed, IntStream.range(0, Math.min(run.size(), MAX_STEPS))
                .filter(i -> !isService() || (run.event(i).activation() == null && !run.event(i).isRestored()))
                .mapToObj(i -> Step.of(run.event(i), run.sequenceAt(i + 1), queries.getOrDefault(i + 1, List.of())))
                .toList());
        }
    }

    /** Keeps the events that a replica has applied since the start of its log, in a run that has passed. */
    synchronized void add(final long seed, final ReplicatedStateMachine machine, final List<Event> events)
    {
        if (logs.size() < MAX_LOGS)
        {
            sample = machine;
            final Stream<Event> activations = isService() ? Stream.empty() :
                new MachineVersions(machine).versioned().stream().map(part -> Event.ofActivation(
                part.key(), part.supported(), VersionDescriptor.schema(part.activation(), 0), 1));
            logs.put(seed, Stream.concat(activations, events.stream())
                .map(event -> Step.of(event, event.sequence(), List.of())).toList());
        }
    }

    /** As {@link #check()}, for the state machines of a kind. The recipe is empty if another JVM cannot create it. */
    synchronized void checkKind(final Optional<MachineRecipe> recipe)
    {
        if (isService())
        {
            check();
        }
        else if (!logs.isEmpty())
        {
            recipe.ifPresentOrElse(this::check, () -> onUnchecked("another JVM cannot create its kind. Give the " +
                "kind's class only a constructor without arguments, or make it Serializable"));
        }
    }

    private boolean isService()
    {
        return sample instanceof Versioned code && code.serviceBuild() != null;
    }

    /** Whether the application simulates only its clients, with one of Synod's state machines, such as the store. */
    private boolean isBuiltIn()
    {
        final Class<?> type = sample.getClass();
        return !isService() && type.getName().startsWith("io.synod.") && !MachineRecipe.isComposite(type);
    }

    private String subject()
    {
        return isService() ? "the service" : "the state machine";
    }

    /** Throws {@link AssertionError} if the order alone makes a difference. Logs a warning if it cannot tell. */
    synchronized void check()
    {
        if (logs.isEmpty() || isBuiltIn())
        {
            return;
        }
        final Optional<MachineRecipe> recipe = isService() ?
            Optional.of(MachineRecipe.ofService(((Versioned)sample).serviceBuild().blueprint())) :
            MachineRecipe.ofRaw(machines, sample.getClass());
        recipe.ifPresentOrElse(this::check, () -> onUnchecked("another JVM cannot call its factory. Cast the factory " +
            "to (Supplier<" + sample.getClass().getSimpleName() + "> & Serializable)"));
    }

    private void check(final MachineRecipe recipe)
    {
        try
        {
            final Task task = new Task(recipe, logs);
            // If the factory does more than the constructor, the other JVM differs in any order, which is reported.
            final List<Check> expected = task.replay(recipe.isService() ? recipe.factory() : machines);
            final String difference = replayElsewhere(task, expected, JvmOrder.current().others());
            if (difference.isEmpty())
            {
                return;
            }
            if (replayElsewhere(task, expected, List.of(JvmOrder.current())).isEmpty())
            {
                throw new AssertionError(subject() + " is not deterministic: " + difference + " depends on the order " +
                    "of Set.of, Map.of or their copyOf, which is different in each JVM. Do not iterate over those, " +
                    "and copy them only into a TreeSet or TreeMap");
            }
            onUnchecked(difference + " differs in another JVM in any case. Look for static variables, hash tables, " +
                "and a factory that does more than the constructor");
        }
        catch (final IOException | ReflectiveOperationException | RuntimeException ex)
        {
            onUnchecked(ex.toString());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            onUnchecked(ex.toString());
        }
    }

    private void onUnchecked(final String why)
    {
        LOG.log(System.Logger.Level.WARNING,
            "the simulation cannot check whether " + subject() + " depends on the order of Set.of or Map.of: " + why);
    }

    /** Returns what differs first; empty if nothing does. */
    private static String replayElsewhere(final Task task, final List<Check> expected, final List<JvmOrder> orders)
        throws IOException, InterruptedException
    {
        final Path file = Files.createTempFile("synod-simulation", null);
        Process process = null;
        try
        {
            try (ObjectOutputStream out = new ObjectOutputStream(new BufferedOutputStream(Files.newOutputStream(file))))
            {
                for (final Object part : List.of(orders, task, expected))
                {
                    out.writeObject(part);
                }
            }
            final ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                JvmOrder.OPTION, "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", OtherJvm.class.getName(),
                file.toString()).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
            java.environment().put("CLASSPATH", classPathOf(task.recipe.type()));
            process = java.start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0)
            {
                throw new IOException("another JVM cannot run it with this class path");
            }
            return Files.readString(file);
        }
        finally
        {
            if (process != null)
            {
                process.destroyForcibly();
            }
            Files.delete(file);
        }
    }

    private static String classPathOf(final Class<?> type)
    {
        final Stream<String> ofLoaders = Stream.iterate(type.getClassLoader(), Objects::nonNull, ClassLoader::getParent)
            .flatMap(loader -> loader instanceof URLClassLoader urls ? Stream.of(urls.getURLs()) : Stream.empty())
            .map(url -> Path.of(URI.create(url.toString())).toString());
        return Stream.concat(ofLoaders, Stream.of("java.class.path", "jdk.module.path").map(System::getProperty))
            .filter(Objects::nonNull).collect(Collectors.joining(File.pathSeparator));
    }

    /** Runs in the other JVM. It replaces the task in the file by what differs first. */
    @SuppressWarnings("unchecked")
    public static void main(final String[] arguments) throws IOException, ReflectiveOperationException
    {
        final Path file = Path.of(arguments[0]);
        final ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
        final List<JvmOrder> orders = (List<JvmOrder>)in.readObject();
        // Reading the task may already run the application's static initializers.
        orders.get(0).impose();
        final Task task = (Task)in.readObject();
        final List<Check> expected = (List<Check>)in.readObject();
        String difference = "";
        for (int i = 0; i < orders.size() && difference.isEmpty(); i++)
        {
            orders.get(i).impose();
            final int index = Arrays.mismatch(expected.toArray(), task.replay(task.recipe.factory()).toArray());
            difference = index < 0 ? "" : expected.get(index).what;
        }
        Files.writeString(file, difference);
        System.exit(0);
    }
}
