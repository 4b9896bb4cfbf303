// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.synod.options.Option;
import io.synod.options.OptionType;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.transport.keys.Grants;

import static io.synod.options.OptionType.BOOLEAN;
import static io.synod.options.OptionType.COUNT;
import static io.synod.options.OptionType.DURATION;
import static io.synod.options.OptionType.PATH;

/**
 * Declares the options of the gateways. They are read from the same file as the member's options. {@code
 * docs/reference/options.md} is generated from both sets of declarations.
 */
public final class GatewayOptions
{
    static final String ROOT_PASSWORD_VARIABLE = "SYNOD_ETCD_ROOT_PASSWORD";
    static final String SUPER_DIGEST_VARIABLE = "SYNOD_ZOOKEEPER_SUPER_DIGEST";

    private static final List<Option<?>> ALL = new ArrayList<>();
    private static final OptionType<String> ADDRESS = OptionType.text("`host:port`");
    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:([\\w.-]+)|\\[([\\w:.]+)]):([1-9][0-9]{0,4})");
    private static final int MAX_PORT = 65_535;
    private static final OptionType<List<String>> URLS = OptionType.list("`id=url,...`");

    public static final Option<String> ETCD_LISTEN = add(Option.of("etcd.listen", ADDRESS,
        "Enables the etcd gateway at this TCP address."));
    public static final Option<Map<Integer, String>> ETCD_CLIENT_URLS = add(Option.of("etcd.clientUrls",
        new OptionType<>(URLS.form(), GatewayOptions::parseUrls, GatewayOptions::formatUrls),
        "The members' gateway URLs, which clients get in the member list.")
        .byDefault("this gateway only", values -> Map.of()));
    public static final Option<List<String>> ETCD_CORS = add(Option.of("etcd.cors",
        OptionType.list("`origin,...` or `*`"),
        "Web origins whose scripts may call the gateway.")
        .byDefault("none", values -> List.of()));
    public static final Option<String> ETCD_ROOT_PASSWORD = add(Option.of("etcd.rootPassword", OptionType.text("text"),
        "If etcd authentication is disabled at startup, enables it, with this password for the user `root`.")
        .byDefault("`$" + ROOT_PASSWORD_VARIABLE + "`", values -> System.getenv(ROOT_PASSWORD_VARIABLE)).secret());
    public static final Option<Boolean> ETCD_OPEN = add(open("etcd"));

    public static final Option<String> ZOOKEEPER_LISTEN = add(Option.of("zookeeper.listen", ADDRESS,
        "Enables the ZooKeeper gateway at this TCP address."));
    public static final Option<String> ZOOKEEPER_ADMIN = add(Option.of("zookeeper.admin", ADDRESS,
        "Serves the read-only HTTP commands of ZooKeeper's admin server."));
    public static final Option<String> ZOOKEEPER_SUPER_DIGEST = add(Option.of("zookeeper.superDigest",
        OptionType.text("`name:hash`"),
        "The digest identity that passes every ACL check.")
        .byDefault("`$" + SUPER_DIGEST_VARIABLE + "`", values -> System.getenv(SUPER_DIGEST_VARIABLE))
        .secret());
    public static final Option<Long> ZOOKEEPER_MAX_SESSION_TIMEOUT = add(
        Option.of("zookeeper.maxSessionTimeout", DURATION,
        "Upper limit of session timeouts. Set the same value on all gateways.")
        .byDefault(TimeUnit.SECONDS.toNanos(40)).range("4s", "24d"));
    public static final Option<List<String>> ZOOKEEPER_ALLOWED_WORDS = add(Option.of("zookeeper.allowedWords",
        OptionType.list("`word,...` or `*`"),
        "Allowed four-letter words and admin commands, like `4lw.commands.whitelist`. `srvr` is always allowed.")
        .byDefault(List.of("*")));
    public static final Option<Long> ZOOKEEPER_CONTAINER_CHECK_INTERVAL = add(
        Option.of("zookeeper.containerCheckInterval", DURATION,
        "How often empty containers and expired TTL nodes are deleted. The shortest value of all gateways applies.")
        .byDefault(TimeUnit.MINUTES.toNanos(1)).range("10ms", "1min"));
    public static final Option<Boolean> ZOOKEEPER_OPEN = add(open("zookeeper"));

    public static final Option<String> KAFKA_LISTEN = add(Option.of("kafka.listen", ADDRESS,
        "Enables the Kafka gateway at this TCP address, and sets `namedLogs=true`."));
    public static final Option<InetSocketAddress> KAFKA_ADVERTISE = add(Option.of("kafka.advertise",
        new OptionType<>(ADDRESS.form(), GatewayOptions::parseUnresolved, GatewayOptions::formatUnresolved),
        "The address that clients are told to connect to, as needed behind NAT. Each member has its own.")
        .byDefault("`kafka.listen`, with the member's host in place of `0.0.0.0`", values -> null));
    public static final Option<Boolean> KAFKA_AUTO_CREATE_TOPICS = add(Option.of("kafka.autoCreateTopics", BOOLEAN,
        "Creates a topic when a client that may `administer` it first uses it.")
        .byDefault(true));
    public static final Option<Integer> KAFKA_DEFAULT_PARTITIONS = add(Option.of("kafka.defaultPartitions", COUNT,
        "Partitions of a topic whose creator names no number.")
        .byDefault(1).range("1", "1024"));
    public static final Option<Grants> KAFKA_ANONYMOUS_GRANTS = add(Option.of("kafka.anonymousGrants",
        new OptionType<>("grants, separated by spaces", GatewayOptions::parseGrants, Grants::toString),
        "What clients may do without authenticating.")
        .byDefault("nothing with credentials, otherwise everything", values -> null));
    public static final Option<Integer> KAFKA_MAX_CONNECTIONS = add(Option.of("kafka.maxConnections", COUNT,
        "Open connections of this gateway. Further ones are closed immediately.")
        .byDefault(4096).range("1", "1048576"));
    public static final Option<Long> KAFKA_PRODUCER_EXPIRY = add(Option.of("kafka.producerExpiry", DURATION,
        "How long a partition remembers an unused idempotent producer.")
        .byDefault(TimeUnit.DAYS.toNanos(1)).range("1s", "366d"));
    public static final Option<Long> KAFKA_OFFSET_RETENTION = add(Option.of("kafka.offsetRetention", DURATION,
        "Deletes a Kafka group and its offsets when it has had neither members nor commits for this long.")
        .range("1s", "3660d"));
    public static final Option<Boolean> KAFKA_OPEN = add(open("kafka"));

    public static final Option<Path> CERT_FILE = add(Option.of("gateway.certFile", PATH,
        "PEM certificate. Enables TLS on the gateways."));
    public static final Option<Path> KEY_FILE = add(Option.of("gateway.keyFile", PATH,
        "The certificate's private key, as PKCS #8."));
    public static final Option<Path> TRUSTED_CA_FILE = add(Option.of("gateway.trustedCaFile", PATH,
        "Clients need a certificate from one of these authorities."));
    public static final Option<Boolean> CLIENT_CERT_AUTH = add(Option.of("gateway.clientCertAuth", BOOLEAN,
        "The common name of a client certificate is the etcd user. Needs `gateway.trustedCaFile`.")
        .byDefault(false));
    public static final Option<List<String>> HOSTS = add(Option.of("gateway.hosts",
        OptionType.list("`name,...` or `*`"),
        "Further host names for etcd's JSON API without TLS, and for ZooKeeper's admin server. IP addresses, names " +
        "without a dot and the listening address are always accepted.")
        .byDefault("none", values -> List.of()));

    private GatewayOptions()
    {
    }

    private static <T> Option<T> add(final Option<T> option)
    {
        ALL.add(option);
        return option;
    }

    private static Option<Boolean> open(final String gateway)
    {
        return Option.of(gateway + ".open", BOOLEAN,
            "Serves anonymous clients although the cluster has credentials, or the address is not loopback.")
            .byDefault(false);
    }

    /** All options, in the order of the manual. */
    public static List<Option<?>> all()
    {
        return List.copyOf(ALL);
    }

    /** Removes the options of the gateways from the properties of an options file, and returns the removed options. */
    public static Properties takeFrom(final Properties properties)
    {
        final Properties taken = new Properties();
        for (final Option<?> option : ALL)
        {
            if (properties.containsKey(option.name()))
            {
                taken.put(option.name(), properties.remove(option.name()));
            }
        }
        return taken;
    }

    /**
     * Whether the gateways use TLS.
     *
     * @throws ConfigException if the TLS options are incomplete.
     */
    public static boolean usesTls(final OptionValues values)
    {
        final boolean hasCertificate = values.get(CERT_FILE) != null;
        final boolean hasKey = values.get(KEY_FILE) != null;
        final boolean hasAuthorities = values.get(TRUSTED_CA_FILE) != null;
        if (!hasCertificate && !hasKey && !hasAuthorities && !values.get(CLIENT_CERT_AUTH))
        {
            return false;
        }
        if (!hasCertificate || !hasKey)
        {
            throw new ConfigException("TLS needs both --cert-file and --key-file (" + CERT_FILE + " and " + KEY_FILE +
                " in an options file)");
        }
        if (values.get(CLIENT_CERT_AUTH) && !hasAuthorities)
        {
            throw new ConfigException(values.labelOf(CLIENT_CERT_AUTH) + " needs --trusted-ca-file (" +
                TRUSTED_CA_FILE + " in an options file), with the authorities that issue client certificates");
        }
        return true;
    }

    /** Parses an address without resolving it: clients resolve the host, and this machine may be unable to. */
    public static InetSocketAddress parseUnresolved(final String name, final String text)
    {
        final Matcher parts = HOST_AND_PORT.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(3)) > MAX_PORT)
        {
            throw new ConfigException(name + "=" + text + " must be a host and a port, as in broker0.example.com:9092");
        }
        return InetSocketAddress.createUnresolved(
            parts.group(parts.group(1) == null ? 2 : 1), Integer.parseInt(parts.group(3)));
    }

    private static String formatUnresolved(final InetSocketAddress address)
    {
        final String host = address.getHostString();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    private static Grants parseGrants(final String name, final String text)
    {
        try
        {
            return Grants.parse(List.of(text.strip().split(" +")));
        }
        catch (final ConfigException ex)
        {
            throw new ConfigException(name + ": " + ex.getMessage());
        }
    }

    private static Map<Integer, String> parseUrls(final String name, final String text)
    {
        final Map<Integer, String> urls = new TreeMap<>();
        for (final String part : URLS.parser().apply(name, text))
        {
            if (!part.matches("[0-9]{1,2}=.+"))
            {
                throw new ConfigException(
                    name + " has '" + part + "', must be a member id and a URL, as in 0=http://10.0.0.1:2379");
            }
            final int equals = part.indexOf('=');
            final Integer id = Integer.valueOf(part.substring(0, equals));
            if (urls.put(id, part.substring(equals + 1)) != null)
            {
                throw new ConfigException(name + " has two URLs for member " + id + ": remove one");
            }
        }
        return urls;
    }

    private static String formatUrls(final Map<Integer, String> urls)
    {
        return new TreeMap<>(urls).entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }
}
