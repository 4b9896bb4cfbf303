// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;

import io.synod.UnknownOutcomeException;

/** Puts a test's code around the calls to real drivers and to a real log. */
final class Taps
{
    private Taps()
    {
    }

    /** Runs instead of a method, which it may call. */
    interface Tap
    {
        Object around(String method, Callable<Object> call) throws Exception;
    }

    static <T> T tap(final Class<T> type, final T target, final Tap tap)
    {
        return type.cast(Proxy.newProxyInstance(Taps.class.getClassLoader(), new Class<?>[]{type},
            (proxy, method, args) -> switch (method.getName())
            {
                case "equals" -> proxy == args[0];
                case "hashCode" -> System.identityHashCode(proxy);
                default -> tap.around(method.getName(), () -> invoke(target, method, args));
            }));
    }

    private static Object invoke(final Object target, final Method method, final Object[] args) throws Exception
    {
        try
        {
            return method.invoke(target, args);
        }
        catch (final InvocationTargetException ex)
        {
            throw ex.getCause() instanceof Exception cause ? cause : ex;
        }
    }

    /** What a log returns when it cannot tell the outcome of a command. */
    static Object expiredSession()
    {
        final Object future = CompletableFuture.failedFuture(new UnknownOutcomeException("the session has expired"));
        return future;
    }

    /** What a log returns while the cluster is unreachable. */
    static Object silence()
    {
        final Object future = new CompletableFuture<>();
        return future;
    }

    /** Makes a database report another product name. */
    static XADataSource renamed(final XADataSource source, final String product)
    {
        return replacing(XADataSource.class, source, "getXAConnection", physical ->
            replacing(XAConnection.class, (XAConnection)physical, "getConnection", connection ->
            replacing(Connection.class, (Connection)connection, "getMetaData", data ->
            replacing(DatabaseMetaData.class, (DatabaseMetaData)data, "getDatabaseProductName", name -> product))));
    }

    private static <T> T replacing(
        final Class<T> type, final T target, final String name, final UnaryOperator<Object> result)
    {
        return tap(type, target, (method, call) -> name.equals(method) ? result.apply(call.call()) : call.call());
    }

    /** Taps the XA resources of a data source. */
    static XADataSource resources(final XADataSource source, final Tap tap)
    {
        final Tap ofConnection = (method, call) ->
            "getXAResource".equals(method) ? new TappedResource((XAResource)call.call(), tap) : call.call();
        return tap(XADataSource.class, source, (method, call) -> "getXAConnection".equals(method) ?
            tap(XAConnection.class, (XAConnection)call.call(), ofConnection) : call.call());
    }
}
