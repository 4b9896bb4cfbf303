// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.store.Store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Passwords and tokens at running gateways. */
@Tag("slow")
@Tag("once")
class SignInTest
{
    /** Stored users with a PBKDF2 hash and no issuers: authentication is enabled, and root has the password "top". */
    private static final String RELEASED_USERS =
        "AAAAAAAAAAMBAQAAAAAAAAADeb1sFsfNGhaITBWSOiTfXR61j3HEGPM36mTqjqCN9EQAAAABPgoEcm9vdBIwB9rYza" +
        "UAa/9IDbuT+PwOvrs/xVt824KJRps05akrhtYgAnCbYexTuwyGmEpPiB0jGgRyb290AAAAAA==";
    /** What that gateway computed from those bytes alone. */
    private static final String RELEASED_TOKEN = "cm9vdA.ZBTCKxx-pB736yFtviadJLh2DYLJCWQrQdW_YaL0x4Q";
    /** The password "U*U", hashed by crypt(3). */
    private static final String HASHED = Base64.getEncoder().encodeToString(
        "$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW".getBytes(StandardCharsets.US_ASCII));
    private static final String WRONG_PASSWORD =
        "INVALID_ARGUMENT: etcdserver: authentication failed, invalid user ID or password";

    private SynodServer synod;
    private Caller caller;

    @BeforeEach
    void start(@TempDir final Path directory) throws Exception
    {
        synod = SynodServer.start(directory);
        caller = new Caller(synod.port());
    }

    @AfterEach
    void stop()
    {
        caller.close();
        synod.close();
    }

    /** Runs alone: without C2, a PBKDF2 hash takes seconds of CPU, and a call times out after seven. */
    @Tag("alone")
    @Test
    void releasedUsersSignInAndTheStoredSecretMakesNoToken() throws Exception
    {
        try (Store store = Store.on(synod.node()))
        {
            final byte[] users = Base64.getDecoder().decode(RELEASED_USERS);
            assertTrue(store.replaceUsers(ByteBuffer.wrap(users).putLong(0, 1).array()).get());
        }
        assertEquals(WRONG_PASSWORD, caller.login("root:other"));
        final String token;
        try (EtcdGateway other = synod.anotherGateway(); Caller there = new Caller(other.port()))
        {
            token = there.tokenOf("root:top");
        }
        caller.callAll(token + " KV/Range key: 'a' serializable: true", token + " KV/Put key: 'a'");
        assertEquals("UNAUTHENTICATED: etcdserver: invalid auth token",
            caller.call(RELEASED_TOKEN + " KV/Put key: 'a'"));
    }

    private String post(final String path, final String json) throws Exception
    {
        final HttpResponse<String> response = HttpClient.newHttpClient().send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + synod.port() + "/v3/auth/" + path))
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))).build(),
            HttpResponse.BodyHandlers.ofString());
        return response.statusCode() == 200 ? "OK" : response.statusCode() + " " + response.body();
    }

    @Test
    void hashedPasswordsAndOptionsNeverSetTheEmptyPassword() throws Exception
    {
        assertEquals("OK", post("user/add", "{'name':'added','hashedPassword':'" + HASHED + "'}"));
        assertEquals("OK", post("user/add", "{'name':'changed','password':'old'}"));
        assertEquals("OK", post("user/changepassword", "{'name':'changed','hashedPassword':'" + HASHED + "'}"));
        assertEquals("OK", post("user/add", "{'name':'none','options':{'no_password':true}}"));
        final String refusal = post("user/add", "{'name':'bad','hashedPassword':'c2VjcmV0'}");
        caller.enableWithRoot();
        for (final String user : new String[]{"added", "changed"})
        {
            assertEquals(WRONG_PASSWORD, caller.login(user + ":"));
            caller.callAll(user + ":U*U Auth/UserGet name: '" + user + "'");
        }
        assertEquals("UNKNOWN: auth: authentication failed, password was given for no password user",
            caller.login("none:"));
        assertTrue(refusal.startsWith("400") && refusal.contains("bcrypt"), refusal);
    }
}
