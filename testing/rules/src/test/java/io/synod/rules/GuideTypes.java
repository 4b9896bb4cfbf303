// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import static java.util.Map.entry;

/** Finds the types that the main guides use: the pages in the column "Read" of the manual's index. */
final class GuideTypes
{
    private static final Path DOCS = SourceTree.root().resolve("docs");
    private static final Pattern TABLE = Pattern.compile("(?m)^\\| \\w+ \\| Read \\|.*\\n((?:\\|.*\\n)+)");
    private static final Pattern SECOND_CELL = Pattern.compile("(?m)^\\|[^|]*\\|([^|]*)");
    private static final Pattern LINK = Pattern.compile("]\\(([^)#]+)");
    private static final Pattern EXAMPLE = Pattern.compile("(?s)```(?:java|diff)\\n(.*?)```");
    private static final Pattern NAME = Pattern.compile("\\b([A-Z]\\w+)");
    private static final Pattern EXCEPTION = Pattern.compile("`(\\w+Exception)`");
    /** Builders, results and the types of lambdas, which an example uses without their names, and the code for each. */
    private static final Map<String, String> INFERRED = Map.ofEntries(
        entry("BatchHandler", "Archive::insert"),
        entry("Change", "store.watch("),
        entry("ClientBuilder", "SynodClient.builder("),
        entry("Event", "event.value()"),
        entry("EventStream", "client.listen("),
        entry("KafkaGatewayConfig", "EmbeddedKafka.start(config"),
        entry("ListenerStatus", "listener.status()"),
        entry("Message", "message.value()"),
        entry("NamedLogs", "client.logs()"),
        entry("NodeBuilder", "SynodNode.builder("),
        entry("Reason", "failure.reason()"),
        entry("RecordId", "println(producer.send("),
        entry("SinkBuilder", "JdbcSink.ofTopic("),
        entry("SkipHandler", ".skipFailedRecords("),
        entry("WatchListener", "store.watch("));

    private GuideTypes()
    {
    }

    /** Returns the simple names of the types in the guides' examples, and of the exceptions that their text names. */
    static Set<String> simpleNames() throws IOException
    {
        final List<String> index = List.of(Files.readString(DOCS.resolve("README.md")));
        final Set<String> names = new HashSet<>();
        for (final String link : find(LINK, find(SECOND_CELL, find(TABLE, index))))
        {
            final List<String> page = List.of(Files.readString(DOCS.resolve(link)));
            final List<String> examples = find(EXAMPLE, page);
            final String code = String.join("", examples);
            names.addAll(find(NAME, examples));
            names.addAll(find(EXCEPTION, page));
            INFERRED.keySet().stream().filter(type -> code.contains(INFERRED.get(type))).forEach(names::add);
        }
        return names;
    }

    private static List<String> find(final Pattern pattern, final List<String> texts)
    {
        return texts.stream().flatMap(text -> pattern.matcher(text).results()).map(found -> found.group(1)).toList();
    }
}
