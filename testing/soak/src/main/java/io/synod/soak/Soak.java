// SPDX-License-Identifier: Apache-2.0
package io.synod.soak;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.soak.cluster.Installation;
import io.synod.soak.cluster.Shell;
import io.synod.soak.procedures.Procedure;
import io.synod.soak.rig.Checker;
import io.synod.soak.rig.Conditions;
import io.synod.soak.rig.Rig;
import io.synod.testkit.JavaProcess;

/** Runs the soak test. docs/internals/soak.md lists its system properties and exit codes. */
public final class Soak
{
    /** No procedure starts if less than this time is left in the run. */
    private static final Duration RESERVE = Duration.ofSeconds(60);

    private final long startNs = System.nanoTime();
    private final Path checkout = Path.of(System.getProperty("synod.soak.checkout", ".")).toAbsolutePath();
    private final Optional<Part> part = findPart();
    private final long seed = Long.parseLong(property("seed", Long.toString(System.currentTimeMillis())));
    private final Random random = new Random(seed);
    private final Duration duration =
        Duration.ofMinutes(part.isPresent() ? 0 : Long.parseLong(property("minutes", "5")));
    private final Plan plan = part.map(each -> Plan.shuffled(seed, each.procedures()))
        .orElseGet(() -> new Plan(seed, property("first", "upgrade,drop-part,restore")));
    private final Conditions conditions = new Conditions(isSet("production", false), isSet("load", false),
        isSet("transactions", true), Duration.ofSeconds(Long.parseLong(property("patienceSeconds", "120"))));
    private final Verdict verdict =
        new Verdict(KnownFailure.readAll(checkout.resolve("testing/soak/known-failures.txt")));
    private final List<String> applied = new ArrayList<>();
    /** The cluster that is running, if any. Guarded by this object's monitor. */
    private Rig running;
    private volatile boolean isExiting;

    private Soak() throws IOException
    {
    }

    public static void main(final String[] args) throws IOException
    {
        System.exit(new Soak().run());
    }

    private Optional<Part> findPart() throws IOException
    {
        final String name = System.getProperty("synod.soak.part");
        return name == null ? Optional.empty() : Optional.of(
            Part.readAll(checkout.resolve("testing/soak/parts.txt")).stream().filter(each -> each.name().equals(name))
                .findFirst().orElseThrow(() -> new IllegalArgumentException("there is no part '" + name + "'")));
    }

    private String property(final String name, final String otherwise)
    {
        return part.map(Part::settings).orElse(Map.of())
            .getOrDefault(name, System.getProperty("synod.soak." + name, otherwise));
    }

    private boolean isSet(final String name, final boolean otherwise)
    {
        return Boolean.parseBoolean(property(name, Boolean.toString(otherwise)));
    }

    private boolean hasMore()
    {
        return !isExiting && (plan.hasRequired() || System.nanoTime() - startNs < duration.minus(RESERVE).toNanos());
    }

    private int run() throws IOException
    {
        final Path runs = Path.of(property("directory", checkout.resolve("testing/soak/target").toString()));
        final Path directory = Files.createTempDirectory(Files.createDirectories(runs).toAbsolutePath(), "run-");
        final Shell shell = new Shell(directory, startNs);
        shell.print("seed " + seed + ", logs in " + directory);
        Runtime.getRuntime().addShutdownHook(new Thread(() ->
        {
            isExiting = true;
            shutDown(true);
            // This stops Maven if it is building the release.
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
            JavaProcess.isDone("rm", "-rf", directory.resolve("bin").toString());
        }));
        final String built = property("release", "");
        final Installation release = Installation.of(
            built.isEmpty() ? Installation.buildRelease(checkout, shell) : Path.of(built),
            directory.resolve("bin/release"));
        final Installation tested =
            isSet("testRelease", false) ? release : Installation.of(checkout, directory.resolve("bin/tested"));
        int clusters = 0;
        boolean isStarted;
        do
        {
            final Path home = Files.createDirectory(directory.resolve("cluster-" + ++clusters));
            isStarted = soak(new Rig(new Shell(home, startNs), plan.hasUpgrade() ? release : tested, tested, release,
                random, conditions));
        }
        while (isStarted && hasMore());
        verdict.lines().forEach(System.out::println);
        shell.print((verdict.exitCode() == Verdict.PASSED ? "PASSED" : "logs are in " + directory) + ": seed " + seed +
            ", procedures " + String.join(",", applied));
        if (verdict.exitCode() == Verdict.PASSED)
        {
            JavaProcess.isDone("rm", "-rf", directory.toString());
        }
        return verdict.exitCode();
    }

    /** Applies procedures to a new cluster, until one leaves it unusable. Returns false if it does not even start. */
    private boolean soak(final Rig rig)
    {
        synchronized (this)
        {
            running = rig;
        }
        final Checker checker = new Checker(rig);
        final boolean isStarted = attempt(rig, checker, "setup", Rig::start);
        boolean isUsable = isStarted;
        while (isUsable && hasMore())
        {
            final Procedure procedure = plan.next();
            final Optional<String> need = procedure.unmetNeed(rig).map(what -> "it needs " + what);
            if (need.isEmpty())
            {
                applied.add(procedure.name());
                if (procedure.isFault())
                {
                    rig.ledger().announceFault(System.nanoTime());
                }
                isUsable = attempt(rig, checker, procedure.name(), procedure);
            }
            else if (part.isPresent())
            {
                verdict.add(procedure.name(), need.get());
            }
            else
            {
                rig.shell().print(procedure.name() + " SKIPPED: " + need.get());
            }
        }
        shutDown(verdict.exitCode() != Verdict.PASSED);
        return isStarted;
    }

    /** Applies a procedure, and checks the result. Returns whether the cluster is usable, even after violations. */
    private boolean attempt(final Rig rig, final Checker checker, final String name, final Procedure procedure)
    {
        final long beganNs = System.nanoTime();
        final List<String> failures = new ArrayList<>();
        rig.shell().print(name);
        try
        {
            procedure.apply(rig);
            checker.check();
        }
        catch (final Exception | AssertionError ex)
        {
            rig.shell().note(Stream.of(ex.getStackTrace()).map(Object::toString).collect(Collectors.joining("\n")));
            failures.add(ex instanceof IllegalStateException ? ex.getMessage() : ex.toString());
        }
        final boolean isUsable = failures.isEmpty();
        failures.addAll(rig.ledger().takeViolations());
        for (final String failure : failures)
        {
            rig.shell().print("  failure: " + failure);
            verdict.add(name, failure);
        }
        rig.shell().print("  " + name + (failures.isEmpty() ? " passed in " : " failed in ") +
            TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs) + " s; " + rig.ledger().totals());
        return isUsable;
    }

    private synchronized void shutDown(final boolean isDataKept)
    {
        try
        {
            if (running != null)
            {
                running.shutDown(isDataKept);
                running = null;
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
