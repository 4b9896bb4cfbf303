// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.simulator.workload.VersionedHash;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Rolling upgrades in a {@link Simulation}: compatible code passes, and each kind of incompatibility is named. */
@Tag("slow")
final class UpgradeTest
{
    private static final byte OLD_COMMAND = 1;
    private static final byte NEW_COMMAND = 2;

    private static Simulation<VersionedHash> ofVersion(final int version)
    {
        return Simulation.of(() -> new VersionedHash(version)).commands(40)
            .clients(2, random -> new byte[] {OLD_COMMAND}).questions(1, random -> new byte[1]);
    }

    private static void assertFails(final String expected, final Supplier<VersionedHash> newCode)
    {
        final String failure = ofVersion(1).upgradeTo(newCode).findFailure(1).orElse("nothing");
        assertTrue(failure.startsWith(expected), failure);
    }

    @Test
    void compatibleCodeIsRolledOutAndOnlyThenGetsTheNewCommands()
    {
        final List<String> trace = new ArrayList<>();
        final Set<String> seen = new TreeSet<>();
        ofVersion(1).trace(trace::add).upgradeTo(() -> new VersionedHash(3)
        {
            @Override
            public byte[] schema()
            {
                return new byte[3000];
            }

            @Override
            public void onCommand(final Command command, final Reply reply)
            {
                seen.add("command " + command.buffer().getByte(command.offset()) + " at " + active());
                super.onCommand(command, reply);
            }
        }).clients(1, random -> new byte[] {NEW_COMMAND}).run(Seeds.first(Integer.getInteger("synod.seeds", 3)));

        assertEquals(Set.of("command 1 at 1", "command 1 at 3", "command 2 at 3"), seen);
        assertTrue(trace.stream().anyMatch(line -> line.contains("applies the activation of version 3")));
        assertTrue(trace.stream().anyMatch(line -> line.endsWith("starts with the new code")));
    }

    @Test
    void codeWithoutAVersionCanBeUpgradedOnOneMemberAndAcrossRestores()
    {
        ofVersion(0).members(1).upgradeTo(() -> new VersionedHash(1)).run(Seeds.first(2));
        Simulation.of(() -> new VersionedHash(0)).restores()
            .programs(2, () -> host -> host.log().submit(new byte[1]).exceptionally(lost -> null))
            .upgradeTo(() -> new VersionedHash(1)).run(Seeds.first(Integer.getInteger("synod.seeds", 2)));
    }

    @Test
    void withoutAnUpgradeTheFirstCommandSeesTheVersion()
    {
        ofVersion(2).always("the version is active", machine -> machine.active() == 2).run(Seeds.first(3));
    }

    @Test
    void theFirstCommandOfANamedLogSeesTheVersion()
    {
        final MachineKind kind = new MachineKind()
        {
            @Override
            public String name()
            {
                return "hash";
            }

            @Override
            public ReplicatedStateMachine create(final MachineContext context)
            {
                return new VersionedHash(2)
                {
                    @Override
                    public byte[] schema()
                    {
                        return new byte[3000];
                    }

                    @Override
                    public void onCommand(final Command command, final Reply reply)
                    {
                        assertEquals(2, active());
                        super.onCommand(command, reply);
                    }
                };
            }
        };
        final Supplier<LogsSimulation> simulation = () -> Simulation.ofLogs(kind)
            .log("a", LogOptions.defaults().withMachine("hash")).programs(1, host ->
                host.logs().logAsync("a").thenCompose(log -> CompletableFuture.allOf(IntStream.range(0, 120)
                    .mapToObj(i -> submit(log))
                    .toArray(CompletableFuture<?>[]::new))));

        simulation.get().run(Seeds.first(1));
        simulation.get().withoutConsensus().run(Seeds.first(5));
    }

    private static CompletableFuture<?> submit(final OrderedLog log)
    {
        return assertDoesNotThrow(() -> log.submit(new byte[1])).exceptionally(lost -> null);
    }

    @Test
    void aChangeBeforeTheActivationIsReportedWithItsSeed()
    {
        final AssertionError error = assertThrows(AssertionError.class, () ->
            ofVersion(1).commands(6).withoutFaults().upgradeTo(() -> new VersionedHash(2)
            {
                @Override
                public void onCommand(final Command command, final Reply reply)
                {
                    super.onCommand(command, reply);
                    onTimer(1, 0);
                }
            }).run(Seeds.of(7)));

        assertTrue(error.getMessage().startsWith(Compatibility.DIFFERS), error::getMessage);
        assertTrue(error.getMessage().endsWith("Seeds.of(7))"), error::getMessage);
    }

    @Test
    void aQueryWithAnotherResultIsReported()
    {
        assertFails(Compatibility.DIFFERS + "; their results differ", () -> new VersionedHash(2)
        {
            @Override
            public void onQuery(final Query query, final Reply reply)
            {
                reply.reply(query.buffer(), query.offset(), query.length());
            }
        });
    }

    /** Appends a byte to its snapshots, whatever version is active. */
    private static final class Longer extends VersionedHash
    {
        private final boolean readsOldSnapshots;

        private Longer(final boolean readsOldSnapshots)
        {
            super(2);
            this.readsOldSnapshots = readsOldSnapshots;
        }

        @Override
        public Snapshot snapshot()
        {
            final Snapshot snapshot = super.snapshot();
            return out ->
            {
                snapshot.writeTo(out);
                out.write(1);
            };
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            super.restore(in);
            if (in.read() < 0 && !readsOldSnapshots)
            {
                throw new IOException("too short");
            }
        }
    }

    @Test
    void snapshotsThatTheOtherCodeCannotRestoreAreReported()
    {
        assertFails("the new code cannot continue from a snapshot of the old code", () -> new Longer(false));
        assertFails("the old code cannot continue from a snapshot of the new code", () -> new Longer(true));
    }

    @Test
    void codeThatRefusesTheOldVersionIsReported()
    {
        assertFails("the state machine cannot activate version 1: java.lang.IllegalStateException: a field is gone",
            () -> new VersionedHash(2)
            {
                @Override
                public void onActivation(final int version, final byte[] schema, final long timeNs)
                {
                    throw new IllegalStateException("a field is gone");
                }
            });
    }

    @Test
    void eachCodeHasItsOwnInvariants()
    {
        final Supplier<VersionedHash> next = () -> new VersionedHash(2);
        final Predicate<VersionedHash> isOld = machine -> machine.active() < 2;

        assertTrue(ofVersion(1).always("x", isOld).upgradeTo(next).findFailure(1).isEmpty());
        assertTrue(ofVersion(1).always("x", isOld.negate()).upgradeTo(next).findFailure(1).isPresent());
        assertTrue(ofVersion(1).upgradeTo(next).always("x", isOld).findFailure(1).orElseThrow().contains("violated"));
    }
}
