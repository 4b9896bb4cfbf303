// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Users and their rights, as etcd's clients set them. */
@Tag("long-gateways")
@Tag("slow")
@Tag("once")
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UsersTest
{
    private static final String DENIED = "PERMISSION_DENIED: etcdserver: permission denied";

    @TempDir
    private Path directory;

    @Test
    void synodAnswersAsEtcdDoes() throws Exception
    {
        try (SynodServer synod = SynodServer.start(directory))
        {
            SideBySideTest.compareWithRecorded(synod.port(), "/auth.txt");
        }
    }

    @Test
    void etcdAnswersAsItWasRecorded() throws Exception
    {
        assumeTrue(EtcdProcess.isInstalled("etcd"), "needs etcd (Debian: etcd-server)");
        try (EtcdProcess etcd = EtcdProcess.start(directory))
        {
            SideBySideTest.compareWithRecorded(etcd.port(), "/auth.txt");
        }
    }

    private static ByteSequence bytes(final String text)
    {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    /** Tokens end when users no longer count. Clients sign in again by themselves. */
    @Test
    void clientsSignInByThemselves() throws Exception
    {
        try (SynodServer synod = SynodServer.start(directory); Caller caller = new Caller(synod.port());
            Client client = Client.builder().endpoints("http://127.0.0.1:" + synod.port())
                .user(bytes("root")).password(bytes("top")).build())
        {
            caller.callAll("Auth/UserAdd name: \"root\" password: \"top\"",
                "Auth/UserGrantRole user: \"root\" role: \"root\"");
            for (int i = 0; i < 2; i++)
            {
                caller.callAll("Auth/AuthEnable");
                client.getKVClient().put(bytes("a"), bytes("1")).get(20, TimeUnit.SECONDS);
                caller.callAll("root:top Auth/AuthDisable");
            }
        }
    }

    private static int statusOfRange(final int port, final String token) throws Exception
    {
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v3/kv/range"))
            .header("Authorization", token).POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}")).build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    /** No gateway does anything with a right that was taken before it was asked. */
    @Test
    void changesCountAtAllGatewaysAtOnce() throws Exception
    {
        try (SynodServer synod = SynodServer.start(directory); EtcdGateway other = synod.anotherGateway();
            Caller here = new Caller(synod.port()); Caller there = new Caller(other.port()))
        {
            there.callAll("KV/Put key: \"a\" value: \"1\"");
            here.callAll("Auth/UserAdd name: \"root\" password: \"top\"",
                "Auth/UserGrantRole user: \"root\" role: \"root\"",
                "Auth/UserAdd name: \"ann\" password: \"a\"", "Auth/RoleAdd name: \"a\"",
                "Auth/UserGrantRole user: \"ann\" role: \"a\"");
            there.callAll("KV/Put key: \"a\" value: \"2\"");
            here.callAll("Auth/AuthEnable");
            assertEquals("INVALID_ARGUMENT: etcdserver: user name is empty",
                there.call("KV/Put key: \"a\" value: \"3\""));

            final String root = here.tokenOf("root:top");
            final String token = here.tokenOf("ann:a");
            assertEquals(200, statusOfRange(synod.port(), root));
            assertEquals(403, statusOfRange(synod.port(), token));
            assertEquals(401, statusOfRange(synod.port(), "wrong"));
            for (int i = 0; i < LongForm.count(3, 50); i++)
            {
                here.callAll(root + " Auth/RoleGrantPermission name: \"a\" perm { permType: READWRITE key: \"a\" }");
                there.callAll(token + " KV/Put key: \"a\" value: \"4\"");
                here.callAll(root + " Auth/RoleRevokePermission role: \"a\" key: \"a\"");
                assertEquals(DENIED, there.call(token + " KV/Put key: \"a\" value: \"5\""));
            }
            assertEquals("watch_id: -1 created: true canceled: true cancel_reason: \"rpc error: code = " +
                "InvalidArgument desc = etcdserver: user name is empty\"",
                there.call("Watch 1: create_request { key: \"a\" }").replaceFirst("header \\{.*?\\} ", ""));
            here.callAll(root + " Auth/UserChangePassword name: \"ann\" password: \"b\"");
            assertEquals("UNAUTHENTICATED: etcdserver: invalid auth token", there.call(token + " KV/Range key: \"a\""));
        }
    }
}
