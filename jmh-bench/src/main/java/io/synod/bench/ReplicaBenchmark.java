// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

import io.synod.memory.RingCluster;

/**
 * Measures the total cost of a slot with one 100-byte command, from the offer until all three members know that the
 * slot is decided. One thread does all the work in memory, so elapsed time is CPU time. Several slots are in flight, as
 * under load. {@code cpuNsPerSlot} is the thread's own CPU time, which other processes do not affect.
 */
@Fork(value = 1, jvmArgsAppend = AverageTimeBenchmark.NO_BOUNDS_CHECKS)
public class ReplicaBenchmark extends AverageTimeBenchmark
{
    private static final int COMMAND_LENGTH = 100;
    private static final int FEW = 8;
    private static final int MANY = 64;

    /** CPU time of the benchmark's thread, per iteration. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Cpu
    {
        private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        private long beginNs;
        private long slots;

        @Setup(Level.Iteration)
        public void begin()
        {
            slots = 0;
            beginNs = threads.getCurrentThreadCpuTime();
        }

        public double cpuNsPerSlot()
        {
            return (double)(threads.getCurrentThreadCpuTime() - beginNs) / slots;
        }
    }

    private RingCluster cluster;
    private UnsafeBuffer command;
    private long session;
    private long requests;

    /** Starts three members, elects a leader and opens a session. */
    @Setup
    public void startCluster()
    {
        cluster = new RingCluster(3, COMMAND_LENGTH);
        command = new UnsafeBuffer(new byte[COMMAND_LENGTH]);
        session = cluster.openSession();
    }

    @Benchmark
    @OperationsPerInvocation(FEW)
    public long slotOfEightInFlight(final Cpu cpu)
    {
        cpu.slots += FEW;
        return decide(FEW);
    }

    @Benchmark
    @OperationsPerInvocation(MANY)
    public long slotOfSixtyFourInFlight(final Cpu cpu)
    {
        cpu.slots += MANY;
        return decide(MANY);
    }

    private long decide(final int slots)
    {
        long sequence = 0;
        for (int i = 0; i < slots; i++)
        {
            requests++;
            command.putLong(0, requests);
            sequence = cluster.offer(session, requests, command, COMMAND_LENGTH);
        }
        if (sequence != requests)
        {
            throw new IllegalStateException("request " + requests + " got " + sequence);
        }
        cluster.decideThrough(session + requests);
        return sequence;
    }
}
