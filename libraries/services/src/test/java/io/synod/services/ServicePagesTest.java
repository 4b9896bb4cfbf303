// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.tools.ToolProvider;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

import io.synod.node.SynodClient;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compiles and runs the Java code of the manual's pages on services. */
@Tag("manual")
@Tag("once")
@Tag("slow")
class ServicePagesTest
{
    private static final Path PAGES = Path.of("..", "..", "docs", "programming");
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    private static Path project;

    static List<String> blocks(final String page, final String language) throws IOException
    {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$").matcher(Files.readString(PAGES.resolve(page)))
            .results().map(block -> block.group(1)).toList();
    }

    /** Applies a block of the kind {@code diff}, whose hunks are separated by empty lines. */
    static String patched(final String original, final String diff)
    {
        String source = original;
        for (final String hunk : diff.split("\n\n", -1))
        {
            assertTrue(source.contains(linesOf(hunk, "-")), hunk);
            source = source.replace(linesOf(hunk, "-"), linesOf(hunk, "+"));
        }
        return source;
    }

    private static String linesOf(final String hunk, final String sign)
    {
        return hunk.lines().filter(line -> line.startsWith(sign)).map(line -> line.substring(1) + "\n")
            .collect(Collectors.joining());
    }

    @BeforeAll
    static void compile() throws IOException
    {
        final List<String> arguments =
            new ArrayList<>(List.of("-proc:none", "-cp", CLASS_PATH, "-d", project.toString()));
        final List<String> sources = new ArrayList<>(blocks("services.md", "java"));
        sources.addAll(blocks("../reference/services.md", "java"));
        sources.add(blocks("service-state.md", "java").get(0));
        sources.add(blocks("service-state.md", "java").get(1));
        for (final String block : sources)
        {
            final String source = block.startsWith("package ") ? block :
                "package bank; import io.synod.*; import io.synod.services.*; import java.time.*;" +
                "import java.util.concurrent.*; class Futures { void run(OrderedLog log) throws Exception {" +
                block + "} }";
            final String name =
                Pattern.compile("(?:class|interface) (\\w+)").matcher(source).results().findFirst().orElseThrow()
                    .group(1);
            arguments.add(Files.writeString(project.resolve(name + ".java"), source).toString());
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
    }

    private static JavaProcess start(final String main, final String... arguments)
    {
        final JavaProcess process = new JavaProcess(main, project.resolve(main + ".log"));
        process.start(JavaProcess.command(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
            project + File.pathSeparator + CLASS_PATH, main, arguments));
        return process;
    }

    /** Returns the first block of text after a class. */
    private static String outputOf(final String page, final String main) throws IOException
    {
        return Pattern.compile("(?ms)class " + main.substring(main.indexOf('.') + 1) + " .*?^```text\n(.*?)^```$")
            .matcher(Files.readString(PAGES.resolve(page))).results().findFirst().orElseThrow().group(1);
    }

    private static void assertPrints(final String page, final String main, final String... arguments) throws IOException
    {
        final JavaProcess process = start(main, arguments);
        try
        {
            assertEquals(0, process.awaitExitCode(120), process::toString);
            final List<String> expected = outputOf(page, main).lines().toList();
            final List<String> printed = Files.readAllLines(project.resolve(main + ".log"));
            assertEquals(expected, printed.stream().filter(expected::contains).toList(), process::toString);
        }
        finally
        {
            process.kill();
        }
    }

    @Test
    void theBankWithItsMemberAndClientHasAtMostFortyLines() throws IOException
    {
        final String code = String.join("", blocks("services.md", "java").subList(0, 4));
        assertTrue(code.lines().filter(line -> !line.isBlank()).count() <= 40);
    }

    @Test
    void theClientCallsTheMember() throws Exception
    {
        final String members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];
        final JavaProcess member = start("bank.BankMember", "0", members, project.resolve("data").toString());
        try (SynodClient client = SynodClient.builder(members).connect())
        {
            // The page's client has the default timeout, and the member's startup must not use that up.
            assertTrue(client.awaitLeader(Duration.ofMinutes(2)), member::toString);
            assertPrints("services.md", "bank.BankClient", members);
        }
        finally
        {
            member.terminate();
            member.awaitEnd(60);
            member.kill();
        }
    }

    @Test
    void theBankPassesItsSimulation() throws Exception
    {
        try (URLClassLoader loader =
            new URLClassLoader(new URL[] {project.toUri().toURL()}, getClass().getClassLoader()))
        {
            final Class<?> test = loader.loadClass("bank.BankTest");
            ReflectionSupport.invokeMethod(
                test.getDeclaredMethod("moneyIsNeitherMadeNorLost"), ReflectionSupport.newInstance(test));
        }
    }

    @Test
    void theOrderBookSurvivesARestartAndHasUnderEightyLines() throws IOException
    {
        assertPrints("service-state.md", "book.OrderBook");
        assertTrue(blocks("service-state.md", "java").get(0).lines().count() < 80);
    }

    @Test
    void theAuctionPrintsItsEvents() throws IOException
    {
        assertPrints("services.md", "auction.AuctionDemo");
    }

    @Test
    void theWalletCountsEachPaymentOnce() throws IOException
    {
        assertPrints("services.md", "wallet.WalletDemo");
    }
}
