// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.protocol.ConfigException;
import io.synod.tools.cli.CommandGroup;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.ToolVersion;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.keys.Grants;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.PageToken;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.SaslLogin;
import io.synod.transport.keys.SecretText;

/** Creates and changes the key files that control access to a cluster. */
@Command(
    name = "keys",
    description = {
        "Creates and changes the key file of a cluster and the credentials of its clients.",
        "With a key file, all traffic is encrypted, and members ignore clients without credentials."
    },
    footer = {
        "",
        "Example:",
        "  synod keys new cluster.keys          # copy it to all members, and start them with --keys cluster.keys",
        "  synod keys client billing --from cluster.keys --may append,read billing.keys",
        "  synod keys client shop --from cluster.keys --grant produce=orders --grant consume=refunds:shop shop.keys"
    })
public final class KeysCommand extends CommandGroup
{
    private static final String GRANT = "Use it once for each grant, instead of --may. RIGHTS=PREFIX gives rights on " +
        "the named logs with a prefix, RIGHTS=@default on the default log, RIGHTS=@default:KEYS on its store keys " +
        "with a prefix, and 'RIGHTS=*' on all logs. For one topic: produce=TOPIC, consume=TOPIC:GROUP, or " +
        "consume=TOPIC to read without a group.";

    @Command(
        name = "new",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Creates the key file of a cluster. Anyone who has this file has all rights.")
    int create(
        @Option(
            names = "--from-secret",
            description = "Takes the secret from SYNOD_SECRET, so that members can switch to the file one at a time.")
        final boolean isFromSecret,
        @Parameters(paramLabel = "FILE", description = "File to create, with mode 600.") final Path file)
    {
        return write(file, "copy it to all members, and start them with --keys",
            isFromSecret ? ofSecret("--from-secret needs the environment variable SYNOD_SECRET") : Keys.create());
    }

    private static Keys ofSecret(final String ifMissing)
    {
        final String secret = System.getenv(TransportConfig.SECRET_VARIABLE);
        if (secret == null)
        {
            throw new ConfigException(ifMissing);
        }
        return SecretText.parse(secret);
    }

    private static Keys ofFileOrSecret(final Path file, final String argument)
    {
        return file != null ? KeyFile.read(file) :
            ofSecret(argument + " is missing: name a key file, or set the environment variable SYNOD_SECRET");
    }

    @Command(
        name = "client",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Creates credentials for a client. They cannot decrypt the traffic of other clients.")
    int client(
        @Parameters(index = "0", paramLabel = "NAME", description = "The client's name.") final String name,
        @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "The cluster's key file. Default: the secret in SYNOD_SECRET.") final Path cluster,
        @Option(
            names = "--may",
            paramLabel = "RIGHTS",
            description = "Comma-separated rights: append, read, administer.") final String rights,
        @Option(
            names = "--prefix",
            defaultValue = "",
            paramLabel = "PREFIX",
            description = "Limits the client to store keys with this prefix. It cannot use the log directly.")
        final String prefix,
        @Option(
            names = "--logs",
            paramLabel = "PREFIX",
            description = "Applies the rights to the named logs with this prefix, instead of the default log. " +
                "'*' applies them to all logs, including the default log.")
        final String logs,
        @Option(names = "--grant", paramLabel = "GRANT", description = GRANT) final List<String> grants,
        @Parameters(
            index = "1", paramLabel = "FILE", description = "File to create, with mode 600.") final Path file)
    {
        requireOne(rights, grants);
        if (grants != null && (logs != null || !prefix.isEmpty()))
        {
            throw new ConfigException("--logs and --prefix need --may: with --grant, write RIGHTS=PREFIX for logs, " +
                "or RIGHTS=@default:KEYS for store keys");
        }
        final Party party = grants != null ?
            Party.client(name, Grants.parse(grants)) : Party.client(name, Party.Right.parse(rights), prefix);
        return write(file, "give it only to " + name,
            ofFileOrSecret(cluster, "--from").forClient(logs == null ? party : party.withLogs(logs)));
    }

    private static void requireOne(final String rights, final List<String> grants)
    {
        if ((rights == null) == (grants == null))
        {
            throw new ConfigException("give either --may=RIGHTS or --grant=GRANT, such as --may append,read or " +
                "--grant consume=orders:billing");
        }
    }

    @Command(
        name = "show",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Shows whose credentials a file holds, the ids of its secrets, the withdrawn and restricted " +
            "clients, and the fingerprint that members log and 'synod doctor' compares. Shows no secret.")
    int show(@Parameters(paramLabel = "FILE", description = "A key file or client credentials.") final Path file)
    {
        final Keys keys = KeyFile.read(file);
        out().println(file + ": " + keys);
        if (keys.party().isMember())
        {
            out().println("fingerprint " + Keys.fingerprintText(keys.fingerprint()));
        }
        return Exit.OK;
    }

    @Command(
        name = "renew",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Adds a new secret to the cluster's key file. The old secret stays valid. Copy the file to " +
            "all members, and create new credentials for the clients. Running processes reload it within a second.")
    int renew(@Parameters(paramLabel = "FILE", description = "The cluster's key file.") final Path file)
    {
        return print(file, "added a new secret; the older ones are still valid. Copy the file to all members, create " +
            "new credentials for the clients, then run 'synod keys retire'", KeyFile.renew(file));
    }

    @Command(
        name = "retire",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Removes all secrets except the newest, which revokes the credentials created from them. " +
            "Copy the file to all members.")
    int retire(@Parameters(paramLabel = "FILE", description = "The cluster's key file.") final Path file)
    {
        return print(file, "only the newest secret is valid. Copy the file to all members; they will then ignore " +
            "clients with older credentials", KeyFile.retire(file));
    }

    @Command(
        name = "withdraw",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Revokes all credentials with a client's name. Copy the file to all members. The name cannot " +
            "be used again: use 'synod subscriptions assign' to give its subscriptions to a new name.")
    int withdraw(
        @Parameters(index = "0", paramLabel = "NAME", description = "The client.") final String name,
        @Parameters(index = "1", paramLabel = "FILE", description = "The cluster's key file.") final Path file)
    {
        return print(file, name + " is withdrawn permanently; new credentials need another name. Copy the file to " +
            "all members; they will then ignore this client", KeyFile.withdraw(file, name));
    }

    @Command(
        name = "restrict",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Sets the most rights that a client may have. Credentials with this name and more rights are " +
            "rejected, so issue new ones first. Copy the file to all members.")
    int restrict(
        @Parameters(index = "0", paramLabel = "NAME", description = "The client.") final String name,
        @Option(
            names = "--may",
            paramLabel = "RIGHTS",
            description = "Comma-separated rights: append, read, administer.") final String rights,
        @Option(names = "--grant", paramLabel = "GRANT", description = GRANT) final List<String> grants,
        @Parameters(index = "1", paramLabel = "FILE", description = "The cluster's key file.") final Path file)
    {
        requireOne(rights, grants);
        final String next = "copy the file to all members; they will then ignore " + name + " if it has more rights";
        return grants != null ? print(file, next, KeyFile.restrict(file, name, Grants.parse(grants))) :
            print(file, next, KeyFile.restrict(file, Party.client(name, Party.Right.parse(rights))));
    }

    @Command(
        name = "page-token",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Prints a token that opens the status page of a cluster with credentials. " +
            "It grants nothing else, and stops working when the credentials do.")
    int pageToken(
        @Option(
            names = "--hours",
            defaultValue = "12",
            paramLabel = "N",
            description = "How many hours the token is valid. Default: 12.") final int hours,
        @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "The cluster's key file, or client credentials with the right to read and no prefix. " +
                "Default: the secret in SYNOD_SECRET.")
        final Path file)
    {
        if (hours < 1)
        {
            throw new ConfigException("--hours " + hours + " must be at least 1");
        }
        out().println(PageToken.create(ofFileOrSecret(file, "FILE"), Instant.now().plus(Duration.ofHours(hours))));
        return Exit.OK;
    }

    @Command(
        name = "sasl",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Prints the user name and password with which a Kafka client has the grants of a key file, as " +
            "a configuration file for that client. They stop working when the key file does.")
    int sasl(
        @Option(
            names = "--java",
            description = "Prints the properties of the Java client and Kafka's tools. Default: the properties of " +
                "kcat and other clients that use librdkafka.") final boolean isForJava,
        @Option(names = "--tls", description = "For gateways that use TLS.") final boolean usesTls,
        @Parameters(paramLabel = "FILE", description = "A client's credentials.") final Path file)
    {
        final SaslLogin login = SaslLogin.of(KeyFile.read(file));
        out().println("security.protocol=" + (usesTls ? "SASL_SSL" : "SASL_PLAINTEXT"));
        out().println("sasl.mechanism=SCRAM-SHA-256");
        if (isForJava)
        {
            out().println("sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required " +
                "username=\"" + login.user() + "\" password=\"" + login.password() + "\";");
        }
        else
        {
            out().println("sasl.username=" + login.user());
            out().println("sasl.password=" + login.password());
        }
        return Exit.OK;
    }

    private int write(final Path file, final String next, final Keys keys)
    {
        KeyFile.write(file, keys);
        return print(file, next, keys);
    }

    private int print(final Path file, final String next, final Keys keys)
    {
        out().println(file + ": " + keys);
        out().println(next);
        return Exit.OK;
    }
}
