// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.io.OutputStream;
import java.time.Duration;
import java.util.List;

import io.synod.Codec;
import io.synod.bench.load.RunSpec;
import io.synod.node.SynodClient;
import io.synod.topics.Assignment;
import io.synod.topics.AssignmentListener;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.TopicListener;
import io.synod.topics.Topics;

/**
 * A topic consumer in a separate process, which a benchmark can kill. It prints {@link #ASSIGNED} when it is assigned
 * partitions, and runs until stdin closes.
 */
public final class ConsumerMain
{
    public static final String TOPIC = "bench";
    public static final String ASSIGNED = "ASSIGNED";
    public static final Duration LEASE = Duration.ofSeconds(2);
    public static final ConsumerOptions OPTIONS = ConsumerOptions.group("bench").withLease(LEASE);

    private ConsumerMain()
    {
    }

    /** Runs the consumer. The first argument is ignored, and the remaining ones are a {@link RunSpec}. */
    public static void main(final String[] args) throws Exception
    {
        final ConsumerOptions options = OPTIONS.withListener(new AssignmentListener()
        {
            @Override
            public void onAssigned(final List<Assignment> assignments)
            {
                System.out.println(ASSIGNED);
            }
        });
        try (SynodClient client = SynodContender.newClient(RunSpec.parse(args).setup()))
        {
            final TopicListener listener =
                Topics.on(client.logs()).open(TOPIC).get().listen(options, Codec.bytes(), record -> {});
            System.in.transferTo(OutputStream.nullOutputStream());
            listener.close();
        }
    }
}
