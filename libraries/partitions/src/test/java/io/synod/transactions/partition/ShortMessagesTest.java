// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.MachineKind;
import io.synod.messaging.Messaging;
import io.synod.messaging.MessagingMachine;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.KeyWrite;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Wire;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A message that takes long must stay off the replica thread, which also sends the heartbeats. */
class ShortMessagesTest
{
    private static byte[] prepare(final Stamp id, final int keys)
    {
        final FieldWriter out = Wire.begin(Wire.PREPARE, id);
        Stamp.LAST.write(out);
        new TxnPart(0, List.of(), IntStream.range(0, keys)
            .mapToObj(key -> new KeyWrite(new byte[]{(byte)id.number(), (byte)key}, new byte[0])).toList()).write(out);
        return out.toBytes();
    }

    @Test
    void aDecisionIsShortOnlyIfItsTransactionIsSmall()
    {
        final List<PartitionMachine> machines = new ArrayList<>();
        final MachineKind kind = Messaging.kind(Wire.MACHINE_KIND, (context, outbox) ->
        {
            machines.add(new PartitionMachine(new Siblings(context.logName(), outbox), Duration.ZERO));
            return machines.get(machines.size() - 1);
        });
        final Stamp small = new Stamp(1, 1, 1);
        final Stamp large = new Stamp(1, 1, 2);
        final MachineKind sender = Messaging.kind("sender", (context, outbox) -> new MessagingMachine()
        {
            @Override
            public void onCommand(final Command command, final Reply reply)
            {
                outbox.send("s/partition-0", prepare(small, 2));
                outbox.send("s/partition-0", prepare(large, 100));
            }

            @Override
            public void onMessage(final String from, final byte[] message, final long timeNs)
            {
                // It never decides, so both transactions stay prepared.
            }
        });
        Simulation.ofLogs(kind, sender).withoutConsensus().withoutFaults()
            .log("s/partition-0", Messaging.options(kind.name())).log("s/partition-1", Messaging.options("sender"))
            .atStart(host -> host.logs().log("s/partition-1").submitAsync(new byte[1])
                .thenCompose(sent -> host.after(Duration.ofSeconds(1))))
            .run(Seeds.of(1));

        final PartitionMachine machine = machines.get(0);
        assertTrue(machine.isShortMessage(prepare(small, 2)));
        assertFalse(machine.isShortMessage(prepare(large, 100)));
        assertTrue(machine.isShortMessage(Wire.begin(Wire.DECISION, small).writeBoolean(true).toBytes()));
        assertFalse(machine.isShortMessage(Wire.begin(Wire.DECISION, large).writeBoolean(true).toBytes()));
        assertFalse(machine.isShortMessage(Wire.begin(Wire.MORE).toBytes()));
    }
}
