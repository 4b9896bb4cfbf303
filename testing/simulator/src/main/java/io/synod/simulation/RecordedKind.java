// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

import io.synod.CommandHandler;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;

/**
 * Records what the replicas of an application's kind apply in a {@link LogsSimulation}, so that {@link OtherJvm} can
 * replay it. That JVM has a single factory, so only the kind's first log that gets a command is used.
 */
final class RecordedKind implements MachineKind
{
    private final MachineKind kind;
    private final OtherJvm otherJvm;
    /** Null until a replica has applied something. */
    private LoneContext context;
    /** The longest recording of the current run; null if there is none. */
    private Recording longest;

    /** The events of one instance, until it restores a snapshot. */
    private final class Recording
    {
        private final MachineContext replica;
        private final ReplicatedStateMachine machine;
        private final List<Event> events = new ArrayList<>();
        private boolean isOver;

        private Recording(final MachineContext replica)
        {
            this.replica = replica;
            machine = kind.create(replica);
        }

        private Object call(final Method method, final Object[] arguments) throws Throwable
        {
            switch (method.getName())
            {
                case "onCommand" -> add(Event.of((ReplicatedStateMachine.Command)arguments[0]));
                case "onTimer" -> add(Event.ofTimer((Long)arguments[0], (Long)arguments[1]));
                default -> isOver |= method.getName().equals("restore");
            }
            try
            {
                return method.invoke(machine, arguments);
            }
            catch (final InvocationTargetException ex)
            {
                throw ex.getCause();
            }
        }

        private void add(final Event event)
        {
            if (isOver || events.size() == OtherJvm.MAX_STEPS)
            {
                return;
            }
            context = context == null ? new LoneContext(replica) : context;
            events.add(event);
            if (context.logName().equals(replica.logName()) &&
                (longest == null || longest.events.size() < events.size()))
            {
                longest = this;
            }
        }
    }

    RecordedKind(final MachineKind kind)
    {
        this.kind = kind;
        otherJvm = new OtherJvm(() -> kind.create(context));
    }

    /** Whether a kind is a class of the application. */
    static boolean isOfApplication(final MachineKind kind)
    {
        return !kind.getClass().getName().startsWith("io.synod.");
    }

    @Override
    public String name()
    {
        return kind.name();
    }

    @Override
    public ReplicatedStateMachine create(final MachineContext replica)
    {
        final Recording recording = new Recording(replica);
        return (ReplicatedStateMachine)Proxy.newProxyInstance(ReplicatedStateMachine.class.getClassLoader(),
            new Class<?>[]{ReplicatedStateMachine.class}, (proxy, method, args) -> recording.call(method, args));
    }

    @Override
    public CommandHandler reader(final OrderedLog log, final CommandHandler handler)
    {
        return kind.reader(log, handler);
    }

    void onPassed(final long seed)
    {
        if (longest != null)
        {
            otherJvm.add(seed, longest.machine, longest.events);
            longest = null;
        }
    }

    /** See {@link OtherJvm#check()}. */
    void check()
    {
        if (context != null)
        {
            try
            {
                otherJvm.checkKind(MachineRecipe.ofKind(kind, context));
            }
            finally
            {
                context.close();
            }
        }
    }
}
