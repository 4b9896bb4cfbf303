// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.GatewayOptions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the options file and the flags of {@code synod node} make a server run. */
final class ServerOptionsTest
{
    private static final String ETCD = "etcd.listen=127.0.0.1:0";

    @TempDir
    private Path directory;

    /** Words that begin with two dashes are flags, and the others are lines of the options file. */
    private ServerOptions read(final String words) throws IOException
    {
        final Path file = directory.resolve("options");
        final List<String> lines = new ArrayList<>(List.of("memberId=0", "members=0=127.0.0.1:1", "dataDirectory=d"));
        final List<String> args = new ArrayList<>(List.of("--config", file.toString()));
        for (final String word : words.split(" ", -1))
        {
            (word.startsWith("--") ? args : lines).add(word);
        }
        Files.write(file, lines);
        final NodeCommand command = new NodeCommand();
        new CommandLine(command).parseArgs(args.toArray(String[]::new));
        return command.readOptions();
    }

    @ParameterizedTest
    @CsvSource({
        "limits.maxSessions=12000, 1600", "transport.mtuLength=8960, 1600", "segmentLength=4m, 1600",
        "limits.maxBatchLength=2000k, 1600", "limits.maxCommandLength=1200k, 1200", "limits.maxCommandLength=8k, 8",
        "limits.maxCommandLength=8k limits.maxBatchLength=16k segmentLength=64k, 8" })
    void onlyTheCommandLengthChangesAGatewaysCommandLimit(final String option, final int kibibytes) throws IOException
    {
        for (final String gateway : List.of("--etcd=127.0.0.1:0", "zookeeper.listen=127.0.0.1:0"))
        {
            final ServerOptions options = read(gateway + " " + option);
            assertEquals(kibibytes << 10, options.member().maxCommandLength());
            assertNull(options.warning());
        }
    }

    /** The last release starts with these options, so they must not be rejected. */
    @ParameterizedTest
    @CsvSource({"limits.windowBytes=1100k, limits.windowBytes", "limits.maxBatchLength=1100k, limits.maxBatchLength"})
    void aLimitThatLeavesNoRoomForLongRequestsIsReported(final String option, final String name) throws IOException
    {
        final ServerOptions options = read(ETCD + " " + option);
        assertEquals(1 << 20, options.member().maxCommandLength());
        assertTrue(options.warning().contains("limited to 1048576 bytes") && options.warning().contains(name),
            options.warning());
    }

    @Test
    void aGatewayThatIsConfiguredButNotEnabledChangesNothing() throws IOException
    {
        final ServerOptions options = read("etcd.cors=http://app zookeeper.admin=127.0.0.1:0");
        assertEquals(List.of(), options.kinds());
        assertEquals(1 << 20, options.member().maxCommandLength());
    }

    @Test
    void theKafkaGatewayKeepsTheLimits() throws IOException
    {
        final ServerOptions options = read("--kafka=127.0.0.1:0 kafka.advertise=a:1 --kafka-advertise=[::1]:9092");
        assertEquals(List.of(GatewayKind.KAFKA), options.kinds());
        assertEquals(1 << 20, options.member().maxCommandLength());
        assertEquals("[::1]:9092", options.gateways().textOf(GatewayOptions.KAFKA_ADVERTISE));
        assertEquals(1600 << 10,
            read("kafka.listen=127.0.0.1:0 " + ETCD).member().maxCommandLength());
    }

    @Test
    void theRootPasswordNeedsAPrivateFile() throws IOException
    {
        final String words = ETCD + " etcd.rootPassword=sesame";
        final Path file = Files.createFile(directory.resolve("options"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        final String message = assertThrows(ConfigException.class, () -> read(words)).getMessage();
        assertTrue(message.contains("etcd.rootPassword") && message.endsWith("chmod 600 " + file), message);

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertEquals("sesame", read(words).gateways().get(GatewayOptions.ETCD_ROOT_PASSWORD));
    }

    @Test
    void flagsOverrideTheFile() throws IOException
    {
        final ServerOptions options = read(
            ETCD + " zookeeper.listen=127.0.0.1:1 etcd.clientUrls=0=http://a,1=http://b" +
            " etcd.cors=http://a --zookeeper=127.0.0.1:2 --cors=http://b,http://c --zookeeper-max-session-timeout=90s");
        final OptionValues values = options.gateways();
        assertEquals(List.of(GatewayKind.ETCD, GatewayKind.ZOOKEEPER), options.kinds());
        assertEquals("--zookeeper=127.0.0.1:2", GatewayKind.ZOOKEEPER.setting(values));
        assertEquals(Map.of(0, "http://a", 1, "http://b"), values.get(GatewayOptions.ETCD_CLIENT_URLS));
        assertEquals(List.of("http://b", "http://c"), values.get(GatewayOptions.ETCD_CORS));
        assertEquals("90s", values.textOf(GatewayOptions.ZOOKEEPER_MAX_SESSION_TIMEOUT));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "zookeper.listen=a:1            | unknown option zookeper.listen: did you mean zookeeper.listen?",
        "etcd.clientUrls=http://a       | etcd.clientUrls has 'http://a', must be a member id and a URL",
        "zookeeper.maxSessionTimeout=40 | zookeeper.maxSessionTimeout=40 must be a duration",
        "zookeeper.containerCheckInterval=2min | zookeeper.containerCheckInterval=2min must be in [10ms, 1min]",
        "--zookeeper-max-session-timeout=3s | --zookeeper-max-session-timeout=3s must be in [4s, ",
        "--zookeeper-admin=a:1 " + ETCD + "| --zookeeper-admin is for a gateway that is not enabled: add --zookeeper",
        "--set=etcd.rootPassword=a      | --set etcd.rootPassword is not allowed",
        "--set=zookeeper.superDigest=a:b | --set zookeeper.superDigest is not allowed",
        "--client-urls=0=http://a       | --client-urls is for a gateway that is not enabled: add --etcd",
        "--cert-file=a --key-file=b     | --cert-file is for a gateway that is not enabled",
        "--etcd=2379                    | --etcd=2379 must be an address and a port, as in 127.0.0.1:2379",
        "--kafka=127.0.0.1:0 namedLogs=false | --kafka=127.0.0.1:0 needs named logs",
        "--kafka-advertise=a:1          | --kafka-advertise is for a gateway that is not enabled: add --kafka",
        "kafka.advertise=PLAINTEXT://a:1 | kafka.advertise=PLAINTEXT://a:1 must be a host and a port",
        "kafka.anonymousGrants=all      | kafka.anonymousGrants: the grant 'all' must be",
        "etcd.listen=                   | etcd.listen= must be an address and a port",
        "priority=9 " + ETCD + "        | priority=9 must be in [0, 8]",
        "gateway.keyFile=b " + ETCD + " | TLS needs both --cert-file and --key-file",
        "gateway.certFile=a gateway.keyFile=b gateway.clientCertAuth=true | gateway.clientCertAuth needs --trusted" })
    void aMistakeIsNamedAsItWasWritten(final String words, final String beginning)
    {
        final String message = assertThrows(ConfigException.class, () ->
        {
            final ServerOptions options = read(words);
            options.kinds().forEach(kind -> kind.address(options.gateways()));
            GatewayOptions.usesTls(options.gateways());
        }).getMessage();
        assertTrue(message.startsWith(beginning), message);
    }
}
