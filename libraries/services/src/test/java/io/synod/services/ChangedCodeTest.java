// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.ValueWrapper;

import io.synod.services.runtime.JarLoader;
import io.synod.services.state.CodeHash;
import io.synod.support.ServiceHistory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Builds that have the same version, static fields, and the jars of earlier builds. */
@Tag("slow")
class ChangedCodeTest
{
    private static final String SOURCE = """
        package fees;
        public interface Fees {
            @io.synod.services.Command long charge(int amount);
            @io.synod.services.Command long apply(Rule rule);
            sealed interface Rule { long fee(); }
            record Flat() implements Rule { public long fee() { return 55; } }
            class Tariff {
                static final java.util.concurrent.atomic.AtomicLong IDS = new java.util.concurrent.atomic.AtomicLong();
                static final java.util.Map<Integer, Integer> SEEN = new java.util.concurrent.ConcurrentHashMap<>();
                static volatile int last;
                static transient int metric;
                static int of(int amount) { switch (amount) { case 1: case 2: case 3: return 1; default: return 9; } }
            }
            class State implements Fees {
                static int calls;
                long total;
                String last = "";
                public long charge(int amount) {
                    int fee = Tariff.of(amount);
                    last = "fee " + fee;
                    Tariff.metric++;
                    switch (amount) {
                        case 7 -> calls++;
                        case 8 -> Tariff.IDS.incrementAndGet();
                        case 9 -> Tariff.SEEN.put(amount, fee);
                        case 10 -> Tariff.last = fee;
                        case 7000 -> fee += 300;
                    }
                    return total += fee + 100_000L;
                }
                public long apply(Rule rule) { return rule.fee(); }
            }
        }
        """;
    /** The static field that each amount changes. */
    private static final Map<Integer, String> FIELDS =
        Map.of(7, "State.calls", 8, "Tariff.IDS", 9, "Tariff.SEEN", 10, "Tariff.last");

    @TempDir
    private Path directory;

    private Service<?> build(final String source) throws IOException
    {
        final Path classes = Files.createTempDirectory(directory, "build");
        Sources.compile(classes, List.of(source)).close();
        return load(classes);
    }

    private static Service<?> load(final Path jar)
    {
        return Service.fromJar(jar, "fees.Fees", "fees.Fees$State");
    }

    private static boolean isChanged(final Host<?> host)
    {
        final ServiceHistory history = host.service.serviceState().history();
        return history.differsFrom(history.activatedCode());
    }

    @Test
    void aChangedInstructionOrConstantIsFoundAfterARestoreAndAReplay() throws IOException
    {
        final Service<?> first = build(SOURCE);
        final Host<?> host = new Host<>(first).activateWithRemarks(first);
        assertFalse(isChanged(host));
        for (final List<String> change : List.of(List.of("return 9", "return 8"), List.of("total +=", "total -="),
            List.of("100_000L", "100_001L"), List.of("\"fee ", "\"Fee "), List.of("case 7000", "case 7001"),
            List.of("return 55", "return 56")))
        {
            final Service<?> changed = build(SOURCE.replace(change.get(0), change.get(1)));
            assertTrue(isChanged(host.restoredAs(changed)), change::toString);
        }
        assertTrue(isChanged(new Host<>(build(SOURCE.replace("return 9", "return 8"))).activateWithRemarks(first)));
    }

    @Test
    void commentsNamesAndDeletedOldCodeAreNoChange() throws IOException
    {
        final Service<?> first = build(SOURCE).withVersion(2);
        final Host<?> host = new Host<>(first).activateWithRemarks(first);
        final String changed = SOURCE.replace("return 9", "return 8");
        assertFalse(isChanged(
            host.restoredAs(build("// A comment.\n\n" + SOURCE.replace("amount", "cents")).withVersion(2))));
        final Host<?> cleaned = host.restoredAs(build(changed).withVersion(2).withOldestVersion(2));
        assertFalse(isChanged(cleaned));
        assertTrue(isChanged(cleaned.restoredAs(build(SOURCE).withVersion(2).withOldestVersion(2))));
    }

    /** A service's hash includes these if it shares Synod's package prefix. The values are those of release 1.1.0. */
    @Test
    void theTypesThatAServiceImplementsOrReceivesKeepTheirHashes()
    {
        Map.of(ManualState.class, "000000017dd357ca", ServiceContext.class, "00000000454af416",
            ServiceCallbacks.class, "0000000465461871")
            .forEach((type, hash) -> assertEquals(hash, CodeHash.of(type), type::toString));
    }

    @Test
    void optingOutOfTheTrialRestoreIsNoChange() throws IOException
    {
        final Service<?> first = build(SOURCE);
        assertFalse(isChanged(new Host<>(build(SOURCE.replace("long total;",
            "long total; public boolean needsTrialRestore() { return false; }"))).activateWithRemarks(first)));
    }

    @Test
    void aSnapshotFailsOnceACommandHasChangedAStaticField() throws IOException
    {
        final Path classes = directory.resolve("default");
        Sources.compile(classes, List.of(SOURCE)).close();
        for (final Map.Entry<Integer, String> field : FIELDS.entrySet())
        {
            final Host<?> host = Host.active(load(classes));
            host.command("{'charge':[1]}");
            host.snapshot();
            host.command("{'charge':[" + field.getKey() + "]}");
            final String failure = assertThrows(UncheckedIOException.class, host::snapshot).getMessage();
            assertTrue(failure.contains("the static field " + field.getValue() + " changed"), failure);
        }
    }

    @Test
    void theStrictModeStopsAtTheCommandThatChangesAStaticField() throws IOException
    {
        final Path classes = directory.resolve("strict");
        Sources.compile(classes, List.of(SOURCE)).close();
        FIELDS.forEach((amount, field) ->
        {
            final Host<?> host = Host.active(load(classes).withStrictStaticFields());
            assertEquals("'result':100001", host.command("{'charge':[1]}"));
            final String failure = assertThrows(
                IllegalStateException.class, () -> host.command("{'charge':[" + amount + "]}")).getMessage();
            assertTrue(failure.contains("the static field " + field + " changed"), failure);
        });
    }

    @Test
    void theFileOfAnEarlierClassComesFromItsJarAlthoughTheClassPathHasThatName() throws IOException
    {
        Sources.compile(directory, List.of("package org.opentest4j; public class ValueWrapper {}")).close();
        final URL file = JarLoader.load(directory, ValueWrapper.class.getName()).getResource("ValueWrapper.class");
        assertTrue(file.toString().contains(directory.getFileName().toString()), file::toString);
    }

    @Test
    void anEarlierBuildLoadsFromAnExecutableJarOfSpringBoot() throws IOException
    {
        Sources.compile(directory.resolve("BOOT-INF/classes"), List.of(SOURCE)).close();
        final Path jar = directory.resolve("fees 1.jar");
        assertEquals(0, ToolProvider.findFirst("jar").orElseThrow()
            .run(System.out, System.err, "cf", jar.toString(), "-C", directory.toString(), "BOOT-INF"));
        assertEquals("'result':100009", Host.active(load(jar)).command("{'charge':[5]}"));
    }
}
