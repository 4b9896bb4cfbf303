// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.synod.client.loop.RawClient;
import io.synod.codecs.client.MemberStateDecoder;
import io.synod.node.RightsTable.Row;
import io.synod.transport.client.RequestInbox;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.keys.Party;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** Tries every row of {@link RightsTable} at a real member, with clients that do not check their own rights. */
@Tag("jdk25-quick")
@Tag("slow")
final class RightsTableTest
{
    /** The client whose connections, sessions and names the others try to use. */
    private static final Party OTHER = Credentials.party("other", "append,read", "");

    @TempDir
    private static Path directory;
    private static Credentials credentials;
    private static GuardedMachine machine;
    private static TestCluster cluster;

    @BeforeAll
    static void startAMemberThatHasLoggedAnError()
    {
        credentials = new Credentials(directory);
        machine = new GuardedMachine();
        // A raw client sends no request again, so the member must not step down when its disk is slow.
        cluster = new TestCluster(directory, 1, id -> machine, config ->
            credentials.setup(config.with(NodeOptions.SESSION_TIMEOUT, Duration.ofMinutes(10).toNanos())));
        cluster.leader();
        try (RawClient client = new RawClient(credentials.config(cluster, OTHER)))
        {
            final RawClient.Line line = client.connect(0);
            final UnsafeBuffer poison = new UnsafeBuffer(GuardedMachine.POISON.getBytes(StandardCharsets.US_ASCII));
            line.send(to -> to.sendAskMachine(1, 0, poison, 0, poison.capacity()));
            client.await("the error is logged", () -> line.status() != null && line.has("onAlarm"));
        }
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(cluster);
    }

    /** Every combination of rights, with and without a prefix, and the cluster's own key file. */
    static List<Party> parties()
    {
        final List<Party> all = new ArrayList<>(List.of(Party.MEMBER));
        final Party.Right[] rights = Party.Right.values();
        for (int bits = 1; bits < 1 << rights.length; bits++)
        {
            final int chosen = bits;
            final Set<Party.Right> some =
                Stream.of(rights).filter(right -> (chosen >> right.ordinal() & 1) != 0).collect(Collectors.toSet());
            all.add(Party.client("client" + bits, some));
            if (!some.contains(Party.Right.ADMINISTER))
            {
                all.add(Party.client("tenant" + bits, some, "app/"));
            }
        }
        // The same name is not enough to use a session.
        all.add(Credentials.party(OTHER.name(), "append", ""));
        return all;
    }

    @ParameterizedTest
    @MethodSource("parties")
    void aClientCanDoWhatTheTableAllowsAndNothingElse(final Party party)
    {
        try (RawClient client = new RawClient(credentials.config(cluster, party));
            RawClient other = new RawClient(credentials.config(cluster, OTHER)))
        {
            final Attempts attempts = new Attempts(party, client, other, machine);
            final Map<Row, BooleanSupplier> forbidden = new LinkedHashMap<>();
            for (final Row row : RightsTable.ROWS)
            {
                final BooleanSupplier isDone = row.attempt().apply(attempts);
                if (row.allowed().test(party))
                {
                    client.await(row + ", for " + party, isDone);
                }
                else
                {
                    forbidden.put(row, isDone);
                }
            }
            attempts.settle();

            assertEquals(List.of(),
                forbidden.keySet().stream().filter(row -> forbidden.get(row).getAsBoolean()).toList(),
                "forbidden for " + party);
        }
        assertNull(cluster.node(0).fault());
    }

    @Test
    void everyRequestHasARow() throws IOException
    {
        final Set<String> requests = new TreeSet<>();
        try (InputStream schema = MemberStateDecoder.class.getResourceAsStream("/sbe/client.xml"))
        {
            Pattern.compile("<sbe:message name=\"(\\w+)\" id=\"(\\d+)\"")
                .matcher(new String(schema.readAllBytes(), StandardCharsets.UTF_8)).results()
                .filter(message -> Integer.parseInt(message.group(2)) < MemberStateDecoder.TEMPLATE_ID ||
                    message.group(1).startsWith("Append"))
                .forEach(message -> requests.add(message.group(1)));
        }
        // These also find a request whose id is outside the schema's range for requests.
        Stream.of(RequestOutbox.class, RequestInbox.class).flatMap(type -> Stream.of(type.getMethods()))
            .map(Method::getName).forEach(name -> requests.add(name.replaceFirst("^(send|on)", "")));

        assertEquals(requests, new TreeSet<>(RightsTable.ROWS.stream().map(Row::message).toList()));
    }
}
