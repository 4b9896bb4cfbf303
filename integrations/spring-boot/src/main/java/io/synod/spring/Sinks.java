// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;

import io.synod.jdbc.JdbcSink;
import io.synod.support.Causes;

/**
 * Watches the {@link JdbcSink} beans, and closes them before the data source and the client. A sink cannot be
 * restarted, so it is closed only when the context is closed, not when the context is stopped or paused.
 */
final class Sinks extends BackgroundLifecycle implements ApplicationListener<ContextClosedEvent>, MeterBinder
{
    static final String FAILED = "failed: ";

    private final ConfigurableListableBeanFactory beans;
    private final ApplicationContext context;
    private volatile Map<String, JdbcSink> sinks = Map.of();
    private volatile boolean isClosing;

    Sinks(final ConfigurableListableBeanFactory beans, final ApplicationContext context)
    {
        this.beans = beans;
        this.context = context;
    }

    /** Notes that this context is closing. The events of child contexts also arrive here, and are ignored. */
    @Override
    public void onApplicationEvent(final ContextClosedEvent event)
    {
        if (event.getApplicationContext().equals(context))
        {
            isClosing = true;
        }
    }

    @Override
    public boolean supportsAsyncExecution()
    {
        return false;
    }

    @Override
    public void start()
    {
        // This also starts the sinks of an application with lazy initialization.
        sinks = beans.getBeansOfType(JdbcSink.class, false, true);
        onStarted("synod-sinks", !sinks.isEmpty());
    }

    @Override
    CompletableFuture<Void> closeAll()
    {
        return CompletableFuture.allOf(sinks.entrySet().stream().filter(sink -> isClosing)
            .map(sink -> closeAsync(sink.getKey(), sink.getValue())).toArray(CompletableFuture[]::new));
    }

    /** Describes each sink, by the name of its bean. */
    Map<String, String> states()
    {
        final Map<String, String> states = new TreeMap<>();
        sinks.forEach((name, sink) -> states.put(name, stateOf(sink)));
        return states;
    }

    private static String stateOf(final JdbcSink sink)
    {
        // Return early while the sink runs. Otherwise every health check would add a callback to its future.
        if (!sink.completion().isDone())
        {
            return sink.obstacle().map(ex -> "retrying: " + ex).orElse("running");
        }
        return Optional.ofNullable(sink.completion().handle((done, ex) -> ex).join())
            .map(ex -> FAILED + Causes.unwrap(ex)).orElse("closed");
    }

    @Override
    public void bindTo(final MeterRegistry registry)
    {
        for (final String name : beans.getBeanNamesForType(JdbcSink.class, false, false))
        {
            Gauge.builder("synod.sink.failed", () -> states().getOrDefault(name, "").startsWith(FAILED) ? 1 : 0)
                .tag("sink", name).description("1 if the sink has stopped because of a failure.").register(registry);
        }
    }
}
