// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.util.Optional;
import java.util.function.Supplier;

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
        final Constructor<?>[] constructors = type.getDeclaredConstructors();
        return type.isHidden() || isComposite(type) || constructors.length != 1 ||
            constructors[0].getParameterCount() != 0 ?
            Optional.empty() : Optional.of(new MachineRecipe(type, (Factory)() -> construct(type), false));
    }

    /** Whether the factory adds the application's state machines to this one. Its module is not a dependency. */
    static boolean isComposite(final Class<?> type)
    {
        return type.getName().equals("io.synod.machines.StateMachines");
    }

    private static ReplicatedStateMachine construct(final Class<?> type)
    {
        try
        {
            final Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return (ReplicatedStateMachine)constructor.newInstance();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
