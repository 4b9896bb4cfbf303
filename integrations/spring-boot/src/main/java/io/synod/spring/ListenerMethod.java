// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.agrona.LangUtil;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ReflectionUtils;

import io.synod.Codec;
import io.synod.ListenerStatus;
import io.synod.Message;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.protocol.ConfigException;
import io.synod.spring.ListenerSource.Run;
import io.synod.topics.TopicRecord;

/** Validates one {@link SynodListener} method, and starts and stops the listener that calls it. */
final class ListenerMethod
{
    /** The {@link #label} of the listener method that this thread is running. */
    private static final ThreadLocal<String> RUNNING = new ThreadLocal<>();

    /** The names of the bean and the method, as in {@code billing.onOrder}. */
    private final String label;
    private final ListenerSource source;
    private final Object bean;
    private final Method method;
    private final boolean takesList;
    /** Whether the method takes a {@link Message} or a {@link TopicRecord} instead of the value. */
    private final boolean takesRecord;
    private final Codec<?> codec;
    private final LongAdder handled = new LongAdder();
    /** One listener per start of the Spring context. Stopped ones are kept, so that the metrics still count them. */
    private final List<Run> runs = new CopyOnWriteArrayList<>();
    private volatile long lastSequence;

    /** Throws a {@link ConfigException} if the method cannot be a listener. */
    ListenerMethod(
        final ConfigurableListableBeanFactory beans,
        final Codecs codecs,
        final String beanName,
        final Class<?> type,
        final Method declared,
        final SynodListener annotation)
    {
        label = beanName + '.' + declared.getName();
        source = new ListenerSource(beans, toString(), annotation);
        source.require(declared.getParameterCount() == 1 && declared.getReturnType() == void.class,
            "must return void and have one parameter: the value, or a Message or TopicRecord of it");
        source.require(beans.isSingleton(beanName), "must belong to a singleton bean: remove the bean's scope");

        final ResolvableType parameter = ResolvableType.forMethodParameter(declared, 0, type);
        takesList = source.isTopic() && parameter.toClass() == List.class;
        source.require(takesList || !source.hasMaxBatch(), "has a maxBatch, so its parameter must be a List");
        final ResolvableType element = takesList ? parameter.getGeneric(0) : parameter;
        takesRecord = element.toClass() == Message.class || element.toClass() == TopicRecord.class;
        source.require(!takesRecord || source.isTopic() == (element.toClass() == TopicRecord.class),
            "must take a TopicRecord if it reads a topic, and a Message if it reads a log");
        final ResolvableType value = takesRecord ? element.getGeneric(0) : element;
        source.require(value.resolve() != null && !value.toClass().isPrimitive(),
            "must declare the class of its value, as in Order or Message<Order>");
        codec = codecs.of(value, this);

        bean = beans.getBean(beanName);
        source.require(!isAsync(beans, bean, declared, type),
            "must not be @Async: its records would count as handled before the method has run, and its exceptions " +
            "would bypass the error policy. Remove @Async; a topic's listener can use concurrency instead");
        // Use the proxy's method, so that @Transactional and other advice apply.
        method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        ReflectionUtils.makeAccessible(method);
    }

    /** Whether Spring would run the method on another thread. Without {@code @EnableAsync}, it does not. */
    private static boolean isAsync(
        final ConfigurableListableBeanFactory beans, final Object bean, final Method method, final Class<?> type)
    {
        if (beans.containsBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME) &&
            (AnnotatedElementUtils.hasAnnotation(method, Async.class) ||
            AnnotatedElementUtils.hasAnnotation(type, Async.class)))
        {
            return true;
        }
        return bean instanceof Advised proxy && Arrays.stream(proxy.getAdvisors()).anyMatch(advisor ->
            advisor.getAdvice() instanceof AsyncExecutionInterceptor && advisor instanceof PointcutAdvisor matching &&
            matching.getPointcut().getClassFilter().matches(type) &&
            matching.getPointcut().getMethodMatcher().matches(method, type));
    }

    /** Identifies the listener in health details and metrics. */
    String id()
    {
        return source.id().isEmpty() ? label : source.id();
    }

    void start(final Cluster cluster)
    {
        try
        {
            runs.add(source.isTopic() ? source.listenToTopic(cluster, codec, takesList, this::onRecords) :
                source.listenToLog(cluster, codec, lastSequence > 0, this::onMessage));
        }
        catch (final IllegalArgumentException | SynodException ex)
        {
            throw new ConfigException(this + " cannot start: " + ex.getMessage());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new SynodException(Reason.INTERRUPTED, this + " was interrupted while it started", ex);
        }
    }

    private void onMessage(final Message<?> message)
    {
        call(takesRecord ? message : message.value());
        lastSequence = message.sequence();
        handled.increment();
    }

    private void onRecords(final List<? extends TopicRecord<?>> records)
    {
        final List<?> elements = takesRecord ? records : records.stream().map(TopicRecord::value).toList();
        call(takesList ? elements : elements.get(0));
        handled.add(records.size());
    }

    private void call(final Object argument)
    {
        RUNNING.set(label);
        try
        {
            method.invoke(bean, argument);
        }
        catch (final InvocationTargetException ex)
        {
            // Rethrow even a checked exception unwrapped, so that the error policy and dead letters see the original.
            LangUtil.rethrowUnchecked(ex.getCause());
        }
        catch (final IllegalAccessException ex)
        {
            throw new LinkageError(this + " is not accessible", ex);
        }
        finally
        {
            RUNNING.set(null);
        }
    }

    private Optional<Run> current()
    {
        return runs.isEmpty() ? Optional.empty() : Optional.of(runs.get(runs.size() - 1));
    }

    /** Returns the status of the latest run; empty until the first start. */
    Optional<ListenerStatus> status()
    {
        return current().map(run -> run.status().get());
    }

    static boolean hasFailed(final ListenerStatus status)
    {
        return status.state() == ListenerStatus.State.FAILED ||
            status.state() == ListenerStatus.State.PARTITION_STOPPED;
    }

    /** Describes why the listener has stopped or is retrying. Partitions are named only for a topic. */
    String causeOf(final ListenerStatus status)
    {
        final Optional<Throwable> fatal = status.isStalled() ? Optional.empty() : status.cause();
        return fatal.map(Throwable::toString).orElseGet(() -> status.failures().stream()
            .map(each -> !source.isTopic() ? each.cause() :
                "partition " + each.partition() + ", sequence " + each.sequence() + ": " + each.cause())
            .collect(Collectors.joining("; ")));
    }

    void bindTo(final MeterRegistry registry)
    {
        FunctionCounter.builder("synod.listener.commands", handled, LongAdder::sum).tag("listener", id())
            .description("Commands or records that the listener has handled.").register(registry);
        if (!source.isTopic())
        {
            Gauge.builder("synod.listener.sequence", () -> lastSequence).tag("listener", id())
                .description("The last command that the listener has handled; 0 if none since startup.")
                .register(registry);
        }
        Gauge.builder("synod.listener.failed", () -> status().filter(ListenerMethod::hasFailed).isPresent() ? 1 : 0)
            .tag("listener", id()).description("1 if the listener or a partition has stopped because of a failure.")
            .register(registry);
        Gauge.builder("synod.listener.stalled", () -> status().filter(ListenerStatus::isStalled).isPresent() ? 1 : 0)
            .tag("listener", id()).description("1 while the listener or a partition has been unable to read.")
            .register(registry);
        count(registry, "retries", ListenerStatus::retries, "Deliveries that repeated a failed one.");
        count(registry, "skipped", ListenerStatus::skipped, "Failed records that the error policy has skipped.");
        count(registry, "dead.letters", ListenerStatus::deadLetters, "Failed records that became dead letters.");
        count(registry, "overtaken", ListenerStatus::overtaken, "Records that retention deleted before delivery.");
    }

    private void count(
        final MeterRegistry registry, final String name, final ToLongFunction<ListenerStatus> count, final String text)
    {
        FunctionCounter.builder("synod.listener." + name, runs,
            all -> all.stream().map(run -> run.status().get()).mapToLong(count).sum())
            .tag("listener", id()).description(text).register(registry);
    }

    /**
     * Stops the listener. The future completes once running calls have returned, and the listener has saved its
     * position or handed over its partitions.
     */
    CompletableFuture<Void> stop()
    {
        final AutoCloseable listener = current().map(Run::listener).orElse(() -> {});
        if (label.equals(RUNNING.get()))
        {
            // The listener method itself is closing the context. Close on this thread, because another thread would
            // deadlock waiting for the method to return.
            BackgroundLifecycle.close(id(), listener);
            return CompletableFuture.completedFuture(null);
        }
        return BackgroundLifecycle.closeAsync(id(), listener);
    }

    @Override
    public String toString()
    {
        return "@SynodListener method " + label;
    }
}
