// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.MachineKind;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.logs.LogPlan;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaManager;
import io.synod.machine.TrialRestore;
import io.synod.protocol.ConfigException;
import io.synod.spi.KindProviders;
import io.synod.spi.ReplicaContext;
import io.synod.spi.ReplicaHost;
import io.synod.transport.client.AlarmKind;

/** Creates the state machines of a node's named logs, and maintains their {@link StateLimit}s. */
final class NamedMachines
{
    private final int memberId;
    private final NamedLogs logs;
    private final ReplicaManager replicas;
    private final Map<String, MachineKind> kinds = new TreeMap<>();
    /** The names of Synod's own kinds, which run no code of the application. */
    private final Set<String> builtIn;
    /** The providers, even those that a given kind replaces. */
    private final Map<String, MachineKind> providers;
    private final Set<Limited> limited = ConcurrentHashMap.newKeySet();

    /** Loads the kinds registered as service providers. A kind in {@code given} replaces one of the same name. */
    NamedMachines(
        final int memberId, final NamedLogs logs, final ReplicaManager replicas, final Collection<MachineKind> given)
    {
        this.replicas = replicas;
        this.memberId = memberId;
        this.logs = logs;
        kinds.putAll(KindProviders.load());
        builtIn = kinds.values().stream().filter(kind -> kind.getClass().getName().startsWith("io.synod."))
            .map(MachineKind::name).collect(Collectors.toCollection(HashSet::new));
        providers = Map.copyOf(kinds);
        given.forEach(kind -> kinds.put(kind.name(), kind));
        given.forEach(kind -> builtIn.remove(kind.name()));
    }

    /**
     * Whether a log's kind has a trait. A kind that replaces a provider runs the same logs, and so inherits its traits.
     * A kind that this member lacks needs none, because the replica stays closed.
     */
    boolean hasTrait(final LogPlan plan, final Predicate<MachineKind> trait)
    {
        return plan.options().machine().stream().flatMap(name -> Stream.of(kinds.get(name), providers.get(name)))
            .filter(Objects::nonNull).anyMatch(trait);
    }

    /** Whether a kind overrides {@link MachineKind#reader}, so that subscribers need it. */
    boolean hasReader(final String name)
    {
        return Stream.of(kinds.get(name), providers.get(name)).filter(Objects::nonNull)
            .anyMatch(NamedMachines::overridesReader);
    }

    private static boolean overridesReader(final MachineKind kind)
    {
        try
        {
            return kind.getClass().getMethod("reader", OrderedLog.class, CommandHandler.class)
                .getDeclaringClass() != MachineKind.class;
        }
        catch (final NoSuchMethodException | LinkageError ex)
        {
            // Another method of the kind names a missing class. Assume the worse case.
            return true;
        }
    }

    /** Returns null for a log without a state machine. */
    ReplicatedStateMachine create(final NamedReplica log)
    {
        final String name = log.plan().options().machine().orElse(null);
        if (name == null)
        {
            return null;
        }
        final MachineKind kind = kinds.get(name);
        if (kind == null)
        {
            throw new ConfigException("there is no state machine of the kind '" + name + "', only " + kinds.keySet() +
                ": register it on every member, with NodeBuilder.machineKind or as a service provider " +
                "(a shaded jar must merge META-INF/services)");
        }
        if (hasTrait(log.plan(), MachineKind::keepsCommands))
        {
            log.keepCommands();
        }
        if (builtIn.contains(name))
        {
            log.trustMachine();
        }
        final Context context = new Context(log, memberId, logs, replicas);
        final ReplicatedStateMachine machine = Objects.requireNonNull(
            log.callAtStartup("create of the kind '" + name + "'",
            () -> kind.allowsTrial() ? createWithSpare(kind, context) : kind.create(context)),
            () -> "the kind '" + name + "' returned no state machine");
        if (machine.limit() != null)
        {
            final Limited upkeep = new Limited(log, machine.limit());
            limited.add(upkeep);
            log.onClose(() -> limited.remove(upkeep));
        }
        return machine;
    }

    /**
     * Creates an application's state machine, and a spare one for the {@link TrialRestore}. The spare one comes first,
     * because applications often keep a reference to the instance that their kind has created last.
     */
    private static ReplicatedStateMachine createWithSpare(final MachineKind kind, final Context context)
    {
        final TrialContext trialContext = new TrialContext(context);
        final ReplicatedStateMachine spare;
        final ReplicatedStateMachine machine;
        try
        {
            spare = kind.create(trialContext);
            machine = kind.create(context);
        }
        catch (final RuntimeException ex)
        {
            // The kind may need a resource that two instances cannot have, such as a locked file.
            trialContext.close();
            final ReplicatedStateMachine only = kind.create(context);
            context.log.report(new IllegalStateException("its snapshots get no trial restore, because its kind " +
                "cannot create a second instance: " + ex + ". See MachineContext.isTrial", ex));
            return only;
        }
        context.log.trySnapshotsWith(TrialRestore.of(spare == machine ? null : spare, context.log::report));
        return machine;
    }

    /** Updates the alarm of each {@link StateLimit}, and appends any command that the limit asks for. */
    void upkeep()
    {
        limited.forEach(Limited::upkeep);
    }

    /** A state machine with a limit. If the limit throws, only its log stops. */
    private final class Limited
    {
        private final NamedReplica log;
        private final StateLimit limit;
        private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

        Limited(final NamedReplica log, final StateLimit limit)
        {
            this.log = log;
            this.limit = limit;
        }

        void upkeep()
        {
            try
            {
                if (log.takesPart())
                {
                    log.metrics().alarms().set(AlarmKind.STATE_FULL, limit.alarm());
                    submit(last.isDone() ? limit.ownCommand() : null);
                }
            }
            catch (final Throwable ex)
            {
                log.fail(ex);
            }
        }

        /** Appends the limit's command without retrying. If it is lost and still needed, the limit returns it again. */
        private void submit(final byte[] command)
        {
            if (command != null)
            {
                last = logs.logAsync(log.plan().name()).thenCompose(found ->
                    found.logId() == log.plan().id() ?
                        found.appendAsync(command) : CompletableFuture.completedFuture(0L));
            }
        }
    }

    private record Context(NamedReplica log, int memberId, NamedLogs logs, ReplicaManager replicas)
        implements ReplicaContext
    {
        @Override
        public String logName()
        {
            return log.plan().name();
        }

        @Override
        public int logId()
        {
            return log.plan().id();
        }

        @Override
        public LogOptions options()
        {
            return log.plan().options();
        }

        @Override
        public boolean isLeader()
        {
            return log.isLeader();
        }

        @Override
        public ScheduledExecutorService executor()
        {
            return log.executor();
        }

        @Override
        public void reportLag(final String reader, final long commands)
        {
            log.lags().compute(reader, (key, old) -> commands < 0 ? null : commands);
        }

        @Override
        public void reportUnknownLag(final String reader)
        {
            log.lags().put(reader, NamedReplica.UNKNOWN_LAG);
        }

        @Override
        public void reportStoppedPartitions(final String reader, final int partitions)
        {
            log.stoppedPartitions().compute(reader, (key, old) -> partitions > 0 ? partitions : null);
        }

        @Override
        public OptionalLong localEndSequence(final int otherLogId)
        {
            final NamedReplica other = replicas.log(otherLogId);
            return other == null ? OptionalLong.empty() : other.currentEndSequence();
        }

        @Override
        public ReplicaHost host()
        {
            return log.host();
        }

        @Override
        public void onClose(final Runnable action)
        {
            log.onClose(Objects.requireNonNull(action, "action must not be null"));
        }
    }
}
