// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.messaging.Messaging;
import io.synod.transactions.protocol.Wire;

/** Registers the partitions' state machine with every member that has this artifact. */
public final class PartitionKind implements MachineKind
{
    @Override
    public String name()
    {
        return Wire.MACHINE_KIND;
    }

    @Override
    public ReplicatedStateMachine create(final MachineContext context)
    {
        return Messaging.host(context, outbox -> new PartitionMachine(new Siblings(context.logName(), outbox)));
    }
}
