// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import io.synod.annotation.Internal;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;

/**
 * Configures and creates a client; see {@link SynodClient#builder}. Options that are not set have their defaults. The
 * common options have methods, and {@link #option} sets any client option of {@code docs/reference/options.md} by name.
 * <p>
 * {@link #connect} validates all values together, and throws a {@link ConfigException} whose message
 * explains how to correct an invalid one.
 */
public final class ClientBuilder
{
    /** The last value set for each option, by name. */
    private final Map<String, String> settings = new LinkedHashMap<>();

    ClientBuilder(final String members)
    {
        option(NodeOptions.MEMBERS.name(), Objects.requireNonNull(members, "members must not be null"));
    }

    /** Sets an option with the syntax of an options file: {@code option("times.memberTimeout", "2s")}. */
    public ClientBuilder option(final String name, final String value)
    {
        settings.put(Objects.requireNonNull(name, "name must not be null"),
            Objects.requireNonNull(value, "value must not be null"));
        return this;
    }

    /** Sets the name of the cluster. It must be the same as on the members. */
    public ClientBuilder clusterName(final String name)
    {
        return option(NodeOptions.CLUSTER_NAME.name(), name);
    }

    /** Encrypts and authenticates all traffic with the credentials in a file from {@code synod keys client}. */
    public ClientBuilder keys(final Path file)
    {
        return option(NodeOptions.KEYS.name(), Objects.requireNonNull(file, "file must not be null").toString());
    }

    /**
     * Like {@link #keys}, with the members' secret, which gives all rights. The default is the environment variable
     * {@code SYNOD_SECRET}.
     */
    public ClientBuilder secret(final String secret)
    {
        return option(NodeOptions.SECRET.name(), secret);
    }

    /** Sets the local address at which the client receives responses. By default it is detected automatically. */
    public ClientBuilder responseHost(final String host)
    {
        return option(NodeOptions.RESPONSE_HOST.name(), host);
    }

    /**
     * Makes the application's thread do the client's network work, which saves two thread switches per request. The
     * client then works only during the polls of its appenders, queriers and subscriptions, and while one of its
     * methods blocks. So poll at least ten times a second, or the members drop the client.
     * <p>
     * Futures complete without polls: while one is outstanding, and for up to a second afterward, the client uses its
     * I/O thread after all. So does a lookup, such as that of a named log.
     */
    public ClientBuilder withoutIoThread()
    {
        return option(NodeOptions.IO_THREAD.name(), "false");
    }

    /**
     * Validates the options without creating a client.
     *
     * @throws ConfigException if an option is invalid or unknown.
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public ClientConfig config()
    {
        OptionValues values = OptionValues.DEFAULTS;
        for (final Map.Entry<String, String> setting : settings.entrySet())
        {
            final String name = setting.getKey();
            values = values.withText(OptionValues.find(name, NodeOptions.ofClient()), name, setting.getValue());
        }
        return OptionViews.client(values);
    }

    /**
     * Creates the client. It connects on first use, so the members need not be running yet.
     *
     * @return a client that the caller must close.
     * @throws ConfigException if an option is invalid or unknown, the key file cannot be read, or the JVM was started
     *                         without a required flag.
     */
    public SynodClient connect()
    {
        return config().connect();
    }

    /**
     * Opens a connection that is only for administration. Unlike {@link SynodClient#admin}, it starts no thread: each
     * call does its work on the caller's thread. The builder may list only some of the members.
     *
     * @return an instance that the caller must close.
     * @throws ConfigException if an option is invalid or unknown, or the key file cannot be read.
     */
    public ClusterAdmin connectAdmin()
    {
        return config().connectAdmin();
    }
}
