// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.synod.LogOptions;
import io.synod.MachineKind;
import io.synod.SynodException;
import io.synod.failure.Reason;

/** The logs of a run, by name. Subclasses simulate them with or without consensus. */
abstract class SimulatedCatalog
{
    final VirtualWorld world;
    private final Map<String, MachineKind> kinds;

    SimulatedCatalog(final VirtualWorld world, final Map<String, MachineKind> kinds)
    {
        this.world = world;
        this.kinds = kinds;
    }

    /**
     * Creates a process that has a client of this catalog. {@code nodeId} is the node on which it runs, or {@link
     * io.synod.simulator.catalog.WholeNodes#OUTSIDE}.
     */
    abstract VirtualProcess newProcess(int nodeId, String name);

    abstract void createAll(Map<String, LogOptions> logs);

    /** The logs that can be used now, in the order of their names. */
    abstract List<SimulatedLog> all();

    /** Ends the faults that would otherwise last forever. Without consensus, every fault ends by itself. */
    void calm()
    {
    }

    /** Runs the last checks, after all programs have finished. Only a run with consensus needs them. */
    void finish()
    {
    }

    abstract void restore(Map<String, Long> sequences);

    abstract Optional<SimulatedLog> find(String name);

    final SimulatedLog get(final String name)
    {
        return find(name).orElseThrow(() -> new SynodException(Reason.NO_SUCH_LOG, "there is no log " + name));
    }

    /** Returns the kind of a log's state machine; null if the log has none. */
    final MachineKind kindOf(final String name, final LogOptions options)
    {
        final MachineKind kind = options.machine().map(kinds::get).orElse(null);
        if (kind == null && options.machine().isPresent())
        {
            throw new SynodException(Reason.NO_STATE_MACHINE, "log " + name + " needs the kind of state machine " +
                options.machine().get() + ": pass it to Simulation.ofLogs");
        }
        return kind;
    }
}
