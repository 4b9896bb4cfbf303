// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import io.synod.Codec;
import io.synod.annotation.Internal;
import io.synod.store.Store;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Opens and closes consumers without threads and without blocking, so that a simulation can run them. */
@Internal
public final class SimulatedConsumers
{
    private SimulatedConsumers()
    {
    }

    /**
     * Like {@link Topic#consumer}, for a group that exists. Poll the consumer with a timeout of zero.
     *
     * @param store opened on {@link Topic#groupsLog} with the simulation's executor and clock. The consumer closes it.
     */
    public static <T> TopicConsumer open(
        final Topic topic,
        final Store store,
        final ConsumerOptions options,
        final Codec<T> codec,
        final Consumer<TopicRecord<T>> onRecord)
    {
        final Readers<T> readers = new Readers<>(topic, codec, onRecord, options.listener());
        return new TopicConsumer(topic, readers, new GroupMember(topic, store, options, readers));
    }

    /** Like {@link TopicConsumer#close}, between two polls. The future fails if the last commit does. */
    public static CompletableFuture<Void> close(final TopicConsumer consumer)
    {
        return consumer.closeAsync();
    }
}
