// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.MachineKind;
import io.synod.SynodException;
import io.synod.failure.Reason;

/** The logs of a run, by name. */
final class VirtualCatalog
{
    private final VirtualWorld world;
    private final Map<String, MachineKind> kinds;
    private final Map<String, SimulatedLog> logs = new TreeMap<>();
    private int lastId = 1;
    private boolean isCalm;

    VirtualCatalog(final VirtualWorld world, final Map<String, MachineKind> kinds)
    {
        this.world = world;
        this.kinds = kinds;
    }

    SimulatedLog create(final String name, final LogOptions options)
    {
        if (logs.containsKey(name))
        {
            throw new SynodException(Reason.LOG_EXISTS, "log " + name + " already exists");
        }
        final MachineKind kind = options.machine().map(kinds::get).orElse(null);
        if (kind == null && options.machine().isPresent())
        {
            throw new SynodException(Reason.NO_STATE_MACHINE, "log " + name + " needs the kind of state machine " +
                options.machine().get() + ": pass it to Simulation.ofLogs");
        }
        final List<Integer> replicas = IntStream.range(0, options.replicas()).boxed().toList();
        final LogInfo info = new LogInfo(name, ++lastId, options, replicas, LogInfo.State.LIVE);
        final SimulatedLog log = world.hasConsensus() ?
            new ConsensusLog(world, this, info, kind, !isCalm && world.hasFaults()) :
            new VirtualLog(world, this, info, kind);
        logs.put(name, log);
        log.start();
        return log;
    }

    Optional<SimulatedLog> find(final String name)
    {
        return Optional.ofNullable(logs.get(name));
    }

    SimulatedLog get(final String name)
    {
        return find(name).orElseThrow(() -> new SynodException(Reason.NO_SUCH_LOG, "there is no log " + name));
    }

    void drop(final String name)
    {
        get(name).drop();
        logs.remove(name);
    }

    void calm()
    {
        isCalm = true;
        logs.values().forEach(SimulatedLog::calm);
    }

    List<SimulatedLog> all()
    {
        return List.copyOf(logs.values());
    }
}
