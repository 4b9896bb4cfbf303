// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.store.StoreMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What etcd's clients see when there is no heap for more keys: the same as of an etcd with a quota (3.4.23). */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("once")
class FullStoreTest
{
    private static final long LIMIT = 100_000;
    private static final String PUT = "KV/Put key: \"key%d\" value: \"" + "x".repeat(10_000) + "\"";
    private static final String REFUSED = "RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded";

    @TempDir
    private Path directory;

    @Test
    void aFullStoreIsAnEtcdWithoutSpace() throws Exception
    {
        final NodeSetup config = SynodNode.builder(0, FreePorts.members(1), directory.resolve("member")).setup();
        try (SynodNode node =
            SynodNode.builder(config).stateMachine(StoreMachine.withLimit(LIMIT)).start();
            EtcdGateway gateway = EtcdGateway.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), node);
            Caller caller = new Caller(gateway.port()))
        {
            assertTrue(node.awaitLeader(Duration.ofSeconds(30)), "there is a leader");
            assertEquals("200 {\"health\":\"true\"}",
                Stalls.outlast(() -> health(gateway.port()), answer -> answer.startsWith("503")));
            final String empty = caller.call("Maintenance/Status");
            assertTrue(empty.contains("dbSize: 4096"), empty);
            final String set = caller.call("Maintenance/Alarm action: ACTIVATE alarm: NOSPACE");
            assertTrue(set.startsWith("UNIMPLEMENTED: synod: an alarm cannot be set"), set);
            String answer = "";
            for (int i = 0; i < 100 && !REFUSED.equals(answer); i++)
            {
                answer = caller.call(String.format(PUT, i));
            }

            assertEquals(REFUSED, answer);
            assertEquals(REFUSED, caller.call("Lease/LeaseGrant TTL: 60"));
            assertEquals("alarms { memberID: 1 alarm: NOSPACE }", caller.call("Maintenance/Alarm"));
            final String status = caller.call("Maintenance/Status");
            assertTrue(status.contains("errors: \"memberID:1 alarm:NOSPACE \""), status);
            assertEquals("503 {\"health\":\"false\"}", health(gateway.port()));
            caller.enableWithRoot();
            assertEquals("503 {\"health\":\"false\"}", health(gateway.port()), "a probe has no user");
            caller.callAll("root:top Auth/AuthDisable");

            final String deleted = caller.call("KV/DeleteRange key: \"key\" range_end: \"kez\"");
            assertTrue(deleted.contains("deleted: "), deleted);
            assertEquals("", caller.call("Maintenance/Alarm"));
            final String put = caller.call(String.format(PUT, 1));
            assertTrue(put.startsWith("header"), put);
        }
    }

    private static String health(final int port) throws Exception
    {
        final HttpResponse<String> response = HttpClient.newHttpClient().send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/health")).build(),
            HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().strip();
    }
}
