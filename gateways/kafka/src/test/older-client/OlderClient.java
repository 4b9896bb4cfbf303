// SPDX-License-Identifier: Apache-2.0
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;

import org.agrona.IoUtil;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import io.synod.kafka.EmbeddedKafka;
import io.synod.kafka.KafkaGateway;
import io.synod.kafka.KafkaGatewayConfig;
import io.synod.node.SynodNode;
import io.synod.tools.cli.LocalPorts;
import io.synod.transport.keys.Grants;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.SaslLogin;

/**
 * An application with an older {@code kafka-clients} and the packaged gateway on one class path. Its argument is that
 * client's version. It also uses the parts of the relocated libraries that load classes by name.
 */
public final class OlderClient
{
    private static final List<String> COMPRESSIONS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    public static void main(final String[] args) throws Exception
    {
        final PrintStream err = System.err;
        final ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true));
        try
        {
            check(jarOf(Admin.class).endsWith("-" + args[0] + ".jar"), "the client is from " + jarOf(Admin.class));
            checkContents(jarOf(EmbeddedKafka.class));
            try (EmbeddedKafka kafka = EmbeddedKafka.start())
            {
                use(Map.of("bootstrap.servers", kafka.bootstrapServers()), COMPRESSIONS);
            }
            useWithCredentials(Files.createTempDirectory("synod-older-client-"));
            check(!log.toString().contains("SLF4J"), "SLF4J has printed a warning");
            System.out.println("check: kafka-clients " + args[0] + " works with the packaged gateway");
        }
        catch (final Throwable ex)
        {
            err.print(log);
            ex.printStackTrace(err);
            System.exit(1);
        }
    }

    private static String jarOf(final Class<?> type) throws Exception
    {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    }

    private static void checkContents(final String path) throws Exception
    {
        try (JarFile jar = new JarFile(path))
        {
            check("io.synod.kafka".equals(jar.getManifest().getMainAttributes().getValue("Automatic-Module-Name")),
                "the jar has lost its module name");
            check(jar.getEntry("module-info.class") != null, "the jar has lost its module descriptor");
            jar.stream().filter(entry -> !entry.isDirectory()).map(entry -> entry.getName()).forEach(name -> check(
                "module-info.class".equals(name) ||
                name.matches("io/synod/kafka/.*|META-INF/([A-Z].*|maven/io.synod/.*|services/io.synod.*)") &&
                !name.endsWith("/KafkaConsumer.class"), "the jar should not have " + name));
        }
    }

    private static void useWithCredentials(final Path directory) throws Exception
    {
        final Keys keys = Keys.create();
        KeyFile.write(directory.resolve("keys"), keys);
        final SaslLogin login =
            SaslLogin.of(keys.forClient(Party.client("app", Grants.parse("append,read,administer=*"))));
        try (SynodNode node = SynodNode.builder(0, LocalPorts.members(1), directory.resolve("data")).namedLogs()
            .keys(directory.resolve("keys")).start();
            KafkaGateway gateway =
                KafkaGateway.start(node, KafkaGatewayConfig.at(new InetSocketAddress("127.0.0.1", 0))))
        {
            gateway.ready().get(1, TimeUnit.MINUTES);
            use(Map.of("bootstrap.servers", gateway.bootstrapServers(), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "SCRAM-SHA-512", "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + login.user() +
                "\" password=\"" + login.password() + "\";"), List.of("none"));
        }
        finally
        {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private static void use(final Map<String, Object> common, final List<String> compressions) throws Exception
    {
        try (Admin admin = Admin.create(common))
        {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short)1).configs(Map.of("retention.ms", "600000"))))
                .all().get();
        }
        for (final String compression : compressions)
        {
            final Map<String, Object> settings = new HashMap<>(common);
            settings.putAll(Map.of("compression.type", compression, "enable.idempotence", true));
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()))
            {
                producer.send(new ProducerRecord<>("orders", compression, compression.repeat(100))).get();
            }
        }
        final Map<String, Object> settings = new HashMap<>(common);
        settings.putAll(Map.of("group.id", "billing", "auto.offset.reset", "earliest"));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()))
        {
            consumer.subscribe(List.of("orders"));
            final List<String> values = new ArrayList<>();
            for (int i = 0; i < 90 && values.size() < compressions.size(); i++)
            {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
            check(values.equals(compressions.stream().map(each -> each.repeat(100)).toList()), "consumed " + values);
            consumer.commitSync();
        }
    }

    private static void check(final boolean isTrue, final String problem)
    {
        if (!isTrue)
        {
            throw new AssertionError(problem);
        }
    }
}
