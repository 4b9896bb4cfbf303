// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.security;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.kafka.KafkaCluster;
import io.synod.kafka.RawKafka;

import static io.synod.kafka.security.SampleRequests.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Sends the request of each row of {@code rights.txt} with each kind of grant, and without authenticating. */
@Tag("slow")
@Tag("once")
final class RequestRightsTest
{
    private static final Pattern ERROR_CODE = Pattern.compile("[eE]rrorCode=(-?[0-9]+)");
    private static final Set<Errors> NOT_READY = EnumSet.of(Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.NOT_COORDINATOR,
        Errors.COORDINATOR_NOT_AVAILABLE, Errors.NOT_LEADER_OR_FOLLOWER, Errors.LEADER_NOT_AVAILABLE,
        Errors.REQUEST_TIMED_OUT);
    private static final Map<Caller, RawKafka> CONNECTIONS = new EnumMap<>(Caller.class);

    private static SecuredCluster cluster;

    private enum Caller
    {
        GUEST("append,read,administer=app-orders/0 append,read,administer=app-orders2 produce=app produce=app-writer " +
            "append,read,administer=@default consume=app-order:app-billin append,read,administer=kafka-gateway"),
        PRODUCER("produce=app-orders"),
        READER("consume=app-orders consume=app-orders:other"),
        CONSUMER("consume=app-orders:app-billing"),
        NAMESAKE("consume=other:app-billing"),
        ADMIN("administer=app-orders/"),
        OWNER("append,read,administer=app-orders/"),
        FENCER("append=app-writer"),
        TENANT("append,read,administer=app-"),
        ROOT("append,read,administer=*");

        final String grants;

        Caller(final String grants)
        {
            this.grants = grants;
        }
    }

    record Row(String request, List<String> callers)
    {
        boolean allows(final Caller caller)
        {
            return caller == Caller.TENANT || caller == Caller.ROOT || callers.contains(caller.name()) ||
                callers.contains("everyone") || callers.contains("anonymous");
        }
    }

    static List<Row> rows() throws IOException
    {
        try (InputStream in = RequestRightsTest.class.getResourceAsStream("/rights.txt"))
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(" *\\| "))
                .map(cells -> new Row(cells[0], List.of(cells[1].split(" ")))).toList();
        }
    }

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception
    {
        cluster = SecuredCluster.start(directory, UnaryOperator.identity());
        for (final Caller caller : Caller.values())
        {
            CONNECTIONS.put(caller, cluster.connect(cluster.login(caller.name(), caller.grants)));
        }
    }

    @AfterAll
    static void stop()
    {
        cluster.kafka().close();
    }

    @Test
    void everyServedRequestHasARow() throws IOException
    {
        assertEquals(
            cluster.kafka().apis().all().stream().map(api -> api.key().name).sorted().toList(),
            rows().stream().map(row -> row.request.split(" ")[0]).distinct().sorted().toList(),
            "add a row to rights.txt");
    }

    @ParameterizedTest
    @MethodSource("rows")
    void onlyTheCallersOfItsRowAreServed(final Row row) throws Exception
    {
        prepare();
        final String before = state();
        final RawKafka anonymous = cluster.kafka().raw(0);
        anonymous.send(SampleRequests.of(row.request), versionOf(row.request));
        assertEquals(!row.callers.contains("anonymous"), anonymous.isClosedByGateway());
        anonymous.close();
        for (final Caller caller : Caller.values())
        {
            if (!row.allows(caller))
            {
                final String response = call(caller, row.request);
                assertFalse(isServed(row, response), caller + " got " + response);
                assertEquals(before, state(), caller + " has changed something");
            }
        }
        for (final Caller caller : Caller.values())
        {
            if (row.allows(caller))
            {
                prepare();
                KafkaCluster.await(caller + " to be served", () ->
                {
                    final String response = call(caller, row.request);
                    assertTrue(errorsOf(response).stream().noneMatch(RequestRightsTest::isDenial), response);
                    return isServed(row, response);
                });
            }
        }
    }

    @Test
    void onlyAnAdministratorCreatesATopicByNamingIt() throws Exception
    {
        prepare();
        call(Caller.ROOT, "DeleteTopics");
        for (final Caller caller : List.of(Caller.PRODUCER, Caller.CONSUMER))
        {
            assertEquals(List.of(Errors.UNKNOWN_TOPIC_OR_PARTITION), errorsOf(call(caller, "Metadata")));
        }
        assertEquals("[]", state());
        assertEquals(List.of(), errorsOf(call(Caller.ADMIN, "Metadata")));
    }

    /** Ensures that the topic exists, and that the group has an offset in it. */
    private static void prepare() throws Exception
    {
        cluster.kafka().createTopic(TOPIC, 1);
        KafkaCluster.await("a commit", () -> errorsOf(call(Caller.ROOT, "OffsetCommit")).isEmpty());
    }

    private static String state() throws Exception
    {
        final NamedLogs logs = cluster.kafka().node(0).logs();
        final List<Object> state = new ArrayList<>();
        for (final LogInfo log : logs.list(TOPIC + "/").get())
        {
            state.add(log.id() + " " + log.options());
        }
        if (!state.isEmpty())
        {
            state.add(call(Caller.ROOT, "ListOffsets"));
            state.add(call(Caller.ROOT, "OffsetFetch"));
        }
        return state.toString();
    }

    private static short versionOf(final String request)
    {
        return cluster.kafka().apis().find(SampleRequests.of(request).apiKey()).maxVersion();
    }

    /** Returns the first response that has no transient error. */
    private static String call(final Caller caller, final String request) throws Exception
    {
        final AtomicReference<String> response = new AtomicReference<>();
        KafkaCluster.await(request, () ->
        {
            response.set(CONNECTIONS.get(caller)
                .call(SampleRequests.of(request), versionOf(request), ApiMessage.class).toString());
            return errorsOf(response.get()).stream().noneMatch(NOT_READY::contains);
        });
        return response.get();
    }

    private static List<Errors> errorsOf(final String response)
    {
        return ERROR_CODE.matcher(response).results().map(code -> Errors.forCode(Short.parseShort(code.group(1))))
            .filter(error -> error != Errors.NONE).toList();
    }

    private static boolean isDenial(final Errors error)
    {
        return error.exception() instanceof AuthorizationException;
    }

    private static boolean isServed(final Row row, final String response)
    {
        assertFalse(errorsOf(response).contains(Errors.UNKNOWN_SERVER_ERROR), response);
        return row.request.endsWith("listing") ?
            response.contains("'app-") : errorsOf(response).stream().noneMatch(RequestRightsTest::isDenial);
    }
}
