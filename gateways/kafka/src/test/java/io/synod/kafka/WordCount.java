// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;

/**
 * A Kafka Streams application that knows nothing of Synod. It counts the values of the topic {@code words} exactly
 * once, and writes the counts to the topic {@code counts}. The script {@code examples/streams} also runs this file.
 */
final class WordCount implements AutoCloseable
{
    static final String ID = "word-count";
    static final String INPUT = "words";
    static final String OUTPUT = "counts";
    static final String CHANGELOG = ID + "-totals-changelog";

    /** Fails if the application stops with an error. */
    final CompletableFuture<Void> failure = new CompletableFuture<>();

    private final KafkaStreams streams;

    WordCount(final String servers, final String stateDirectory)
    {
        final StreamsBuilder builder = new StreamsBuilder();
        builder.stream(INPUT, Consumed.with(Serdes.String(), Serdes.String()))
            .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
            .count(Materialized.as("totals")).toStream().mapValues(count -> Long.toString(count))
            .to(OUTPUT, Produced.with(Serdes.String(), Serdes.String()));
        final Properties settings = new Properties();
        settings.putAll(Map.of("application.id", ID, "bootstrap.servers", servers,
            "processing.guarantee", "exactly_once_v2", "state.dir", stateDirectory));
        streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(ex ->
        {
            failure.completeExceptionally(ex);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
    }

    /** The arguments are the brokers' addresses and a directory for the local state. */
    public static void main(final String[] args)
    {
        final WordCount application = new WordCount(args[0], args[1]);
        Runtime.getRuntime().addShutdownHook(new Thread(application::close));
        application.failure.handle((none, ex) -> ex).join().printStackTrace(System.err);
        System.exit(1);
    }

    /** Leaves the group, so that the next instance need not wait for a timeout. */
    @Override
    public void close()
    {
        streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }
}
