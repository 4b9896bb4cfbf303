// SPDX-License-Identifier: Apache-2.0
package io.synod.services.client;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.synod.services.contract.EncodedCall;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.oldformats.JacksonForms;

/** Turns the calls of a service's interface into {@link EncodedCall}s, through proxies. It is thread-safe. */
public final class ServiceStub<T>
{
    /** Handles the calls of a proxy that go to the members. */
    @FunctionalInterface
    public interface Sender
    {
        Object send(EncodedCall call) throws Exception;
    }

    /** Makes one call, and returns its result. */
    @FunctionalInterface
    public interface Call<T>
    {
        Object call(T service) throws Exception;
    }

    /** Makes one call. */
    @FunctionalInterface
    public interface Action<T>
    {
        void run(T service) throws Exception;
    }

    /** {@code placeholder} is what a call returns while it is only recorded. */
    private record Remote(ServiceMethod method, CallEncoder encoder, Object placeholder)
    {
    }

    public final ServiceInterface service;
    public final ResponseDecoder responses;
    private final Class<T> type;
    private final Map<String, Remote> methods = new HashMap<>();

    public ServiceStub(final Class<T> type, final ServiceInterface service)
    {
        this.type = type;
        this.service = service;
        final JacksonForms jackson = new JacksonForms(service);
        responses = new ResponseDecoder(service, jackson);
        for (final ServiceMethod method : service.methods.values())
        {
            final Class<?> returned = method.method.getReturnType();
            methods.put(method.method.getName(), new Remote(method, new CallEncoder(service, method, jackson),
                returned.isPrimitive() && !method.isVoid() ? Array.get(Array.newInstance(returned, 1), 0) : null));
        }
    }

    /** Returns an implementation of the interface. Default methods without an annotation run locally. */
    @SuppressWarnings("ReferenceEquality")
    public T proxy(final Sender sender)
    {
        final InvocationHandler handler = (proxy, method, arguments) ->
        {
            final Remote remote = methods.get(method.getName());
            // An abstract method with this name is the same one, as a generic parent declares it.
            if (remote != null && (remote.method.method.equals(method) ||
                (!method.isDefault() && method.getDeclaringClass() != Object.class)))
            {
                return sender.send(remote.encoder.encode(arguments));
            }
            return method.isDefault() ? callDefault(proxy, method, arguments) : switch (method.getName())
            {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                default -> "client of " + type.getName();
            };
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object callDefault(final Object proxy, final Method method, final Object[] arguments)
        throws Throwable
    {
        // InvocationHandler.invokeDefault would need a public interface.
        final Class<?> declaring = method.getDeclaringClass();
        ServiceStub.class.getModule().addReads(declaring.getModule());
        return MethodHandles.privateLookupIn(declaring, MethodHandles.lookup()).unreflectSpecial(method, declaring)
            .asFixedArity().bindTo(proxy).invokeWithArguments(arguments == null ? new Object[0] : arguments);
    }

    /** Returns the one call that a function makes. */
    public EncodedCall record(final Call<T> function)
    {
        final List<EncodedCall> calls = new ArrayList<>(1);
        final Object returned;
        try
        {
            returned = function.call(proxy(call ->
            {
                calls.add(call);
                return placeholderOf(call);
            }));
        }
        catch (final RuntimeException ex)
        {
            throw calls.isEmpty() ? ex : misused(ex);
        }
        catch (final Exception ex)
        {
            throw misused(ex);
        }
        if (calls.size() != 1 || returned != null && !returned.equals(placeholderOf(calls.get(0))))
        {
            throw misused(null);
        }
        return calls.get(0);
    }

    public EncodedCall recordAction(final Action<T> action)
    {
        return record(stub ->
        {
            action.run(stub);
            return null;
        });
    }

    private Object placeholderOf(final EncodedCall call)
    {
        return methods.get(call.method().method.getName()).placeholder;
    }

    private IllegalArgumentException misused(final Exception cause)
    {
        return new IllegalArgumentException("the function must call exactly one method of " + type.getSimpleName() +
            ", and must not use its result: transform the future instead", cause);
    }
}
