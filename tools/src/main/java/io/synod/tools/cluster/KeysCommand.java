// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.protocol.ConfigException;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.PageToken;
import io.synod.transport.keys.Party;

/** Makes the files that say who may speak to a cluster. */
@Command(
    name = "keys",
    description = {
        "Makes the keys of a cluster and of its clients.",
        "With keys, everything between members and clients is encrypted, and who has none is not answered."
    },
    footer = {
        "",
        "Example:",
        "  synod keys new cluster.keys          # copy it to all members, and start them with --keys cluster.keys",
        "  synod keys client billing --from cluster.keys --may append,read billing.keys"
    })
public final class KeysCommand extends CommandGroup
{
    /** Makes the secret of a cluster. */
    @Command(
        name = "new",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Makes a new secret for a cluster. Whoever has the file may do everything.")
    int create(@Parameters(paramLabel = "FILE", description = "Is made; only you can read it.") final Path file)
    {
        return write(file, "copy it to all members, and start them with --keys", Keys.create());
    }

    /** Makes the keys of a client. */
    @Command(
        name = "client",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Makes keys for a client, which do not open what others say.")
    int client(
        @Parameters(index = "0", paramLabel = "NAME", description = "Who it is for.") final String name,
        @Option(
            names = "--from",
            required = true,
            paramLabel = "FILE",
            description = "The keys of the cluster.") final Path cluster,
        @Option(
            names = "--may",
            required = true,
            paramLabel = "RIGHTS",
            description = "What the client may do: append, read, administer, with commas between.") final String rights,
        @Option(
            names = "--prefix",
            defaultValue = "",
            paramLabel = "PREFIX",
            description = "The client may use only those keys of the store that begin so, and not the log itself.")
        final String prefix,
        @Parameters(
            index = "1", paramLabel = "FILE", description = "Is made; only you can read it.") final Path file)
    {
        final Party party = Party.client(name, Party.Right.parse(rights), prefix);
        return write(file, "it is for " + name + " alone", KeyFile.read(cluster).forClient(party));
    }

    /** Shows what people may know of a file. */
    @Command(
        name = "show",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Shows whose credentials a file holds, the ids of its secrets, the withdrawn and restricted " +
            "clients, and the fingerprint that members log and 'synod doctor' compares. Shows no secret.")
    int show(@Parameters(paramLabel = "FILE", description = "The keys of a cluster or client.") final Path file)
    {
        final Keys keys = KeyFile.read(file);
        out().println(file + ": " + keys);
        if (keys.party().isMember())
        {
            out().println("fingerprint " + Keys.fingerprintText(keys.fingerprint()));
        }
        return Exit.OK;
    }

    /** Adds a secret. */
    @Command(
        name = "renew",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Adds a new secret to the file of a cluster. The old one still counts: copy the file to all " +
            "members, and make new keys for the clients. Running processes read it within a second.")
    int renew(@Parameters(paramLabel = "FILE", description = "The keys of the cluster.") final Path file)
    {
        return tell(file, "it has a new secret, and the others still count. Copy it to all members, then make new " +
            "keys for the clients, then retire the others", KeyFile.renew(file));
    }

    /** Removes old secrets. */
    @Command(
        name = "retire",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Removes all secrets but the newest, and with them the keys that clients had from the others. " +
            "Copy the file to all members.")
    int retire(@Parameters(paramLabel = "FILE", description = "The keys of the cluster.") final Path file)
    {
        return tell(file, "only its newest secret counts. Copy it to all members: then clients with older keys get " +
            "no answer", KeyFile.retire(file));
    }

    /** Ends the service for a client. */
    @Command(
        name = "withdraw",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Ends the service for a client, whoever has its keys. Copy the file to all members. The name " +
            "cannot be used again: the next keys of this client need another one.")
    int withdraw(
        @Parameters(index = "0", paramLabel = "NAME", description = "The client.") final String name,
        @Parameters(index = "1", paramLabel = "FILE", description = "The keys of the cluster.") final Path file)
    {
        return tell(file, name + " is withdrawn for good: new keys need another name. Copy the file to all members: " +
            "then clients of this name get no answer", KeyFile.withdraw(file, name));
    }

    /** Takes rights from a client. */
    @Command(
        name = "restrict",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Says what a client may do at most. Keys of this name that allow more do not count while " +
            "that holds: give it others first. Copy the file to all members.")
    int restrict(
        @Parameters(index = "0", paramLabel = "NAME", description = "The client.") final String name,
        @Option(
            names = "--may",
            required = true,
            paramLabel = "RIGHTS",
            description = "Of append, read, administer, with commas between.") final String rights,
        @Parameters(index = "1", paramLabel = "FILE", description = "The keys of the cluster.") final Path file)
    {
        return tell(file, "copy the file to all members: then keys of " + name + " that allow more get no answer",
            KeyFile.restrict(file, Party.client(name, Party.Right.parse(rights))));
    }

    /** Prints a token for the status page. */
    @Command(
        name = "page-token",
        mixinStandardHelpOptions = true,
        versionProvider = ToolVersion.class,
        description = "Prints a token that lets the status page show the names of locks, leases and subscriptions. " +
            "It grants nothing else, and stops working when the credentials do.")
    int pageToken(
        @Option(
            names = "--hours",
            defaultValue = "12",
            paramLabel = "N",
            description = "How many hours the token is valid. Default: 12.") final int hours,
        @Parameters(
            paramLabel = "FILE",
            description = "The cluster's key file, or client credentials with the right to read and no prefix.")
        final Path file)
    {
        if (hours < 1)
        {
            throw new ConfigException("--hours " + hours + " must be at least 1");
        }
        out().println(PageToken.create(KeyFile.read(file), Instant.now().plus(Duration.ofHours(hours))));
        return Exit.OK;
    }

    private int write(final Path file, final String next, final Keys keys)
    {
        KeyFile.write(file, keys);
        return tell(file, next, keys);
    }

    private int tell(final Path file, final String next, final Keys keys)
    {
        out().println(file + ": " + keys);
        out().println(next);
        return Exit.OK;
    }
}
