// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Start;
import io.synod.Subscription;
import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.testkit.JavaProcess;
import io.synod.tools.Processes.Run;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.PageToken;
import io.synod.transport.keys.SaslLogin;
import io.synod.transport.keys.SecretText;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
final class KeysCommandTest
{
    @TempDir
    private Path directory;

    private Run keys(final String command, final Object... arguments)
    {
        final String[] all = new String[arguments.length + 2];
        all[0] = "keys";
        all[1] = command;
        for (int i = 0; i < arguments.length; i++)
        {
            all[i + 2] = arguments[i].toString();
        }
        return Processes.synod(all);
    }

    private static void assertRefusal(final String part, final Run run)
    {
        assertEquals(2, run.exitCode(), run.toString());
        assertTrue(run.toString().contains(part), run.toString());
    }

    @Test
    void aKeyFileIsMadeFromTheSecretInTheEnvironmentButNotOnTheCommandLine() throws Exception
    {
        final String secret = "51e7a0c93d6b48f2a7c05d19e3f86b24";
        final Path file = directory.resolve("cluster.keys");
        final ProcessBuilder command =
            JavaProcess.small(List.of(), SynodCommand.class, "keys", "new", "--from-secret", file.toString());
        command.environment().put("SYNOD_SECRET", secret);

        assertFalse(JavaProcess.outputOf(command).contains(secret));

        assertEquals(SecretText.parse(secret).fingerprint(), KeyFile.read(file).fingerprint());
        assertRefusal("other users can see a command line",
            Processes.synod("status", "--members", "0=127.0.0.1:1", "--set", "secret=" + secret));
    }

    @Test
    void filesAreMadeChangedAndNeverReplaced() throws Exception
    {
        final Path cluster = directory.resolve("cluster.keys");
        final Path billing = directory.resolve("billing.keys");
        assertEquals(0, keys("new", cluster).exitCode());
        assertEquals(0, keys("client", "billing", "--from", cluster, "--may", "append,read", "--prefix", "bills/",
            billing).exitCode());
        assertTrue(Files.readString(billing).contains("client billing append,read bills/\n"));
        assertRefusal("already exists", keys("new", cluster));
        final Path orders = directory.resolve("orders.keys");
        assertRefusal("prefix of log names 'orders/*' must be",
            keys("client", "orders", "--from", cluster, "--may", "read", "--logs", "orders/*", orders));
        assertEquals(0,
            keys("client", "orders", "--from", cluster, "--may", "read", "--logs", "orders/", orders).exitCode());
        assertTrue(Files.readString(orders).contains("client orders read,logs=orders/\n"));
        assertRefusal("not the default log", keys("page-token", orders));
        final SaslLogin login = SaslLogin.of(KeyFile.read(orders));
        assertEquals("security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256\nsasl.username=" + login.user() +
            "\nsasl.password=" + login.password() + "\n", keys("sasl", orders).out());
        assertTrue(keys("sasl", "--java", "--tls", orders).out().matches("(?s)security.protocol=SASL_SSL\n.*" +
            "ScramLoginModule required username=\"" + login.user() + "\" password=\"" + login.password() + "\";\n"));
        assertRefusal("has no user name and password", keys("sasl", cluster));

        Files.writeString(cluster, "# who may speak\n" + Files.readString(cluster));
        assertEquals(0, keys("renew", cluster).exitCode());
        assertEquals(2, Files.readString(cluster).lines().filter(line -> line.startsWith("secret ")).count());
        assertTrue(keys("restrict", "billing", "--may", "read", cluster).out().contains(", billing at most read"));
        assertTrue(keys("withdraw", "billing", cluster).out().contains("billing is withdrawn permanently"));
        assertEquals(0, keys("retire", cluster).exitCode());
        assertTrue(keys("show", cluster).out().matches(".*, withdrawn billing\nfingerprint [0-9a-f]{12}\n"));
        final String token = keys("page-token", cluster).out().strip();
        assertTrue(PageToken.isValid(token, KeyFile.read(cluster), Instant.now().plusSeconds(11 * 3600)));
        assertFalse(PageToken.isValid(token, KeyFile.read(cluster), Instant.now().plusSeconds(13 * 3600)));
        assertRefusal("--hours 0 must be at least 1", keys("page-token", "--hours", "0", cluster));
        final String text = Files.readString(cluster);
        assertEquals(1, text.lines().filter(line -> line.startsWith("secret ")).count());
        assertTrue(text.startsWith("# who may speak\n") && text.endsWith("withdrawn billing\n"), text);
        assertFalse(Files.exists(directory.resolve("cluster.keys.new")));
    }

    @Test
    void aClientWithoutTheRightCannotRemoveAMember() throws Exception
    {
        final String members = "0=" + Processes.addresses(1).get(0).replaceFirst("^.*=", "");
        final Path cluster = directory.resolve("cluster.keys");
        final Path billing = directory.resolve("billing.keys");
        keys("new", cluster);
        keys("client", "billing", "--from", cluster, "--may", "append,read", billing);
        final NodeSetup open = SynodNode.builder(0, members, directory.resolve("0")).setup();
        try (SynodNode node = SynodNode.builder(open).keys(cluster).start())
        {
            node.append(new byte[1]).get(1, TimeUnit.MINUTES);
            final Run status = Processes.synod(
                "status", "--members", members, "--keys", billing.toString(), "--timeout", "30s");
            assertEquals(0, status.exitCode(), status.toString());
            assertRefusal("'billing append,read' has no right to administer", Processes.synod(
                "member", "remove", "0", "--members", members, "--keys", billing.toString()));
            assertRefusal("'billing append,read' has no right to administer", Processes.synod("backup",
                "--members", members, "--keys", billing.toString(), directory.resolve("backup").toString()));
            assertEquals(3, Processes.synod("status", "--members", members, "--timeout", "200ms").exitCode());
        }
    }

    @Test
    void anAdministratorWithoutReadManagesSubscriptionsButTakesNoBackup() throws Exception
    {
        final String members = "0=" + Processes.addresses(1).get(0).replaceFirst("^.*=", "");
        final Path cluster = directory.resolve("cluster.keys");
        final String admin = directory.resolve("admin.keys").toString();
        keys("new", cluster);
        keys("client", "ann", "--from", cluster, "--may", "administer", admin);
        final NodeSetup open = SynodNode.builder(0, members, directory.resolve("0")).setup();
        try (SynodNode node = SynodNode.builder(open).keys(cluster).start())
        {
            node.append(new byte[1]).get(1, TimeUnit.MINUTES);
            try (Subscription billing =
                node.subscribe("billing", Start.beginning(), (sequence, timeNs, id, buffer, offset, length) -> {}))
            {
                Processes.await("no command", () -> billing.poll(1) > 0);
            }
            assertRefusal("'ann administer' has no right to read", Processes.synod(
                "backup", "--members", members, "--keys", admin, directory.resolve("backup").toString()));
            assertEquals("assigned billing to bob", Processes.synod(
                "subscriptions", "assign", "billing", "bob", "--members", members, "--keys", admin).out().strip());
            assertEquals("removed billing", Processes.synod(
                "subscriptions", "remove", "billing", "--members", members, "--keys", admin).out().strip());
            assertEquals(1, Processes.synod(
                "subscriptions", "assign", "billing", "bob", "--members", members, "--keys", admin).exitCode());
        }
    }

    @Test
    void mistakesAreNamed()
    {
        final Path cluster = directory.resolve("cluster.keys");
        final Path billing = directory.resolve("billing.keys");
        assertRefusal("does not exist; 'synod keys new' creates a key file",
            keys("client", "billing", "--from", cluster, "--may", "read", billing));
        keys("new", cluster);
        assertRefusal("'write' is not a right; it must be one of append,read,administer",
            keys("client", "billing", "--from", cluster, "--may", "write", billing));
        assertRefusal("the name 'two words' must have 1 to 40 letters",
            keys("client", "two words", "--from", cluster, "--may", "read", billing));
        keys("client", "billing", "--from", cluster, "--may", "read", billing);
        assertRefusal("use the cluster's key file",
            keys("client", "other", "--from", billing, "--may", "read", directory.resolve("other.keys")));
        assertRefusal("holds a client's credentials", keys("renew", billing));
    }
}
