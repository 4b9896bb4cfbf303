// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

import io.synod.Codec;
import io.synod.Listener;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.protocol.ConfigException;
import io.synod.spring.SynodListener.From;

/** One validated {@link SynodListener} method, and its listener while it runs. */
final class ListenerMethod implements AutoCloseable
{
    /** As in {@code billing.onOrder}: the bean and the method. */
    private final String place;
    /** Empty if the position is not saved. */
    private final String name;
    private final Start from;
    private final Object bean;
    private final Method method;
    private final boolean takesMessage;
    private final Codec<?> codec;
    private final LongAdder handled = new LongAdder();
    private volatile long lastSequence;
    /** Null until the first start. */
    private volatile Listener listener;

    /** Throws a {@link ConfigException} if the method cannot be a listener. */
    ListenerMethod(
        final ConfigurableListableBeanFactory beans,
        final String beanName,
        final Class<?> type,
        final Method declared,
        final SynodListener annotation)
    {
        place = beanName + '.' + declared.getName();
        if (declared.getParameterCount() != 1 || declared.getReturnType() != void.class)
        {
            throw new ConfigException(this + " must return void and have one parameter: the value, or a Message of it");
        }
        if (!beans.isSingleton(beanName))
        {
            throw new ConfigException(this + " must belong to a singleton bean: remove the bean's scope");
        }
        name = beans.resolveEmbeddedValue(annotation.name());
        if (name == null || name.contains("${") || (name.isEmpty() && !annotation.name().isEmpty()))
        {
            throw new ConfigException(this + " has no value for its name " + annotation.name() + ": set the property");
        }
        from = annotation.from() == From.NOW ? Start.now() : Start.beginning();
        final ResolvableType parameter = ResolvableType.forMethodParameter(declared, 0, type);
        takesMessage = parameter.toClass() == Message.class;
        codec = codecOf(takesMessage ? parameter.getGeneric(0) : parameter, beans);
        bean = beans.getBean(beanName);
        // The proxy's method, so that @Transactional and other advice apply.
        method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        ReflectionUtils.makeAccessible(method);
    }

    private Codec<?> codecOf(final ResolvableType value, final ConfigurableListableBeanFactory beans)
    {
        final Class<?> type = value.resolve();
        if (type == null || type.isPrimitive())
        {
            throw new ConfigException(this + " must declare the class of its value, as in Order or Message<Order>");
        }
        final Codec<?> bean =
            beans.<Codec<?>>getBeanProvider(ResolvableType.forClassWithGenerics(Codec.class, value)).getIfAvailable();
        if (bean != null)
        {
            return bean;
        }
        if (type == String.class || type == byte[].class)
        {
            return type == String.class ? Codec.utf8() : Codec.bytes();
        }
        throw new ConfigException(this + " needs a codec: define a bean of type Codec<" + value + ">");
    }

    /** Identifies the listener in health details and metrics. */
    String id()
    {
        return name.isEmpty() ? place : name;
    }

    void start(final OrderedLog log)
    {
        // Spring can stop and restart a context. A listener without a name then continues where it stopped.
        final boolean continues = listener != null && (lastSequence > 0 || from.kind() == Start.Kind.NOW);
        final Start start = continues ? Start.sequence(listener.nextSequence()) : from;
        try
        {
            listener = name.isEmpty() ?
                log.listen(start, codec, this::call) : log.listen(name, from, codec, this::call);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new ConfigException(this + " cannot start: " + ex.getMessage());
        }
    }

    private void call(final Message<?> message)
    {
        ReflectionUtils.invokeMethod(method, bean, new Object[] {takesMessage ? message : message.value()});
        lastSequence = message.sequence();
        handled.increment();
    }

    /** Returns the exception that stopped the listener. */
    Optional<Throwable> failure()
    {
        final Listener current = listener;
        // A future that is not done would keep the callback of every health check.
        final boolean isStopped = current != null && current.completion().isDone();
        final Throwable failure = isStopped ? current.completion().handle((done, ex) -> ex).join() : null;
        return Optional.ofNullable(failure instanceof CompletionException ? failure.getCause() : failure);
    }

    void bindTo(final MeterRegistry registry)
    {
        FunctionCounter.builder("synod.listener.commands", handled, LongAdder::sum).tag("listener", id())
            .description("Commands that the listener has handled.").register(registry);
        Gauge.builder("synod.listener.sequence", () -> lastSequence).tag("listener", id())
            .description("The last command that the listener has handled; 0 if none since startup.").register(registry);
        Gauge.builder("synod.listener.failed", () -> failure().isPresent() ? 1 : 0).tag("listener", id())
            .description("1 if the listener has stopped because of an exception.").register(registry);
    }

    /** Waits for a running call, and saves the position. */
    @Override
    public void close()
    {
        if (listener != null)
        {
            listener.close();
        }
    }

    @Override
    public String toString()
    {
        return "@SynodListener method " + place;
    }
}
