// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.synod.Codec;
import io.synod.ErrorPolicy;
import io.synod.Listener;
import io.synod.ListenerStatus;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.protocol.ConfigException;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.TopicListener;
import io.synod.topics.TopicRecord;

/**
 * Validates the attributes of a {@link SynodListener} annotation, and starts the listeners that they describe. An
 * attribute that is not set is an empty string.
 */
final class ListenerSource
{
    private final ConfigurableListableBeanFactory beans;
    /** The name of the annotated method, for error messages. */
    private final String owner;
    private final String topic;
    private final String group;
    private final String concurrency;
    private final String maxBatch;
    private final String options;
    private final String errorPolicy;
    private final String log;
    private final String name;
    /** Empty for the default of a log or of a topic. */
    private final Optional<Start> from;
    /** The log listener that was started last; null until the first start, and for a topic. */
    private volatile Listener lastListener;

    /** A log listener or topic listener that has started. */
    record Run(Supplier<ListenerStatus> status, AutoCloseable listener)
    {
    }

    ListenerSource(final ConfigurableListableBeanFactory beans, final String owner, final SynodListener annotation)
    {
        this.beans = beans;
        this.owner = owner;
        topic = resolve("topic", annotation.topic());
        group = resolve("group", annotation.group());
        concurrency = resolve("concurrency", annotation.concurrency());
        maxBatch = resolve("maxBatch", annotation.maxBatch());
        options = resolve("options", annotation.options());
        errorPolicy = resolve("errorPolicy", annotation.errorPolicy());
        log = resolve("log", annotation.log());
        name = resolve("name", annotation.name());
        from = switch (annotation.from())
        {
            case DEFAULT -> Optional.empty();
            case BEGINNING -> Optional.of(Start.beginning());
            case OLDEST -> Optional.of(Start.oldest());
            case NOW -> Optional.of(Start.now());
        };

        require(isTopic() || (group + concurrency + maxBatch + options).isEmpty(),
            "needs a topic for its group, concurrency, maxBatch or options; a log has one reader for each name");
        require(!isTopic() || (log + name).isEmpty(), "reads a topic, so it takes a group, and no log or name");
        require(!isTopic() || group.isEmpty() != options.isEmpty(),
            "needs either a group, as in group = \"billing\", or options, which have their group");
        require((concurrency + maxBatch).matches("\\d*") && concurrency.length() < 10 && maxBatch.length() < 10,
            "needs a positive number for concurrency and maxBatch");
        requireBean(options, ConsumerOptions.class);
        requireBean(errorPolicy, ErrorPolicy.class);
    }

    private String resolve(final String attribute, final String text)
    {
        final String value = beans.resolveEmbeddedValue(text);
        require(value != null && !value.contains("${") && value.isEmpty() == text.isEmpty(),
            "has no value for its " + attribute + " " + text + ": set the property");
        return value;
    }

    private void requireBean(final String bean, final Class<?> type)
    {
        require(bean.isEmpty() || (beans.containsBean(bean) && beans.isTypeMatch(bean, type)),
            "needs a bean named '" + bean + "' of type " + type.getSimpleName() + ": define it");
    }

    void require(final boolean condition, final String problem)
    {
        if (!condition)
        {
            throw new ConfigException(owner + " " + problem);
        }
    }

    boolean isTopic()
    {
        return !topic.isEmpty();
    }

    boolean hasMaxBatch()
    {
        return !maxBatch.isEmpty();
    }

    /** Identifies the listener's saved position, as in {@code orders:billing}; empty if it has none. */
    String id()
    {
        final String reader = group + name;
        return reader.isEmpty() || (topic + log).isEmpty() ? reader : topic + log + ':' + reader;
    }

    /** Starts a log listener. {@code hasHandled} is whether an earlier run has handled a command. */
    <T> Run listenToLog(
        final Cluster cluster, final Codec<T> codec, final boolean hasHandled, final Consumer<Message<T>> handler)
    {
        final OrderedLog source = log.isEmpty() ? cluster.mainLog() : cluster.log(log);
        final ErrorPolicy policy =
            errorPolicy.isEmpty() ? ErrorPolicy.stop() : beans.getBean(errorPolicy, ErrorPolicy.class);
        final Start start = from.orElse(Start.beginning());
        // Spring can stop and restart a context. A listener without a name then continues where it stopped.
        final boolean continues = lastListener != null && (hasHandled || start.kind() == Start.Kind.NOW);
        final Listener listener = name.isEmpty() ?
            source.listen(continues ? Start.position(lastListener.position()) : start, codec, policy, handler) :
            source.listen(name, start, codec, policy, handler);
        lastListener = listener;
        return new Run(listener::status, listener);
    }

    <T> Run listenToTopic(
        final Cluster cluster, final Codec<T> codec, final boolean inBatches,
        final Consumer<List<TopicRecord<T>>> handler) throws InterruptedException
    {
        final ConsumerOptions all = consumerOptions();
        final TopicListener listener = inBatches ? cluster.topic(topic).listenInBatches(all, codec, handler) :
            cluster.topic(topic).listen(all, codec, record -> handler.accept(List.of(record)));
        return new Run(listener::status, listener);
    }

    private ConsumerOptions consumerOptions()
    {
        ConsumerOptions all =
            options.isEmpty() ? ConsumerOptions.group(group) : beans.getBean(options, ConsumerOptions.class);
        all = concurrency.isEmpty() ? all : all.withThreads(Integer.parseInt(concurrency));
        all = maxBatch.isEmpty() ? all : all.withMaxBatch(Integer.parseInt(maxBatch));
        all = errorPolicy.isEmpty() ? all : all.withErrorPolicy(beans.getBean(errorPolicy, ErrorPolicy.class));
        all = from.isEmpty() ? all : all.withStart(from.get());
        // Spring's shutdown hook stops the listener, in the right lifecycle phase.
        return all.withoutShutdownHook();
    }
}
