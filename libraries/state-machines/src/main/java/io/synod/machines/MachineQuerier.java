// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import org.agrona.DirectBuffer;

import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.Consistency;
import io.synod.Querier;
import io.synod.ReplicatedStateMachine;

/** Prefixes each query with a state machine's name. */
final class MachineQuerier implements Querier
{
    private final Querier querier;
    private final AddressedText addressed;

    MachineQuerier(final Querier querier, final MachineName name)
    {
        this.querier = querier;
        addressed = new AddressedText(name);
    }

    @Override
    public long ask(final DirectBuffer query, final int offset, final int length, final Consistency consistency)
    {
        return length > ReplicatedStateMachine.Reply.MAX_LENGTH - MachineName.PREFIX_LENGTH ? Appender.TOO_LONG :
            querier.ask(addressed.of(query, offset, length), 0, MachineName.PREFIX_LENGTH + length, consistency);
    }

    @Override
    public int poll(final AnswerHandler handler)
    {
        return querier.poll(handler);
    }

    @Override
    public int waiting()
    {
        return querier.waiting();
    }

    @Override
    public long obstacle()
    {
        return querier.obstacle();
    }

    @Override
    public void close()
    {
        querier.close();
    }
}
