// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Append;
import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;
import io.synod.testkit.Postgres;
import io.synod.tools.SynodCommand;
import io.synod.topics.Topic;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Sinks stay open while their cluster is restored from a backup. Every text is unique. */
@Tag("slow")
@Tag("once")
class RestoredSinkTest
{
    private static final List<String> LOGS = List.of("kept", "longer", "unopened");

    private final String members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];
    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<String> texts = new ArrayList<>();
    @TempDir
    private Path directory;
    private Postgres database;
    private DataSource dataSource;
    private SynodClient client;

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(open);
    }

    private <T extends AutoCloseable> T keep(final T resource)
    {
        open.add(0, resource);
        return resource;
    }

    @Test
    void sinksContinueUnlessTheyHaveWrittenLostRecords() throws Exception
    {
        assumeTrue(Postgres.isInstalled(), Postgres.NEEDS);
        database = keep(Postgres.launch());
        dataSource = Ledger.dataSource(database.url());
        Ledger.create(database);
        final SynodNode old = keep(SynodNode.builder(0, members, directory.resolve("old")).namedLogs().start());
        client = keep(SynodClient.builder(members).connect());
        for (final String name : LOGS)
        {
            client.logs().create(name, LogOptions.defaults()).get();
        }
        final JdbcSink main = ofLog("main", client);
        final JdbcSink kept = ofLog("kept", client.log("kept"));
        final JdbcSink longer = ofLog("longer", client.log("longer"));
        final JdbcSink unopened = keep(
            JdbcSink.ofLog("unopened", client.log("unopened"), Codec.utf8()).start(dataSource, Ledger::writeMessages));
        client.logs().create("filtered", LogOptions.defaults()).get();
        appendHiddenAndShown();
        final JdbcSink filtered = keep(JdbcSink.ofLog("filtered", client.log("filtered").filter("shown"), Codec.utf8())
            .from(Start.sequence(2)).reopenFrom(client.logs()).start(dataSource, Ledger::writeMessages));
        final JdbcSink keptTopic = ofTopic("same");
        final JdbcSink shorterTopic = ofTopic("shorter");
        appendToAll();
        synod("backup", "--members", members, directory.resolve("backup").toString());
        append(client.log("longer"));
        send("shorter", 5);
        assertAllWritten();
        // It has written nothing, but its start is after a lost record.
        JdbcSink.ofLog("late", client.log("longer"), Codec.utf8()).from(Start.now())
            .start(dataSource, Ledger::writeMessages).close();

        old.close();
        synod("restore", directory.resolve("backup").toString(), "--id", "0", "--members", members, "--dir",
            directory.resolve("new").toString());
        open.add(open.size() - 1, SynodNode.builder(0, members, directory.resolve("new")).namedLogs().start());
        // These stop while they are idle.
        final Throwable shorterFailure = assertInvalid(shorterTopic);
        final Throwable longerFailure = assertInvalid(longer);
        assertTrue(SinkFixture.failureOf(unopened).getMessage().contains("reopenFrom"));

        awaitNewCluster();
        assertTrue(main.awaitWritten(append(client), Ledger.LONG));
        assertTrue(kept.awaitWritten(append(client.log("kept")), Ledger.LONG));
        assertTrue(filtered.awaitWritten(appendHiddenAndShown(), Ledger.LONG));
        final long reused = append(client.log("longer"));
        assertThrows(SynodException.class, () -> longer.awaitWritten(reused, Ledger.LONG));
        appendToAll();
        assertInvalid(ofLog("late", client.log("longer")));
        for (final Throwable failure : List.of(shorterFailure, longerFailure))
        {
            database.execute(failure.getMessage().replaceFirst("(?s).*run: ", ""));
        }
        ofTopic("shorter");
        ofLog("longer", client.log("longer"));
        ofLog("unopened", client.log("unopened"));
        assertAllWritten();
        assertFalse(keptTopic.completion().isDone());
        Ledger.await("no obstacle", () -> keptTopic.obstacle().isEmpty() && main.obstacle().isEmpty());
    }

    /**
     * An append fails if its connection has yet to notice the restore. The main log comes first, because the client
     * then replaces the handles of all named logs.
     */
    private void awaitNewCluster() throws Exception
    {
        Ledger.await("the main log", () -> responds(client));
        for (final LogInfo log : client.logs().list("").get())
        {
            Ledger.await(log.name(), () -> responds(client.log(log.name())));
        }
    }

    private static boolean responds(final OrderedLog log) throws Exception
    {
        return log.endSequence().handle((end, ex) -> ex == null).get();
    }

    private JdbcSink ofLog(final String name, final OrderedLog log) throws Exception
    {
        final SinkBuilder<Message<String>> builder = JdbcSink.ofLog(name, log, Codec.utf8());
        return keep((log.logId() == 0 ? builder : builder.reopenFrom(client.logs()))
            .start(dataSource, Ledger::writeMessages));
    }

    private JdbcSink ofTopic(final String name) throws Exception
    {
        final Topic topic = Topics.on(client.logs()).create(name, 2).get();
        return keep(JdbcSink.ofTopic(SinkProcess.GROUP, topic, Codec.utf8()).reopenFrom(client.logs())
            .start(dataSource, Ledger::writeRecords));
    }

    private static Throwable assertInvalid(final JdbcSink sink)
    {
        final Throwable failure = assertInstanceOf(SinkException.class, SinkFixture.failureOf(sink));
        assertInstanceOf(PositionException.class, failure.getCause());
        return failure;
    }

    private String nextText()
    {
        texts.add("t" + texts.size());
        return texts.get(texts.size() - 1);
    }

    private long append(final OrderedLog log) throws Exception
    {
        return log.append(nextText(), Codec.utf8()).get();
    }

    private long appendHiddenAndShown() throws Exception
    {
        client.log("filtered").publish(Append.to("hidden", "hidden", Codec.utf8())).get();
        return client.log("filtered").publish(Append.to("shown", nextText(), Codec.utf8())).get();
    }

    private void send(final String name, final int count) throws Exception
    {
        final Topic topic = Topics.on(client.logs()).open(name).get();
        for (int i = 0; i < count; i++)
        {
            topic.partitionLog(i % 2).append(topic.producer(Codec.utf8()).encode("", nextText(), Map.of()).command())
                .get();
        }
    }

    private void appendToAll() throws Exception
    {
        append(client);
        for (final String name : LOGS)
        {
            append(client.log(name));
        }
        send("same", 2);
        send("shorter", 2);
    }

    private void assertAllWritten() throws Exception
    {
        Ledger.await("all records", () -> Ledger.total(database) >= texts.size());
        assertEquals(texts.stream().sorted().toList(), Ledger.entries(database).stream().sorted().toList());
    }

    private static void synod(final String... arguments) throws Exception
    {
        final Process command =
            JavaProcess.small(List.of("-Xmx256m"), SynodCommand.class, arguments).redirectErrorStream(true).start();
        final String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, command.waitFor(), output);
    }
}
