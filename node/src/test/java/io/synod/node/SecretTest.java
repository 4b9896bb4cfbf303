// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;
import io.synod.testkit.JavaProcess;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.Probe;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.keys.SecretText;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
final class SecretTest
{
    private static final String OLD = "9f2c41d07be85a36c1f04e7d92ab6358";
    private static final String NEW = "51e7a0c93d6b48f2a7c05d19e3f86b24";

    @TempDir
    private Path directory;
    private final String members = TestCluster.membersOn(TestCluster.freePorts(1));

    private NodeBuilder member()
    {
        return SynodNode.builder(0, members, directory.resolve("data")).option("segmentLength", "4m");
    }

    @Test
    void aMemberServesOnlyThoseWithOneOfItsSecrets() throws Exception
    {
        try (SynodNode node = member().secret(NEW + "," + OLD).start();
            SynodClient own = node.clientConfig().connect();
            SynodClient old = SynodClient.builder(members).secret(OLD).connect())
        {
            assertEquals(1, own.append(new byte[1]).get());
            assertEquals(2, old.append(new byte[1]).get());
            assertTrue(node.localMember().keys().isPresent());
            final MemberAddress address = node.clientConfig().members().address(0);
            assertEquals(Probe.Reach.SILENT, Probe.ask(address, Probe.NOBODY, 200).reach());
            assertEquals(
                Probe.Reach.SILENT, Probe.ask(address, SecretText.parse(OLD + "0"), Probe.NOBODY, 200).reach());
        }
    }

    static final class PrintsItsCredentials
    {
        public static void main(final String[] args)
        {
            final ClientBuilder builder = SynodClient.builder("0=127.0.0.1:1").option("keys", "");
            final TransportConfig plain = builder.config().transport();
            final TransportConfig withFile = builder.keys(Path.of("app.keys")).config().transport();
            System.out.print(plain.secret() + " " + withFile.keys() + withFile.secret());
        }
    }

    @Test
    void theVariableAppliesUnlessThereIsAKeyFile() throws Exception
    {
        final ProcessBuilder process = JavaProcess.small(List.of(), PrintsItsCredentials.class);
        process.command().removeIf(argument -> argument.startsWith("-Dsynod.keys="));
        process.environment().put("SYNOD_SECRET", NEW);

        assertEquals(NEW + " app.keys", JavaProcess.outputOf(process));
    }

    @Test
    void noTextShowsTheSecret()
    {
        final NodeSetup setup = member().secret(NEW).setup();
        final NodeSetup changed = member().secret(OLD).setup();
        Stream.of(
            setup.transport().toString(),
            SynodClient.builder(members).secret(NEW).config().toString(),
            setup.values().changesTo(changed.values(), NodeOptions.ofMember()).get(0).message(),
            assertThrows(ConfigException.class, member().secret('"' + NEW + '"')::setup).getMessage(),
            assertThrows(ConfigException.class, member().secret(NEW).keys(directory)::setup).getMessage())
            .forEach(text -> assertTrue(text.contains("secret") && !text.contains(NEW), text));
    }

    @Test
    void anEmptySecretIsRefused()
    {
        assertThrows(ConfigException.class, member().secret("")::setup);
    }

    @Test
    @EnabledOnOs({ OS.LINUX, OS.MAC })
    void anOptionsFileWithASecretMustBePrivate() throws Exception
    {
        final Path file = Files.writeString(directory.resolve("options"), "members=" + members + "\nsecret=" + NEW);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertTrue(assertThrows(ConfigException.class, () -> Options.read(file)).getMessage().contains("chmod"));

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertEquals(NEW, ClientConfig.load(Options.read(file)).transport().secret());
    }
}
