// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodIntrospector.MetadataLookup;
import org.springframework.core.annotation.AnnotatedElementUtils;

import io.synod.protocol.ConfigException;

/** Finds the {@link SynodListener} methods of a context, and runs them. */
final class Listeners extends BackgroundLifecycle implements SmartInitializingSingleton, DisposableBean, MeterBinder
{
    private static final MetadataLookup<SynodListener> ANNOTATION =
        method -> AnnotatedElementUtils.findMergedAnnotation(method, SynodListener.class);

    private final ConfigurableListableBeanFactory beans;
    private final Cluster cluster;
    private final Codecs codecs;
    private final LogCloser closer;
    /** The methods that were found; null until the first use, which may be the binding of metrics. */
    private volatile List<ListenerMethod> methods;
    private volatile CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);

    Listeners(
        final ConfigurableListableBeanFactory beans, final Cluster cluster, final Codecs codecs, final LogCloser closer)
    {
        this.beans = beans;
        this.cluster = cluster;
        this.codecs = codecs;
        this.closer = closer;
    }

    /** Reports an invalid method before the context starts anything. */
    @Override
    public void afterSingletonsInstantiated()
    {
        methods();
    }

    List<ListenerMethod> methods()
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
                annotated.forEach((method, annotation) ->
                    found.add(new ListenerMethod(beans, codecs, bean, type, method, annotation)));
            }
        }
        final Map<String, ListenerMethod> byId = new HashMap<>();
        for (final ListenerMethod method : found)
        {
            final ListenerMethod other = byId.put(method.id(), method);
            if (other != null)
            {
                throw new ConfigException(other + " and " + method + " are both named '" + method.id() +
                    "': give each listener a different name or group");
            }
        }
        return List.copyOf(found);
    }

    @Override
    public void start()
    {
        try
        {
            methods().forEach(method -> method.start(cluster));
            onStarted("synod-listeners", !methods().isEmpty());
        }
        finally
        {
            if (!isRunning())
            {
                // Spring does not stop a bean that failed to start.
                stop();
            }
        }
    }

    @Override
    CompletableFuture<Void> closeAll()
    {
        stopped =
            CompletableFuture.allOf(methods().stream().map(ListenerMethod::stop).toArray(CompletableFuture[]::new));
        return stopped;
    }

    @Override
    public void destroy()
    {
        if (!stopped.isDone())
        {
            closer.onStuckListener();
        }
    }

    @Override
    public void bindTo(final MeterRegistry registry)
    {
        methods().forEach(method -> method.bindTo(registry));
    }
}
