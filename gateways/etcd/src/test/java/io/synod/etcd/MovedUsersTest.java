// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.etcd.command.EtcdCommand;
import io.synod.etcd.snapshot.EtcdUsers;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Users and roles move from etcd to Synod and back, and protect the same keys in each place. */
@Tag("slow")
@Tag("once")
class MovedUsersTest
{
    private static final String DENIED = "PERMISSION_DENIED: etcdserver: permission denied";

    @TempDir
    private Path directory;

    private static void etcdctl(final String... arguments) throws Exception
    {
        final List<String> command = new ArrayList<>(List.of("etcdctl"));
        command.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("ETCDCTL_API", "3");
        final Process process = builder.start();
        try (InputStream in = process.getInputStream())
        {
            final String printed = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.waitFor(), printed);
        }
    }

    private static int synod(final SynodServer to, final String command, final Path file, final String... options)
    {
        final List<String> all =
            new ArrayList<>(List.of(command, file.toString(), "--endpoint=127.0.0.1:" + to.port()));
        all.addAll(List.of(options));
        return EtcdCommand.execute(all.toArray(String[]::new));
    }

    private static void assertIsProtected(final int port) throws Exception
    {
        try (Caller caller = new Caller(port))
        {
            assertEquals("INVALID_ARGUMENT: etcdserver: user name is empty", caller.call("KV/Range key: 'a/1'"));
            assertTrue(caller.call("ann:\u00e4 KV/Range key: 'a/1'").contains("value: \"shared\""));
            assertEquals(DENIED, caller.call("ann:\u00e4 KV/Range key: 'secret'"));
            assertEquals(DENIED, caller.call("ann:\u00e4 KV/Put key: 'a/1'"));
            assertTrue(caller.login("ann:").contains("invalid user ID or password"));
            assertTrue(caller.login("cert:").contains("no password user"));
            assertEquals("users: \"ann\" users: \"cert\" users: \"root\"",
                caller.call("root:top Auth/UserList").replaceFirst("header \\{.*?\\} ", ""));
        }
    }

    private Path saveFromEtcd() throws Exception
    {
        final Path saved = directory.resolve("from-etcd");
        try (EtcdProcess etcd = EtcdProcess.start(Files.createDirectory(directory.resolve("first")));
            Caller caller = new Caller(etcd.port()))
        {
            caller.callAll("KV/Put key: 'a/1' value: 'shared'", "KV/Put key: 'secret'", "Auth/RoleAdd name: 'a'",
                "Auth/UserAdd name: 'ann' password: '\u00e4'", "Auth/UserGrantRole user: 'ann' role: 'a'",
                "Auth/RoleGrantPermission name: 'a' perm { permType: READ key: 'a/' range_end: 'a0' }");
            final String endpoint = "--endpoints=127.0.0.1:" + etcd.port();
            etcdctl(endpoint, "user", "add", "cert", "--no-password");
            caller.enableWithRoot();
            etcdctl(endpoint, "--user=root:top", "--dial-timeout=30s", "snapshot", "save", saved.toString());
        }
        return saved;
    }

    @Test
    void usersAreImportedAndExported() throws Exception
    {
        assumeTrue(EtcdProcess.isInstalled("etcd") && EtcdProcess.isInstalled("etcdctl"),
            "needs Debian's etcd-server and etcd-client");
        final Path saved = saveFromEtcd();
        final Path exported = directory.resolve("from-synod");
        try (SynodServer synod = SynodServer.start(directory); Caller caller = new Caller(synod.port()))
        {
            assertEquals(0, synod(synod, "import", saved));
            assertIsProtected(synod.port());
            caller.callAll("root:top Auth/UserChangePassword name: 'root' password: 'top'");
            assertEquals(1, synod(synod, "export", exported), "without a user");
            final ProcessBuilder export = JavaProcess.small(List.of(), EtcdCommand.class, "export", exported.toString(),
                "--endpoint=127.0.0.1:" + synod.port()).redirectOutput(ProcessBuilder.Redirect.DISCARD);
            export.environment().put("SYNOD_ETCD_USER", "root:top");
            assertEquals(0, export.start().waitFor());
        }
        assertEquals(List.of(), EtcdUsers.read(exported).withoutBcrypt());
        etcdctl("snapshot", "restore", exported.toString(), "--data-dir", directory.resolve("etcd").toString());
        try (EtcdProcess etcd = EtcdProcess.start(directory))
        {
            assertIsProtected(etcd.port());
        }
    }

    /** Runs alone: without C2, a PBKDF2 hash takes seconds of CPU, and a call times out after seven. */
    @Tag("alone")
    @Test
    void existingUsersAreKeptOnlyIfTheOperatorSaysSo() throws Exception
    {
        final Path saved = directory.resolve("saved");
        try (SynodServer synod = SynodServer.start(directory); Caller caller = new Caller(synod.port()))
        {
            caller.callAll("KV/Put key: 'a'", "Auth/UserAdd name: 'long' password: '" + "p".repeat(73) + "'");
            assertEquals(0, synod(synod, "export", saved));
            assertEquals(List.of("long"), EtcdUsers.read(saved).withoutBcrypt());
            caller.callAll("KV/DeleteRange key: 'a'");
            assertEquals(2, synod(synod, "import", saved));
            assertEquals("header { revision: 3 }", caller.call("KV/Range key: 'a'"));
            assertEquals(0, synod(synod, "import", saved, "--without-users"));
            assertTrue(caller.call("KV/Range key: 'a'").endsWith("count: 1"));
        }
    }
}
