// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Feeds each house rule something bad, and something that only looks bad. */
@Tag("manual")
class HouseRulesTest
{
    private static final String HEADER = "// SPDX-License-Identifier: Apache-2.0\n";
    private static final String CORE = "paxos-core/src/main/java/io/synod/role/Acceptor.java";
    private static final String TEST = "testing/simulator/src/test/java/io/synod/simulator/SomeTest.java";

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "a clock in the core              | final long nowNs = System.nanoTime();",
        "a clock in the core              | final long nowMs = System.currentTimeMillis();",
        "chance in the core               | import java.util.Random;",
        "chance in the core               | final int i = ThreadLocalRandom.current().nextInt();",
        "chance in the core               | final double d = Math.random();",
        "threads in the core              | synchronized (this)",
        "threads in the core              | Thread.onSpinWait();",
        "threads in the core              | import java.util.concurrent.atomic.AtomicLong;",
        "files or sockets in the core     | import java.io.File;",
        "files or sockets in the core     | import java.nio.file.Path;",
        "files or sockets in the core     | import java.net.URI;",
        "output from the core             | System.out.println(slot);",
        "output from the core             | import org.slf4j.Logger;",
        "java.util in the core            | import java.util.HashMap;",
        "java.util in the core            | import java.util.List;",
        "java.util in the core            | import java.util.*;",
        "a stream in the core             | slots.stream().count();",
        "codecs in the core               | import io.synod.codecs.AcceptDecoder;",
        "a word of another glossary       | private long commitIndex;",
        "a word of another glossary       | private long committedThrough;",
        "a word of another glossary       | long currentTerm;",
        "a word of another glossary       | long viewNumber;",
        "a word of another glossary       | void appendToWal(final long opNumber)",
        "a word of another glossary       | long correlationId;",
        "a word of another glossary       | COMMIT_INDEX",
        "a word of another glossary       | journal.commit();",
        "a reply that vouches for state   | outbox.sendPromise(from, ballot);",
        "a reply that vouches for state   | outbox .sendAccepted(from, ballot);",
        "an error recognized by its text  | return ex.getMessage().contains(FULL);",
        "an error recognized by its text  | return String.valueOf(ex.getMessage()).endsWith(FULL);",
        "an error recognized by its text  | return FULL.equals(causeOf(ex).getMessage());",
        "a second way to do one thing     | @Deprecated void old();",
        "unfinished work                  | int i; // TODO later",
    })
    void catchesInTheCore(final String rule, final String badLine)
    {
        assertCaught(rule, CORE, badLine);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "a test that waits for the clock  | Thread.sleep(10);",
        "a test that waits for the clock  | LockSupport.parkNanos(10);",
        "a test switched off              | @Disabled",
        "a test switched off              | @Ignore",
        "a mocking library                | import static org.mockito.Mockito.mock;",
        "a test named with 'should'       | void shouldNack()",
        "a test named with 'should'       | void acceptorShouldNack()",
    })
    void catchesInTests(final String rule, final String badLine)
    {
        assertCaught(rule, TEST, badLine);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "import java.util.Arrays;",
        "bufferClaim.commit();",
        "final String s = \"System.nanoTime() HashMap commitIndex TODO\";",
        "// unlike System.nanoTime() or a commitIndex of a HashMap",
        "/** A wal, a term and a viewNumber, in other people's words. */",
        "boolean sendPromise(int from, long ballot);",
        "private final ReplicaView replicaView;",
        "determine(terminal, review);",
    })
    void leavesAloneInTheCore(final String goodLine)
    {
        assertEquals(List.of(), HouseRules.check(SourceFile.of(CORE, HEADER + goodLine + "\n")));
    }

    @Test
    void letsTheGateSend()
    {
        final String path = CORE.replace("Acceptor", "DurabilityGate");
        assertEquals(List.of(), HouseRules.check(SourceFile.of(path, HEADER + "outbox.sendPromise(from);\n")));
    }

    @Test
    void catchesPathsOfOneMachineInAnyFile()
    {
        final String root = "/" + "home/";
        assertCaught("names a path of one machine", "README.md", "see " + root + "me/synod");
        assertEquals(List.of(), HouseRules.check(SourceFile.of("README.md", "see target" + root + "me")));
    }

    @Test
    void catchesRegistriesInAnyFile()
    {
        assertCaught("names a package registry", "pom.xml", "https://repo1" + ".maven.example/x");
    }

    @Test
    void catchesPackageInfoWithoutItsArrows()
    {
        assertCaught("package-info without its arrows", CORE.replace("Acceptor", "package-info"), "package x;");
    }

    @Test
    void catchesMissingLicenceHeader()
    {
        final List<Finding> findings = HouseRules.check(SourceFile.of(CORE, "package io.synod.role;\n"));
        assertTrue(findings.toString().contains("no licence header"), findings::toString);
    }

    @Test
    void catchesArrowsUpward()
    {
        final List<Finding> findings = PackageRules.check(List.of(
            inPackage("port", "import io.synod.role.Acceptor;"), packageInfo("port")));
        assertEquals(1, findings.size(), findings::toString);
        assertTrue(findings.get(0).rule().startsWith("an arrow upward: io.synod.port -> io.synod.role"));
    }

    @Test
    void catchesArrowsWithoutImport()
    {
        final List<Finding> findings = PackageRules.check(List.of(
            inPackage("protocol", "final io.synod.port.Outbox outbox;"), packageInfo("protocol")));
        assertEquals(1, findings.size(), findings::toString);
    }

    @Test
    void catchesCirclesOfPackages()
    {
        final List<Finding> findings = PackageRules.check(List.of(
            inPackage("a", "import io.synod.b.B;"), packageInfo("a"),
            inPackage("b", "import static io.synod.c.C.go;"), packageInfo("b"),
            inPackage("c", "import io.synod.a.*;"), packageInfo("c"),
            inPackage("d", "import io.synod.a.A;"), packageInfo("d")));
        assertEquals(3, findings.size(), findings::toString);
        assertTrue(findings.stream().allMatch(finding -> finding.rule().startsWith("a circle of packages")));
    }

    @Test
    void catchesPackagesWithoutPackageInfo()
    {
        final List<Finding> findings = PackageRules.check(List.of(inPackage("a", "")));
        assertEquals("a package without package-info", findings.get(0).rule());
    }

    @Test
    void catchesAPackageInTwoModules()
    {
        final List<Finding> findings = PackageRules.check(List.of(packageInfo("a"),
            SourceFile.of("node/src/main/java/io/synod/a/package-info.java", HEADER + "package io.synod.a;\n")));
        assertEquals("a package in two modules: io.synod.a", findings.get(0).rule());
    }

    @Test
    void catchesClientCodeThatUsesServerCode()
    {
        final List<Finding> findings = LayerRules.check(List.of(
            inModule("node", "member", ""), inModule("client", "handle", ""), inModule("log-store", "journal", ""),
            inModule("client", "client.logs", "import io.synod.member.Member; import io.synod.handle.Handle;"),
            inModule("node", "catalog", "import io.synod.journal.Journal;"),
            inModule("node", "logs", "import io.synod.member.Member; import io.synod.catalog.Catalog;")));
        assertEquals(List.of("client code uses io.synod.member", "client code uses io.synod.journal"),
            findings.stream().map(Finding::rule).toList());
    }

    @Test
    void catchesInternalTypesOfTheLogInEveryModuleAboveIt()
    {
        final String imports = "import io.synod.hidden.Some; import io.synod.support.Some; import io.synod.spi.Some; " +
            "import io.synod.open.Some; import io.synod.own.Some; import io.synod.Listed; import io.synod.Marked; " +
            "import io.synod.codecs.Generated;";
        for (final String module : List.of("libraries/x", "gateways/x", "integrations/x"))
        {
            assertEquals(
                Stream.of("hidden.Some", "Marked", "codecs.Generated")
                .map(type -> module + " uses the log's internal io.synod." + type).toList(),
                layerFindings(inModule(module, "own", "@Internal"), inModule(module, "user", imports)));
        }
        assertEquals(List.of(), layerFindings(inModule("gateways/x", "x.command", imports)));
        assertEquals(List.of(), layerFindings(inModule("tools", "tools", imports)));
        assertEquals(4, layerFindings(inModule("libraries/services", "command", imports)).size());
    }

    @Test
    void catchesInternalMethodsThatTheSpiDoesNotList()
    {
        assertEquals(
            Stream.of("Open.hiddenHook", "Open.hiddenHook", "Open.peek")
            .map(method -> "libraries/services uses the log's internal " + method).toList(),
            layerFindings(
            inModule("libraries/services", "a", "a.listedHook(); a.hiddenHook(); f(a::hiddenHook); queue.peek();"),
            inModule("libraries/services", "b", "Open a; a.peek(); a.plainMethod();")));
    }

    @Test
    void catchesStringsInTheLogThatNameSomethingAboveIt()
    {
        final List<String> bad = List.of("store", "a log of kind 'atomic-target'", "atomic.appender", "topic.id",
            "outbox", "use BigHelper.unwrap", "io.synod.topics.Other", "add synod-partitions to the class path");
        final List<String> good = List.of("cannot store it", "of a topic. Then", "synod topic alter", "io.synod.");
        final String strings = Stream.concat(bad.stream(), good.stream()).collect(Collectors.joining("\", \""));
        final List<Finding> findings = NameRules.check(List.of(
            inModule("libraries/partitions", "topics",
            "String KIND = \"atomic-target\"; options.property(BigHelper.KEY);"),
            inModule("libraries/state-machines", "store",
            "implements MachineKind { String NAME = \"store\"; }"),
            SourceFile.of("libraries/partitions/src/main/java/io/synod/topics/BigHelper.java",
            "package io.synod.topics;\npublic class BigHelper { String KEY = \"atomic.appender\"; }"),
            SourceFile.of("api/src/main/java/io/synod/spi/ReservedProperties.java",
            "package io.synod.spi;\nString A = \"topic.\"; String B = \"outbox\";"),
            inModule("tools", "tools", "f(\"" + strings + "\");"),
            inModule("node", "logs", "f(\"" + strings + "\"); // \"store\"")));
        assertEquals(bad, findings.stream().map(finding -> finding.rule().split(": ", 2)[1]).toList());
    }

    private static List<String> layerFindings(final SourceFile... users)
    {
        final String api = "api/src/main/java/io/synod/";
        final List<SourceFile> files = new ArrayList<>(List.of(
            inModule("node", "hidden", "@Internal"), inModule("api", "support", "@Internal"),
            inModule("api", "open", ""),
            SourceFile.of(api + "spi/package-info.java",
            "/** {@code io.synod.Listed}, {@code Open.listedHook} */\n@Internal\npackage io.synod.spi;"),
            SourceFile.of(api + "Listed.java", "package io.synod;\n@Internal\nclass Listed"),
            SourceFile.of(api + "Marked.java", "package io.synod;\n@Internal\nclass Marked"),
            SourceFile.of(api + "Open.java", "package io.synod;\n    @Internal\n    void listedHook();\n" +
            "    @Internal\n    @Override\n    List<A> hiddenHook(int a);\n    void plainMethod();\n" +
            "    @Internal\n    byte[] peek();")));
        files.addAll(List.of(users));
        return LayerRules.check(files).stream().map(Finding::rule).toList();
    }

    @Test
    void namesTheLineAndWhatToDoInstead()
    {
        final SourceFile file = SourceFile.of(CORE, HEADER + "\n/* two\n lines */ int i = Math.random();\n");
        assertEquals(CORE + ":4: chance in the core: Math.random\n    instead: " +
            "a seeded generator whose seed is configuration", HouseRules.check(file).get(0).toString());
    }

    @Test
    void blanksLiteralsAndComments()
    {
        assertEquals("a =        ; b =    ; c\nd =   \n   \n   ;",
            SourceText.codeOf("a = \"\\\"//x\"; b = '\"'; c\nd = /*\n * \n*/ ;"));
        assertEquals("s =    \n    \n   ; t", SourceText.codeOf("s = \"\"\"\n \"x \n\"\"\"; t"));
    }

    private static void assertCaught(final String rule, final String path, final String badText)
    {
        final List<Finding> findings = HouseRules.check(SourceFile.of(path, HEADER + badText + "\n"));
        assertEquals(1, findings.stream().filter(finding -> finding.rule().startsWith(rule)).count(),
            () -> rule + " in: " + badText + " gave " + findings);
    }

    private static SourceFile inPackage(final String room, final String line)
    {
        return inModule("paxos-core", room, line);
    }

    private static SourceFile inModule(final String module, final String room, final String line)
    {
        final String path = module + "/src/main/java/io/synod/" + room + "/Some.java";
        return SourceFile.of(path, HEADER + "package io.synod." + room + ";\n\n" + line + "\n");
    }

    private static SourceFile packageInfo(final String room)
    {
        final String path = "paxos-core/src/main/java/io/synod/" + room + "/package-info.java";
        return SourceFile.of(path, HEADER + "/** May import little. */\npackage io.synod." + room + ";\n");
    }
}
