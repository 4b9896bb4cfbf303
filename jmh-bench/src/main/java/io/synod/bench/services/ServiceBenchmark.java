// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.services;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Setup;

import io.synod.ReplicatedStateMachine;
import io.synod.bench.AverageTimeBenchmark;
import io.synod.services.Service;

/** Measures the CPU time of one call, without a cluster. */
public class ServiceBenchmark extends AverageTimeBenchmark implements ReplicatedStateMachine.Command
{
    private final UnsafeBuffer typedRequest = new UnsafeBuffer(encode());
    private final UnsafeBuffer eventRequest =
        new UnsafeBuffer(Service.encode(TypedBank.class, bank -> bank.pay("user-1", "user-1", 30)));
    private final UnsafeBuffer rawRequest = new UnsafeBuffer(RawBank.transfer(1, 1, 30));
    private final ReplicatedStateMachine.Reply reply = (buffer, offset, length) -> {};
    private final Service<TypedBank.State> typed = TypedBank.create();
    private final RawBank raw = new RawBank();
    private DirectBuffer request;
    private long sequence;

    /** Activates the service, as the first entry of a log would. */
    @Setup
    public void activate()
    {
        typed.onActivation(1, typed.schema(), 1);
        typed.onVersion(1);
    }

    /** A client encodes a call. */
    @Benchmark
    public final byte[] encode()
    {
        return Service.encode(TypedBank.class, bank -> bank.transfer("user-1", "user-1", 30));
    }

    /** A member decodes and executes a call, encodes its response, and updates the digest. */
    @Benchmark
    public long typed()
    {
        return apply(typed, typedRequest);
    }

    /** Like {@link #typed}, and the call emits an event. */
    @Benchmark
    public long typedWithEvent()
    {
        return apply(typed, eventRequest);
    }

    /** A member executes the same transfer in a raw state machine. */
    @Benchmark
    public long raw()
    {
        return apply(raw, rawRequest);
    }

    private long apply(final ReplicatedStateMachine machine, final DirectBuffer next)
    {
        request = next;
        sequence++;
        machine.onCommand(this, reply);
        return machine.digest();
    }

    @Override
    public long sequence()
    {
        return sequence;
    }

    @Override
    public long timeNs()
    {
        return sequence;
    }

    @Override
    public long sessionId()
    {
        return 1;
    }

    @Override
    public DirectBuffer buffer()
    {
        return request;
    }

    @Override
    public int offset()
    {
        return 0;
    }

    @Override
    public int length()
    {
        return request.capacity();
    }
}
