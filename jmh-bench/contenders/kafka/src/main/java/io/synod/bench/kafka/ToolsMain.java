// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.kafka;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import org.apache.kafka.tools.ConsumerPerformance;
import org.apache.kafka.tools.ProducerPerformance;

import io.synod.bench.load.Requests;

/**
 * The main class of the process in which {@code synod bench kafka} runs Kafka's own tools. A request is the name of a
 * tool and its arguments, and the response is the lines that the tool has printed, both separated by tabs.
 */
public final class ToolsMain
{
    private ToolsMain()
    {
    }

    public static void main(final String[] args)
    {
        // The tools format their results for the default locale.
        Locale.setDefault(Locale.ROOT);
        try
        {
            Requests.serve(request -> "OUTPUT " + run(request.split("\t")).replace('\n', '\t'));
        }
        catch (final Exception ex)
        {
            ex.printStackTrace(System.err);
            System.exit(1);
        }
        System.exit(0);
    }

    private static String run(final String[] words) throws Exception
    {
        final String[] args = Arrays.copyOfRange(words, 1, words.length);
        final ByteArrayOutputStream output = new ByteArrayOutputStream();
        final PrintStream out = System.out;
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try
        {
            switch (words[0])
            {
                case "create" -> KafkaContender.createTopics(args[0], List.of(args).subList(3, args.length),
                    Integer.parseInt(args[1]), Integer.parseInt(args[2]));
                case "delete" -> KafkaContender.deleteTopic(args[0], args[1]);
                case "compact" -> new CompactedTopic(args[0], args[1], Integer.parseInt(args[2]))
                    .create(Integer.parseInt(args[3]), Long.parseLong(args[4]));
                case "produce" -> ProducerPerformance.main(args);
                case "consume" -> ConsumerPerformance.main(args);
                default -> throw new IllegalArgumentException("unknown tool: " + words[0]);
            }
        }
        finally
        {
            System.setOut(out);
        }
        return output.toString(StandardCharsets.UTF_8);
    }
}
