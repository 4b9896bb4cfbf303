// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The code on the page about topics is the code between {@code // begin} and {@code // end} here. */
@Tag("slow")
@Tag("once")
class TopicsPageTest
{
    private final CompletableFuture<String> billed = new CompletableFuture<>();

    @Test
    void theExampleDeliversItsRecord() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().start())
        {
            final SynodClient client = cluster.newClient();
            // begin
            final Topic orders = Topics.on(client.logs()).create("orders", 16).get();
            orders.producer(Codec.utf8()).send("ann", "pear").get();
            final TopicListener billing = orders.listen("billing", Codec.utf8(), this::bill);
            // end
            assertEquals("ann: pear", billed.get());
            billing.close();
            assertEquals(0, orders.group("billing").status().orElseThrow().lag());
        }
    }

    private void bill(final TopicRecord<String> record)
    {
        billed.complete(record.key() + ": " + record.value());
    }

    @Test
    void thePageShowsTheExample() throws IOException
    {
        assertEquals(
            find("(?ms)^ *// begin\n(.*?)^ *// end\n", Path.of("src/test/java/io/synod/topics/TopicsPageTest.java")),
            find("(?ms)^```java\n(?!import )(.*?)^```$", Path.of("../docs/programming/topics.md")));
    }

    private static List<String> find(final String pattern, final Path file) throws IOException
    {
        return Pattern.compile(pattern).matcher(Files.readString(file)).results()
            .map(found -> found.group(1).stripTrailing().stripIndent()).toList();
    }
}
