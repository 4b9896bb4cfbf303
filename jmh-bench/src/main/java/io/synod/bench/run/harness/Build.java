// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.bench.floor.Floor;
import io.synod.bench.synod.EmbeddedSynod;
import io.synod.bench.system.Contender;
import io.synod.testkit.JavaProcess;

/**
 * A contender, which is one of the compared systems, with the classes that its processes run.
 *
 * @param name      the name of its column in a report. For an older Synod, it ends with the version.
 * @param flagsFile the file of JVM flags that the {@code synod} script gives to members; null if there is none.
 */
public record Build(String name, Contender contender, String classPath, String flagsFile)
{
    public static final String RIVAL = "aeron-cluster";
    public static final String EMBEDDED_RIVAL = "jgroups";
    public static final String JRAFT = "jraft";
    /** The name of the baseline that uses plain Aeron, without a consensus protocol or a disk. */
    public static final String BARE = "aeron";

    private static final Set<String> SYNOD_BASED = Set.of(
        "synod", "embedded", "conditional", "store", "topic", "numbered-topic", "gateway", "zookeeper-gateway",
        "kafka-gateway");
    private static final Pattern VERSIONED = Pattern.compile("(.*)-(\\d+\\..*)");
    private static final Map<String, String> TITLES = Map.of("synod", "Synod", "kafka-gateway", "Synod (gateway)",
        RIVAL, "Aeron Cluster", BARE, "Bare Aeron", Floor.NAME, "Floor", "kafka", "Kafka",
        "nats", "JetStream", EmbeddedSynod.NAME, "Synod", EMBEDDED_RIVAL, "JGroups", JRAFT, "SOFAJRaft");

    public static boolean isSynod(final String contender)
    {
        return SYNOD_BASED.contains(contender);
    }

    /** Whether a name belongs to an older Synod. */
    public static boolean isOlder(final String name)
    {
        return VERSIONED.matcher(name).matches();
    }

    /** The heading for a name, as in the documentation. */
    public static String title(final String name)
    {
        final Matcher older = VERSIONED.matcher(name);
        return older.matches() ? title(older.group(1)) + " " + older.group(2) : TITLES.getOrDefault(name, name);
    }

    /** All JVM flags of its processes. */
    public List<String> flags(final List<String> jvmOptions)
    {
        return Stream.of(Stream.ofNullable(flagsFile).map(file -> "-XX:Flags=" + file), jvmOptions.stream(),
            contender.jvmOptions().stream()).flatMap(each -> each).toList();
    }

    /** Lists the JVM flags of its processes, including flags from environment variables. */
    public String describeFlags(final List<String> jvmOptions)
    {
        final List<String> command = JavaProcess.command(flags(jvmOptions), "", "").command();
        return "`" + String.join(" ", command.subList(1, command.lastIndexOf("-cp"))) + "`" +
            Stream.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS").filter(System.getenv()::containsKey)
                .map(variable -> ", `" + variable + "=" + System.getenv(variable) + "`").collect(Collectors.joining());
    }
}
