// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.util.Optional;
import java.util.function.Supplier;

import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.support.ServiceBuild;

/**
 * How {@link OtherJvm} creates a state machine, although the application's factory is usually not serializable.
 *
 * @param type    a class of the application, whose loader has the class path.
 * @param factory is serializable.
 */
record MachineRecipe(Class<?> type, Supplier<? extends ReplicatedStateMachine> factory, boolean isService)
    implements Serializable
{
    private interface Factory extends Supplier<ReplicatedStateMachine>, Serializable
    {
    }

    static MachineRecipe ofService(final ServiceBuild.Blueprint blueprint)
    {
        return new MachineRecipe(
            blueprint.implementation(), (Factory)() -> (ReplicatedStateMachine)blueprint.create(), true);
    }

    /**
     * Uses the factory if it is serializable, or else the class's only constructor if that takes no arguments. If there
     * are several, one that the test avoids might use the files or the services of production.
     */
    static Optional<MachineRecipe> ofRaw(final Supplier<? extends ReplicatedStateMachine> machines, final Class<?> type)
    {
        if (machines instanceof Serializable)
        {
            return Optional.of(new MachineRecipe(machines.getClass().getNestHost(), machines, false));
        }
        return isComposite(type) || !isConstructible(type) ? Optional.empty() :
            Optional.of(new MachineRecipe(type, (Factory)() -> (ReplicatedStateMachine)construct(type), false));
    }

    /** Creates the kind by the same rules as a raw state machine, and lets it create a replica's state machine. */
    static Optional<MachineRecipe> ofKind(final MachineKind kind, final LoneContext context)
    {
        final Class<?> type = kind.getClass();
        if (kind instanceof Serializable)
        {
            return Optional.of(new MachineRecipe(type, (Factory)() -> kind.create(context), false));
        }
        return !isConstructible(type) ? Optional.empty() :
            Optional.of(new MachineRecipe(type, (Factory)() -> ((MachineKind)construct(type)).create(context), false));
    }

    private static boolean isConstructible(final Class<?> type)
    {
        final Constructor<?>[] constructors = type.getDeclaredConstructors();
        return !type.isHidden() && constructors.length == 1 && constructors[0].getParameterCount() == 0;
    }

    /** Whether the factory adds the application's state machines to this one. Its module is not a dependency. */
    static boolean isComposite(final Class<?> type)
    {
        return type.getName().equals("io.synod.machines.StateMachines");
    }

    private static Object construct(final Class<?> type)
    {
        try
        {
            final Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
