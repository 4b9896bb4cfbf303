// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.synod.LogProducer;

/** Prefixes each command of a producer with a state machine's name. */
record MachineProducer(LogProducer producer, MachineName machine) implements LogProducer
{
    @Override
    public String name()
    {
        return producer.name();
    }

    @Override
    public long epoch()
    {
        return producer.epoch();
    }

    @Override
    public long lastNumberBeforeEpoch()
    {
        return producer.lastNumberBeforeEpoch();
    }

    @Override
    public long lastNumber()
    {
        return producer.lastNumber();
    }

    @Override
    public CompletableFuture<Long> append(final long number, final byte[] command) throws InterruptedException
    {
        return producer.append(number, machine.address(command));
    }

    @Override
    public CompletableFuture<Long> appendAll(final long firstNumber, final List<byte[]> commands)
        throws InterruptedException
    {
        return producer.appendAll(firstNumber, commands.stream().map(machine::address).toList());
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final long firstNumber, final List<byte[]> commands)
    {
        return producer.appendAllAsync(firstNumber, commands.stream().map(machine::address).toList());
    }

    @Override
    public void close()
    {
        producer.close();
    }

    @Override
    public void abort()
    {
        producer.abort();
    }
}
