// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.etcd.command.EtcdCommand;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The same calls to Synod and to an etcd, by several clients: the same answers, field by field. Both servers get all
 * calls in the same order, so their revisions are the same too.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("once")
@Tag("slow")
class SideBySideTest
{
    private static final String DEBIAN_PYTHON = "/usr/bin/python3";
    private static final Pattern LEASE = Pattern.compile("\\{\"ID\":\"-?[0-9]+\"\\}");
    private static final String TOO_MANY = "INVALID_ARGUMENT: etcdserver: too many operations in txn request";
    private static final String TOO_LARGE = "INVALID_ARGUMENT: etcdserver: request is too large";

    @TempDir
    private static Path directory;
    /** Null if none is installed. */
    private static EtcdProcess etcd;
    private static SynodServer synod;

    @BeforeAll
    static void start() throws Exception
    {
        etcd = EtcdProcess.isInstalled("etcd") ? EtcdProcess.start(directory) : null;
        synod = SynodServer.start(directory);
    }

    @AfterAll
    static void stop()
    {
        synod.close();
        if (etcd != null)
        {
            etcd.close();
        }
    }

    private static void assumeEtcd()
    {
        assumeTrue(etcd != null, "needs etcd (Debian: etcd-server)");
    }

    private static List<String> lines(final String resource) throws IOException
    {
        try (InputStream in = SideBySideTest.class.getResourceAsStream(resource))
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\n  ", " ").lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        }
    }

    private static void compareWithRecorded(final int port) throws Exception
    {
        compareWithRecorded(port, "/calls.txt");
    }

    static void compareWithRecorded(final int port, final String resource) throws Exception
    {
        // Calls, each followed by its answer.
        final List<String> recorded = lines(resource);
        final List<String> differences = new ArrayList<>();
        try (Caller caller = new Caller(port))
        {
            for (int i = 0; i < recorded.size(); i += 2)
            {
                final String answer = "= " + caller.call(recorded.get(i));
                if (!answer.equals(recorded.get(i + 1)))
                {
                    differences.add(recorded.get(i) + "\n" + recorded.get(i + 1) + "\nbut here\n" + answer + "\n");
                }
            }
        }
        assertTrue(recorded.size() > 100, "calls were read");
        assertEquals("", String.join("\n", differences), differences.size() + " answers differ");
    }

    @Test
    @Order(1)
    void synodAnswersAsEtcdDoes() throws Exception
    {
        compareWithRecorded(synod.port());
    }

    @Test
    @Order(2)
    void etcdAnswersAsItWasRecorded() throws Exception
    {
        assumeEtcd();
        compareWithRecorded(etcd.port());
    }

    @Test
    @Order(3)
    void programsWithJetcdSeeWhatTheySeeOnEtcd() throws Exception
    {
        assertEquals(JetcdProgram.SEEN, new JetcdProgram().run(synod.port()));
    }

    @Test
    @Order(4)
    void programsWithJetcdSeeOnEtcdWhatWasRecorded() throws Exception
    {
        assumeEtcd();
        assertEquals(JetcdProgram.SEEN, new JetcdProgram().run(etcd.port()));
    }

    @Test
    @Order(5)
    void etcdctlPrintsTheSame() throws Exception
    {
        assumeEtcd();
        assumeTrue(EtcdProcess.isInstalled("etcdctl"), "needs etcdctl (Debian: etcd-client)");
        final List<String> differences = new ArrayList<>();
        for (final String line : lines("/etcdctl.txt"))
        {
            final String expected = etcdctl(etcd.port(), line);
            final String actual = etcdctl(synod.port(), line);
            if (!actual.equals(expected))
            {
                differences.add(line + "\n" + expected + "but here\n" + actual);
            }
        }
        assertEquals("", String.join("\n", differences));
    }

    private static String etcdctl(final int port, final String line) throws Exception
    {
        final String[] parts = line.split(" < ", 2);
        final List<String> command = new ArrayList<>(
            List.of("etcdctl", "--endpoints", "127.0.0.1:" + port, "--dial-timeout=20s", "--command-timeout=20s"));
        command.addAll(List.of(parts[0].split(" ")));
        // Its log has times, and says nothing that is not printed too.
        return run(command, parts.length == 1 ? "" : parts[1].replace("\\n", "\n"))
            .replaceAll("(?m)^\\{\"level\".*\n", "")
            .replaceAll("\"?(ClusterID|MemberID|RaftTerm|cluster_id|member_id|raft_term)\"? ?: ?[0-9]+", "$1")
            .replace(String.valueOf(port), "PORT");
    }

    private static String run(final List<String> command, final String input) throws Exception
    {
        final ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("ETCDCTL_API", "3");
        final Path out = Files.createTempFile(directory, "out", "");
        final Process process = builder.redirectErrorStream(true).redirectOutput(out.toFile()).start();
        process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
        if (!process.waitFor(30, TimeUnit.SECONDS))
        {
            process.destroyForcibly();
        }
        return Files.readString(out) + "exit code " + process.waitFor() + "\n";
    }

    @Test
    @Order(6)
    void programsInPythonSeeTheSame() throws Exception
    {
        assumeEtcd();
        assumeTrue(Files.exists(Path.of(DEBIAN_PYTHON)) &&
            run(List.of(DEBIAN_PYTHON, "-c", "import etcd3"), "").equals("exit code 0\n"),
            "needs the Python client (Debian: python3-etcd3)");
        final Path program = directory.resolve("program.py");
        try (InputStream in = SideBySideTest.class.getResourceAsStream("/program.py"))
        {
            Files.write(program, in.readAllBytes());
        }
        final String expected =
            run(List.of(DEBIAN_PYTHON, program.toString(), String.valueOf(etcd.port())), "");
        assertTrue(expected.endsWith("exit code 0\n"), expected);
        assertEquals(expected, run(List.of(DEBIAN_PYTHON, program.toString(), String.valueOf(synod.port())), ""));
    }

    @Test
    @Order(7)
    void answersInJsonAreTheSame() throws Exception
    {
        assumeEtcd();
        revokeLeases(etcd.port());
        revokeLeases(synod.port());
        final List<String> differences = new ArrayList<>();
        for (final String line : lines("/http.txt"))
        {
            final String expected = http(etcd.port(), line);
            final String actual = http(synod.port(), line);
            if (!actual.equals(expected))
            {
                differences.add(line + "\n" + expected + "\nbut here\n" + actual);
            }
        }
        assertEquals("", String.join("\n", differences));
    }

    /** The leases that earlier tests have left expire at different times on the two servers. */
    private static void revokeLeases(final int port) throws Exception
    {
        final String list = "1 POST /v3/lease/leases {}";
        final Matcher lease = LEASE.matcher(httpOnce(port, list));
        while (lease.find())
        {
            httpOnce(port, "1 POST /v3/lease/revoke " + lease.group());
        }
        assertFalse(httpOnce(port, list).contains("ID"));
    }

    /**
     * Which are too long to be written down.
     *
     * @param revision from which on they are watched: earlier ones may be forgotten.
     */
    private static List<String> longCalls(final String revision)
    {
        final List<String> calls = new ArrayList<>();
        calls.add("Lease/LeaseGrant TTL: 100 ID: 300");
        calls.add("KV/Put key: \"long\" value: \"" + "1".repeat(1_030_000) + "\" lease: 300");
        calls.add("KV/Put key: \"long\" value: \"" + "2".repeat(900_000) + "\"");
        calls.add("KV/DeleteRange key: \"long\"");
        calls.add("Watch 4: create_request { key: \"long\" start_revision: " + revision + " prev_kv: true }");
        // As long as an etcd takes them, and longer.
        calls.add("KV/Put key: \"longer\" value: \"" + "4".repeat(1_040_000) + "\"");
        calls.add("KV/Put key: \"longer\" value: \"" + "5".repeat(1_500_000) + "\" prev_kv: true");
        calls.add("KV/Put key: \"longer\" value: \"" + "6".repeat(1_580_000) + "\"");
        calls.add("KV/Range key: \"longer\"");
        calls.add("KV/Range key: \"l\" range_end: \"m\"");
        calls.add("Watch 3: create_request { key: \"longer\" start_revision: " + revision + " prev_kv: true }");
        calls.add("KV/Txn compare { key: \"longer\" target: VALUE result: GREATER value: \"5\" }" +
            " success { request_range { key: \"longer\" } } success { request_delete_range { key: \"longer\" } }");
        for (final int limit : new int[]{0, 1})
        {
            final String get = " { request_range { key: \"m\" range_end: \"z\" limit: " + limit + " } }";
            final String put = " { request_put { key: \"many\" value: \"" + limit + "\" } }";
            calls.add("KV/Txn" + (" success" + get).repeat(64));
            calls.add("KV/Txn" + (" success" + get).repeat(128) + (" failure" + get).repeat(128));
            calls.add("KV/Txn compare { key: \"many\" target: VALUE value: \"7\" } success" + put +
                (" failure" + get).repeat(60) + " failure" + put + (" failure" + get).repeat(67));
            calls.add("KV/Txn" + (" success" + get).repeat(129));
        }
        for (int i = 0; i < 3; i++)
        {
            calls.add("KV/Put key: \"" + i + "\" value: \"" + "3".repeat(400_000) + "\" lease: 300");
        }
        calls.add("KV/Txn success { request_range { key: \"0\" range_end: \"a\" } }");
        calls.add("KV/DeleteRange key: \"0\" range_end: \"a\" prev_kv: true");
        return calls;
    }

    @Test
    @Order(8)
    void longRequestsAndAnswersAreTheSame() throws Exception
    {
        try (Caller toSynod = new Caller(synod.port()); Caller toEtcd = new Caller(etcd == null ? 1 : etcd.port()))
        {
            for (final String call : longCalls(toSynod.call("KV/Range key: \"long\"").replaceAll("[^0-9]", "")))
            {
                final String answer = toSynod.call(call);
                assertTrue(answer.startsWith("header") || answer.equals(TOO_MANY) || answer.equals(TOO_LARGE),
                    () -> answer.substring(0, Math.min(200, answer.length())));
                assertFalse(answer.endsWith("null"), () -> "less came than is waited for: " + call);
                if (etcd != null)
                {
                    assertEquals(toEtcd.call(call), answer, () -> call.substring(0, Math.min(200, call.length())));
                }
            }
            final String first = toSynod.call("KV/Put key: \"often\"").replaceAll("[^0-9]", "");
            toSynod.call("KV/Put key: \"often\"");
            final String watch =
                "2 POST /v3/watch {\"create_request\":{\"key\":\"b2Z0ZW4=\",\"start_revision\":\"" + first + "\"}}";
            assertEquals(2, http(synod.port(), watch).split("\"kv\"").length - 1, "changes in the first message");
        }
    }

    @Test
    @Order(8)
    void whoAsksForTheHealthIsAnswered() throws Exception
    {
        for (final int port : etcd == null ? new int[]{synod.port()} : new int[]{synod.port(), etcd.port()})
        {
            try (Caller caller = new Caller(port))
            {
                assertEquals(ServingStatus.SERVING, HealthGrpc.newBlockingStub(caller.channel())
                    .check(HealthCheckRequest.getDefaultInstance()).getStatus());
            }
        }
        // Debian's etcd does not have these yet.
        assertEquals("200 ok", http(synod.port(), "9 GET /livez"));
        assertEquals("200 ok", http(synod.port(), "9 GET /readyz/linearizable_read"));
        assertEquals("200 [+]linearizable_read ok\n[+]serializable_read ok\nok",
            http(synod.port(), "9 GET /readyz?verbose&exclude=data_corruption"));
        assertEquals("404", http(synod.port(), "0 GET /livez/what").strip());
    }

    @Test
    @Order(9)
    void keysOfAnEtcdAreImported() throws Exception
    {
        assumeEtcd();
        assumeTrue(EtcdProcess.isInstalled("etcdctl"), "needs etcdctl (Debian: etcd-client)");
        try (Caller toEtcd = new Caller(etcd.port()); Caller toSynod = new Caller(synod.port()))
        {
            toEtcd.call("Lease/LeaseGrant TTL: 500 ID: 5001");
            for (int i = 0; i < 300; i++)
            {
                toEtcd.call("KV/Put key: \"import/" + i + "\" value: \"" + "v".repeat(100) + "\" lease: 5001");
            }
            toSynod.call("KV/DeleteRange key: \"\\000\" range_end: \"\\000\"");
            toSynod.call("Lease/LeaseRevoke ID: 101");
            toSynod.call("Lease/LeaseRevoke ID: 102");
        }
        final Path snapshot = directory.resolve("snapshot");
        assertTrue(etcdctl(etcd.port(), "snapshot save " + snapshot).endsWith("exit code 0\n"));
        assertEquals(0, EtcdCommand.execute("etcd", "import", snapshot.toString(), "--endpoint",
            "127.0.0.1:" + synod.port()));
        final String all = "get --prefix import/ --order DESCEND --sort-by CREATE";
        assertEquals(etcdctl(etcd.port(), all), etcdctl(synod.port(), all));
        assertEquals(etcdctl(etcd.port(), "get --from-key --keys-only a"),
            etcdctl(synod.port(), "get --from-key --keys-only a"));
        assertEquals(2, EtcdCommand.execute("import", snapshot.toString(), "--endpoint",
            "127.0.0.1:" + synod.port()), "the store is not empty");
    }

    @Test
    @Order(10)
    void anEtcdHasEachMetric() throws Exception
    {
        assumeEtcd();
        final Set<String> here = MetricsTest.kinds(MetricsTest.metrics(synod.port()));
        assertTrue(here.size() > 100, "there are many");
        here.removeAll(MetricsTest.kinds(MetricsTest.metrics(etcd.port())));
        assertEquals(Set.of(), here);
    }

    /** Health checks fail after a second or two. */
    private static String http(final int port, final String line) throws Exception
    {
        return Stalls.outlast(() -> httpOnce(port, line), answer -> line.contains(" GET ") && answer.startsWith("503"));
    }

    /** The JDK's newer HttpClient cannot parse the trailers that etcd sends with errors. */
    private static String httpOnce(final int port, final String line) throws Exception
    {
        final String[] parts = line.split(" ", 4);
        final HttpURLConnection connection =
            (HttpURLConnection)URI.create("http://127.0.0.1:" + port + parts[2]).toURL().openConnection();
        connection.setReadTimeout(20_000);
        connection.setRequestMethod(parts[1]);
        connection.setRequestProperty("Connection", "close");
        if (parts.length == 4)
        {
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", "application/json");
            connection.getOutputStream().write(parts[3].getBytes(StandardCharsets.UTF_8));
        }
        final int status = connection.getResponseCode();
        try (BufferedReader body = new BufferedReader(new InputStreamReader(
            status < 400 ? connection.getInputStream() : connection.getErrorStream(), StandardCharsets.UTF_8)))
        {
            return status + " " + body.lines().limit(Integer.parseInt(parts[0])).collect(Collectors.joining("\n"))
                .replaceAll("\"(cluster_id|member_id|raft_term)\":\"[0-9]+\",?", "");
        }
    }
}
