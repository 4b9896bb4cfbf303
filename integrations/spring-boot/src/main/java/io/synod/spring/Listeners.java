// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.agrona.CloseHelper;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodIntrospector.MetadataLookup;
import org.springframework.core.annotation.AnnotatedElementUtils;

import io.synod.node.FutureLog;
import io.synod.protocol.ConfigException;

/**
 * Finds the {@link SynodListener} methods of a context, and runs them. They start after all other beans have started,
 * and stop before any bean is destroyed.
 */
final class Listeners implements SmartInitializingSingleton, SmartLifecycle, MeterBinder
{
    private static final MetadataLookup<SynodListener> ANNOTATION =
        method -> AnnotatedElementUtils.findMergedAnnotation(method, SynodListener.class);

    private final ConfigurableListableBeanFactory beans;
    private final ObjectProvider<FutureLog> log;
    /** Null until the first use, which may be the binding of metrics. */
    private volatile List<ListenerMethod> methods;
    private volatile boolean isRunning;

    Listeners(final ConfigurableListableBeanFactory beans, final ObjectProvider<FutureLog> log)
    {
        this.beans = beans;
        this.log = log;
    }

    /** Reports an invalid method before the context starts anything. */
    @Override
    public void afterSingletonsInstantiated()
    {
        methods();
    }

    private List<ListenerMethod> methods()
    {
        if (methods == null)
        {
            methods = find();
        }
        return methods;
    }

    private List<ListenerMethod> find()
    {
        final List<ListenerMethod> found = new ArrayList<>();
        for (final String bean : beans.getBeanNamesForType(Object.class))
        {
            final Class<?> type = AutoProxyUtils.determineTargetClass(beans, bean);
            if (type != null && !type.getName().startsWith("org.springframework."))
            {
                final Map<Method, SynodListener> annotated = MethodIntrospector.selectMethods(type, ANNOTATION);
                annotated.forEach(
                    (method, annotation) -> found.add(new ListenerMethod(beans, bean, type, method, annotation)));
            }
        }
        final Map<String, ListenerMethod> byId = new HashMap<>();
        for (final ListenerMethod method : found)
        {
            final ListenerMethod other = byId.put(method.id(), method);
            if (other != null)
            {
                throw new ConfigException(other + " and " + method + " are both named '" + method.id() +
                    "': give each listener a different name");
            }
        }
        return List.copyOf(found);
    }

    @Override
    public void start()
    {
        try
        {
            methods().forEach(method -> method.start(log.getObject()));
            isRunning = true;
        }
        finally
        {
            if (!isRunning)
            {
                // Spring does not stop a bean that failed to start.
                stop();
            }
        }
    }

    @Override
    public void stop()
    {
        isRunning = false;
        CloseHelper.closeAll(methods());
    }

    @Override
    public boolean isRunning()
    {
        return isRunning;
    }

    @Override
    public void bindTo(final MeterRegistry registry)
    {
        methods().forEach(method -> method.bindTo(registry));
    }

    /** Returns the exception of each listener that has stopped because of one, by the listener's id. */
    Map<String, String> failures()
    {
        final Map<String, String> failures = new HashMap<>();
        methods().forEach(method -> method.failure().ifPresent(ex -> failures.put(method.id(), ex.toString())));
        return failures;
    }
}
