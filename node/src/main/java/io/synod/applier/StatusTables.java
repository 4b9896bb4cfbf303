// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.synod.ReplicatedStateMachine;
import io.synod.StateTable;
import io.synod.machine.MachineCalls;
import io.synod.transport.client.MachineMethod;

/** The state machine's tables for the status page, refreshed once a second as long as someone asks for them. */
public final class StatusTables
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private volatile boolean isWanted;
    private volatile List<StateTable> tables = List.of();
    private long refreshedNs = System.nanoTime() - INTERVAL_NS;

    /** Returns the newest tables without blocking; empty on the first call. For any thread. */
    public List<StateTable> get()
    {
        isWanted = true;
        return tables;
    }

    /** Refreshes the tables if that is due. For the thread that uses the machine. */
    void work(final ReplicatedStateMachine machine, final MachineCalls calls, final long nowNs)
    {
        if (!isWanted || nowNs - refreshedNs < INTERVAL_NS)
        {
            return;
        }
        isWanted = false;
        refreshedNs = nowNs;
        try
        {
            calls.enter(MachineMethod.TABLES);
            tables = List.copyOf(machine.tables());
        }
        catch (final RuntimeException ex)
        {
            tables = List.of(new StateTable("State", List.of(), List.of(), "cannot be shown: " + ex));
        }
        calls.exit();
    }
}
