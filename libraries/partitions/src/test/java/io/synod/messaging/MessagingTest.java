// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.Caller;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.messaging.codec.FieldReader;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MessagingTest
{
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<ReplicatedStateMachine> machines = new ArrayList<>();

    @Test
    void messagesArriveOnceAndInOrderDespiteFaultsAndRestores()
    {
        final LogsSimulation simulation = RelaySeeds.simulation();
        simulation.run(Seeds.first(Integer.getInteger("synod.seeds", 20)));
        assertTrue(simulation.faults().keySet().containsAll(
            Set.of("REPLICA_CRASH", "LEADER_CHANGE", "UNKNOWN_OUTCOME", "RESTORE")), simulation.faults().toString());
    }

    @Test
    void aSeedDecidesTheWholeRun()
    {
        final List<String> first = new ArrayList<>();
        final List<String> second = new ArrayList<>();
        RelaySeeds.simulation().trace(first::add).run(Seeds.of(3));
        RelaySeeds.simulation().trace(second::add).run(Seeds.of(3));
        assertEquals(first, second);
    }

    private void script(final Function<LogsHost, CompletableFuture<?>> program)
    {
        simulation().atStart(program).run(Seeds.of(1));
    }

    /** A program may take three minutes, so a longer wait is divided among the phases of a run. */
    private void scriptWithPause(
        final Function<LogsHost, CompletableFuture<?>> before, final Function<LogsHost, CompletableFuture<?>> after)
    {
        simulation().atStart(host -> before.apply(host).thenCompose(done -> host.after(SECOND.multipliedBy(120))))
            .programs(1, host -> host.after(SECOND.multipliedBy(170))).atEnd(after).run(Seeds.of(1));
    }

    private LogsSimulation simulation()
    {
        final MachineKind watched = new MachineKind()
        {
            @Override
            public String name()
            {
                return Relay.KIND.name();
            }

            @Override
            public ReplicatedStateMachine create(final MachineContext context)
            {
                machines.add(Relay.KIND.create(context));
                return machines.get(machines.size() - 1);
            }
        };
        return Simulation.ofLogs(watched).withoutConsensus().log("a", Relay.OPTIONS).withoutFaults();
    }

    private List<String> alarms()
    {
        return machines.stream().map(machine -> machine.limit().alarm()).filter(Objects::nonNull).toList();
    }

    private static CompletableFuture<Boolean> offer(final LogsHost host, final int length)
    {
        return host.logs().log("a").submitAsync(Relay.send("b", length)).thenApply(reply -> reply[0] == 1);
    }

    @Test
    void aFullOutboxRejectsNewWorkAndRaisesAnAlarmUntilItsTargetExists()
    {
        script(host -> offer(host, 400_000).thenCompose(sent -> offer(host, 400_000))
            .thenCompose(sent -> offer(host, 400_000)).thenAccept(sent -> assertTrue(sent))
            .thenCompose(full -> offer(host, 1)).thenAccept(sent -> assertFalse(sent))
            .thenCompose(full -> host.after(SECOND.multipliedBy(6)))
            .thenRun(() -> assertEquals(List.of("3 messages wait for log b: there is no log b"), alarms()))
            .thenCompose(alarmed -> host.logs().create("b", Relay.OPTIONS))
            .thenCompose(created -> host.after(SECOND.multipliedBy(2)))
            .thenRun(() -> assertEquals(List.of(), alarms()))
            .thenCompose(quiet -> Relay.counts(host.logs(), "b", "a"))
            .thenAccept(counts -> assertEquals(3, counts.get(1)))
            .thenCompose(delivered -> offer(host, 1)).thenAccept(sent -> assertTrue(sent)));
    }

    @Test
    void messagesCountAsHeapUntilTheyAreDiscardedBecauseTheirTargetWasDropped()
    {
        scriptWithPause(host -> host.logs().create("b", Relay.OPTIONS).thenCompose(created -> offer(host, 1))
            .thenCompose(sent -> host.after(SECOND)).thenCompose(delivered -> host.logs().drop("b"))
            .thenCompose(dropped -> offer(host, 400_000)), host ->
            {
                assertTrue(machines.get(0).limit().heapBytes() > 400_000);
                assertTrue(alarms().get(0).contains("created again within"), alarms()::toString);
                return host.after(SECOND.multipliedBy(30)).thenRun(() ->
                {
                    assertEquals(0, machines.get(0).limit().heapBytes());
                    assertEquals(List.of("1 messages to log b were discarded, because it was dropped"), alarms());
                }).thenCompose(shown -> host.after(SECOND.multipliedBy(60)))
                    .thenRun(() -> assertEquals(List.of(), alarms()));
            });
    }

    @Test
    void theTimeToCreateADroppedTargetAgainBeginsWithTheDrop()
    {
        scriptWithPause(host -> host.logs().create("b", Relay.OPTIONS).thenCompose(created -> offer(host, 1))
            .thenCompose(sent -> host.after(SECOND)).thenRun(() -> host.stopLeader("b", SECOND.multipliedBy(1000)))
            .thenCompose(down -> offer(host, 400_000)),
            host -> host.after(SECOND.multipliedBy(30)).thenCompose(waiting -> host.logs().drop("b"))
            .thenCompose(dropped -> host.after(SECOND.multipliedBy(60)))
            .thenRun(() -> assertTrue(machines.get(0).limit().heapBytes() > 400_000)));
    }

    @Test
    void messagesAreKeptForATargetThatIsDownOrWasNeverCreated()
    {
        script(host -> offer(host, 1).thenCompose(sent -> host.after(SECOND.multipliedBy(30)))
            .thenCompose(due -> host.logs().create("b", Relay.OPTIONS))
            .thenCompose(up -> host.after(SECOND.plus(SECOND)))
            .thenRun(() -> host.stopLeader("b", SECOND.multipliedBy(30))).thenCompose(down -> offer(host, 1))
            .thenCompose(sent -> host.after(SECOND.multipliedBy(35)))
            .thenCompose(up -> Relay.counts(host.logs(), "b", "a"))
            .thenAccept(counts -> assertEquals(2, counts.get(1))));
    }

    @Test
    void nothingIsAppendedToALogWithoutMessaging()
    {
        script(host -> host.logs().create("b", LogOptions.defaults()).thenCompose(created -> offer(host, 1))
            .thenCompose(sent -> host.after(SECOND.multipliedBy(6)))
            .thenRun(() ->
            {
                assertEquals(0, host.lastSequence("b"));
                assertTrue(alarms().get(0).contains("hosts no state machine"), alarms().toString());
            }));
    }

    @Test
    void aLogMustDeclareItsOutboxSoThatBackupsPauseIt()
    {
        final String failure = Simulation.ofLogs(Relay.KIND).withoutConsensus()
            .log("a", LogOptions.defaults().withMachine("relay"))
            .findFailure(1).orElseThrow();
        assertTrue(failure.contains("Messaging.options"), failure);
    }

    @Test
    void aSenderThatWasCreatedAgainStartsItsOwnNumbers()
    {
        final List<String> received = new ArrayList<>();
        final MachineKind recorder = Messaging.kind("recorder", (context, outbox) -> new MessagingMachine()
        {
            @Override
            public void onCommand(final Command command, final Reply reply)
            {
                throw new AssertionError("it gets only messages");
            }

            @Override
            public void onMessage(final String sender, final byte[] message, final long timeNs)
            {
                received.add(context.logId() + " from " + sender + ": " + new FieldReader(message).readLong());
            }
        });
        final LogOptions options = Messaging.options("recorder").withReplicas(1);
        Simulation.ofLogs(Relay.KIND, recorder).withoutConsensus()
            .log("a", Relay.OPTIONS).log("b", options).withoutFaults()
            .atStart(host -> offer(host, 0).thenCompose(sent -> host.after(SECOND))
                .thenCompose(due -> host.logs().drop("a")).thenCompose(gone -> host.logs().create("a", Relay.OPTIONS))
                .thenCompose(created -> offer(host, 0)).thenCompose(sent -> host.after(SECOND))
                .thenCompose(due -> host.logs().drop("b")).thenCompose(gone -> host.logs().create("b", options))
                .thenCompose(created -> offer(host, 0)).thenCompose(sent -> host.after(SECOND)))
            .run(Seeds.of(1));
        assertEquals(List.of("3 from a: 1", "3 from a: 1", "5 from a: 2"), received);
    }

    @Test
    void onlyMembersDeliverAndOnlyAdministratorsPause()
    {
        script(host -> CompletableFuture.completedFuture(null));
        final StateLimit limit = machines.get(0).limit();
        final Caller user = new Caller("app", "", true, true, false);
        final Caller administrator = new Caller("ops", "", true, true, true);
        for (final int kind : new int[]{Envelope.DELIVER, Envelope.ACKNOWLEDGE, Envelope.PAUSE, Envelope.RELEASE})
        {
            final byte[] request = Envelope.begin(kind).writeLong(1).toBytes();
            assertFalse(isAllowed(limit, user, request));
            assertEquals(kind >= Envelope.PAUSE, isAllowed(limit, administrator, request));
        }
        assertTrue(isAllowed(limit, user, Relay.send("b", 0)));
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isAllowed(final StateLimit limit, final Caller caller, final byte[] bytes)
    {
        final List<String> refusals = new ArrayList<>();
        final UnsafeBuffer request = new UnsafeBuffer(bytes);
        final boolean isAllowed = limit.authorize(caller, request, 0, bytes.length, refusals::add) == request;
        assertEquals(isAllowed, refusals.isEmpty());
        return isAllowed;
    }

    @Test
    void truncatedOrRandomEnvelopesAreRefusedAndStopNoReplica()
    {
        final byte[] whole = Envelope.begin(Envelope.DELIVER).writeInt(9).writeText("x").writeLong(0).writeLong(1)
            .writeInt(1).writeBytes(new byte[12]).toBytes();
        script(host -> CompletableFuture.allOf(IntStream.range(0, 2_000).mapToObj(i ->
        {
            final byte[] bytes = Arrays.copyOf(whole, 9 + host.random().nextInt(whole.length - 9));
            bytes[8 + host.random().nextInt(bytes.length - 8)] = (byte)(host.random().nextInt(12) - 2);
            return host.logs().log("a").submitAsync(bytes)
                .thenAccept(reply -> assertTrue(Envelope.isEnvelope(new UnsafeBuffer(reply), 0, reply.length)));
        }).toArray(CompletableFuture<?>[]::new)));
    }

    @Test
    void theOutboxRejectsMisuse()
    {
        final OutboxState outbox = new OutboxState();
        assertThrows(IllegalStateException.class, () -> outbox.send("b", new byte[0]));
        outbox.beginStep(1);
        assertThrows(IllegalArgumentException.class, () -> outbox.send("b//c", new byte[0]));
        assertThrows(IllegalArgumentException.class,
            () -> outbox.send("b", new byte[MessageOutbox.MAX_MESSAGE_LENGTH + 1]));
        assertEquals(List.of(), outbox.queues());
    }
}
