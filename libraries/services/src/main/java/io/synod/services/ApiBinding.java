// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

import io.synod.ReplicatedStateMachine;
import io.synod.services.runtime.Binding;
import io.synod.services.runtime.Constructors;
import io.synod.services.runtime.ReplicatedContext;
import io.synod.services.state.StateTypes;
import io.synod.services.types.Origin;
import io.synod.services.types.Shapes;

/** Gives the packages below access to the annotations and interfaces of this one. */
final class ApiBinding implements Binding
{
    static final ApiBinding INSTANCE = new ApiBinding();

    private static final ServiceCallbacks<Object> NO_CALLBACKS = new NoCallbacks();

    private static final class NoCallbacks implements ServiceCallbacks<Object>
    {
    }

    private static final class Context extends ReplicatedContext implements ServiceContext
    {
        Context(final Consumer<String> onPresenceEnded)
        {
            super(INSTANCE, onPresenceEnded);
        }
    }

    private ApiBinding()
    {
    }

    /** See {@link Constructors#factoryOf}. */
    static Function<ServiceContext, Object> factoryOf(final Class<?> service, final Class<?> type)
    {
        return Constructors.factoryOf(service, type, ServiceContext.class)::apply;
    }

    @SuppressWarnings("unchecked")
    private static ServiceCallbacks<Object> callbacksOf(final Object instance)
    {
        return instance instanceof ServiceCallbacks<?> callbacks ? (ServiceCallbacks<Object>)callbacks : NO_CALLBACKS;
    }

    @Override
    public boolean isCommand(final Method method)
    {
        return method.isAnnotationPresent(Command.class);
    }

    @Override
    public boolean isQuery(final Method method)
    {
        return method.isAnnotationPresent(Query.class);
    }

    @Override
    public boolean checksCaller(final Method method)
    {
        return method.isAnnotationPresent(ChecksCaller.class);
    }

    @Override
    public List<Class<?>> eventsOf(final Class<?> type)
    {
        final Emits emits = type.getAnnotation(Emits.class);
        return emits == null ? List.of() : List.of(emits.value());
    }

    @Override
    public Shapes shapesOf(final Origin.Basis basis, final Class<?>... annotated)
    {
        return AdapterRules.shapesOf(basis, annotated);
    }

    @Override
    public Class<?> contextType()
    {
        return ServiceContext.class;
    }

    @Override
    public Class<?> callbacksType()
    {
        return ServiceCallbacks.class;
    }

    @Override
    public Class<?> manualType()
    {
        return ManualState.class;
    }

    @Override
    public ReplicatedContext newContext(final Consumer<String> onPresenceEnded)
    {
        return new Context(onPresenceEnded);
    }

    @Override
    public void onTimer(final Object instance, final Object payload)
    {
        callbacksOf(instance).onTimer(payload);
    }

    @Override
    public void onPresenceEnded(final Object instance, final String name)
    {
        callbacksOf(instance).onPresenceEnded(name);
    }

    @Override
    public void onUpgrade(final Object instance, final int version)
    {
        callbacksOf(instance).onUpgrade(version);
    }

    @Override
    public void onRestored(final Object instance)
    {
        callbacksOf(instance).onRestored();
    }

    @Override
    public Object onLoaded(final Object instance)
    {
        callbacksOf(instance).onLoaded();
        return instance;
    }

    @Override
    public ReplicatedStateMachine.Snapshot snapshot(final Object instance)
    {
        return ((ManualState)instance).snapshot();
    }

    @Override
    public void restore(final Object instance, final InputStream in) throws IOException
    {
        ((ManualState)instance).restore(in);
    }

    @Override
    public void adopt(final Object instance, final Object previous, final StateTypes previousTypes) throws IOException
    {
        ((ManualState)instance).adopt(new Migration.View(previous, previousTypes));
    }

    @Override
    public boolean needsTrialRestore(final Object instance)
    {
        return ((ManualState)instance).needsTrialRestore();
    }

    @Override
    public long digest(final Object instance)
    {
        return ((ManualState)instance).digest();
    }
}
