// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import io.synod.Codec;
import io.synod.SynodException;

/** How records reach the application. A handler of single records gets batches of one. */
record Delivery<T>(Codec<T> codec, int maxBatch, Consumer<List<TopicRecord<T>>> handler)
{
    /**
     * Thrown by a handler that has failed for a reason that has nothing to do with its records. The poll then fails
     * with this exception's cause, and the error policy is not applied.
     */
    static final class Aborted extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        Aborted(final SynodException failure)
        {
            super(failure);
        }
    }

    Delivery
    {
        Objects.requireNonNull(codec, "codec must not be null");
    }

    static <T> Delivery<T> ofRecords(final Codec<T> codec, final Consumer<TopicRecord<T>> onRecord)
    {
        Objects.requireNonNull(onRecord, "onRecord must not be null");
        return new Delivery<>(codec, 1, batch -> onRecord.accept(batch.get(0)));
    }

    static <T> Delivery<T> ofBatches(
        final ConsumerOptions options, final Codec<T> codec, final Consumer<List<TopicRecord<T>>> onBatch)
    {
        Objects.requireNonNull(options, "options must not be null");
        return new Delivery<>(codec, options.maxBatch(), Objects.requireNonNull(onBatch, "onBatch must not be null"));
    }
}
