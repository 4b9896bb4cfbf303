// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.core.ResolvableType;

import io.synod.Codec;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.spi.CommandTracker;
import io.synod.support.Causes;
import io.synod.topics.ProducerRecord;
import io.synod.topics.RecordId;
import io.synod.topics.Topic;

/**
 * Sends values to topics, and opens topics and named logs. The starter provides it as a bean:
 * <pre>{@code
 * synod.send("orders", order.customer(), order).get(10, TimeUnit.SECONDS);
 * }</pre>
 * {@link #topic}, {@link #log} and the first {@code send} to a topic wait for the cluster for up to 30 seconds, and
 * throw {@link SynodException} if that fails. While Spring is still creating beans, they first create a topic or log
 * that a {@link NewTopic} or {@link NewLog} bean declares, and report a failure as {@link
 * io.synod.protocol.ConfigException}. Any thread may call this class.
 */
public final class SynodTemplate
{
    private final Cluster cluster;
    private final Codecs codecs;
    private final Map<String, Topic> topics = new ConcurrentHashMap<>();

    SynodTemplate(final Cluster cluster, final Codecs codecs)
    {
        this.cluster = cluster;
        this.codecs = codecs;
    }

    /**
     * Sends a record without headers, like {@link #send(String, ProducerRecord)}.
     *
     * @param topic the topic's name.
     * @param key   selects the partition; null for none.
     * @param value may be null.
     */
    public CompletableFuture<RecordId> send(final String topic, final String key, final Object value)
    {
        return send(topic, ProducerRecord.of(key, value));
    }

    /**
     * Sends a record. Its value is encoded with the {@linkplain #codec codec} of its class; a {@link Codec} bean for a
     * supertype takes precedence over JSON. Order and failures are as for {@link io.synod.topics.Producer}, except
     * that a record that fails at once throws, and one that fails later is also logged. If the topic was
     * dropped or the cluster restored, the records in flight fail, and the next call opens the topic again.
     *
     * @param topic the topic's name.
     * @param <T>   the type of the value.
     * @return a future that completes when the record is committed. It has no timeout.
     * @throws SynodException if the topic cannot be opened, or this thread is interrupted.
     * @throws IllegalArgumentException if the record cannot be encoded.
     * @throws io.synod.UnknownOutcomeException if this thread's previous record for the partition has failed, and the
     *     application has not read its future. The next call sends again.
     */
    public <T> CompletableFuture<RecordId> send(final String topic, final ProducerRecord<T> record)
    {
        final Codec<T> codec = Codec.of(this::encode, bytes -> null);
        final Topic open = cached(topic);
        try
        {
            final CompletableFuture<RecordId> sent = open.producer(codec).send(record);
            if (sent.isCompletedExceptionally())
            {
                final Throwable failure = Causes.unwrapAll(sent.handle((id, ex) -> ex).join());
                throw failure instanceof RuntimeException unchecked ? unchecked : new CompletionException(failure);
            }
            return CommandTracker.translate(sent, id -> id, failure -> onFailure(open, failure));
        }
        catch (final SynodException ex)
        {
            forgetIfEnded(open, ex);
            throw ex;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new SynodException(Reason.INTERRUPTED, "interrupted before the record was sent to " + topic, ex);
        }
    }

    private Throwable onFailure(final Topic topic, final Throwable failure)
    {
        forgetIfEnded(topic, failure);
        // Reading the message of a failure that follows a gap would count as the caller having seen the gap.
        System.getLogger("io.synod").log(Level.ERROR,
            "a record for the " + topic + " has failed with " + Causes.reasonOf(failure),
            failure instanceof UnknownOutcomeException ? failure.getCause() : failure);
        return failure;
    }

    @SuppressWarnings("unchecked") // The codec is chosen by the value's class.
    private byte[] encode(final Object value) throws Exception
    {
        return ((Codec<Object>)codecs.ofValue(value.getClass())).encode(value);
    }

    private Topic cached(final String name)
    {
        final Topic known = topics.get(Objects.requireNonNull(name, "topic must not be null"));
        if (known != null)
        {
            return known;
        }
        final Topic opened = cluster.topic(name);
        return Objects.requireNonNullElse(topics.putIfAbsent(name, opened), opened);
    }

    private void forgetIfEnded(final Topic topic, final Throwable thrown)
    {
        if (Causes.hasReason(thrown, Reason.NO_SUCH_LOG) || Causes.hasReason(thrown, Reason.CLUSTER_REPLACED))
        {
            topics.remove(topic.name(), topic);
        }
    }

    /** Opens a topic, for example as the source of a sink or the target of dead letters. */
    public Topic topic(final String name)
    {
        return cluster.topic(name);
    }

    /** Opens a named log. */
    public OrderedLog log(final String name)
    {
        return cluster.log(name);
    }

    /**
     * Returns the codec that a listener of this type uses: the bean of type {@code Codec<T>}, UTF-8 for {@code String},
     * the bytes themselves for {@code byte[]}, and otherwise JSON with the application's Jackson mapper.
     *
     * @param <T> the type of the values.
     * @throws io.synod.protocol.ConfigException if the type has no codec.
     */
    @SuppressWarnings("unchecked") // The codec is chosen for the given type.
    public <T> Codec<T> codec(final Class<T> type)
    {
        return (Codec<T>)codecs.of(ResolvableType.forClass(type), "SynodTemplate");
    }
}
