// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.nio.file.Path;
import java.util.List;

import picocli.CommandLine.Option;

import io.synod.options.OptionValues;
import io.synod.tools.cli.GatewayOptions;

/** The TLS and CORS flags for gateways, which all server commands share. They have the same names as etcd's flags. */
public final class GatewayFlags
{
    @Option(
        names = "--cert-file",
        paramLabel = "PEM",
        description = "Enables TLS on the gateways, with this certificate and --key-file. Changed files are used " +
            "from the next connection on.")
    private Path certificate;

    @Option(names = "--key-file", paramLabel = "PEM", description = "The certificate's private key, as PKCS #8.")
    private Path key;

    @Option(
        names = "--trusted-ca-file",
        paramLabel = "PEM",
        description = "Rejects gateway clients without a certificate from one of these authorities.")
    private Path authorities;

    @Option(
        names = "--client-cert-auth",
        description = "Takes the common name of a client certificate as the etcd user. Needs --trusted-ca-file.")
    private Boolean needsClients;

    @Option(
        names = "--cors",
        paramLabel = "ORIGIN",
        split = ",",
        description = "Web origins whose scripts may call the etcd gateway, as in http://app:8080. Default: none.")
    private List<String> origins;

    OptionValues applyTo(final OptionValues given)
    {
        OptionValues values = with(given, GatewayOptions.CERT_FILE, "--cert-file", certificate);
        values = with(values, GatewayOptions.KEY_FILE, "--key-file", key);
        values = with(values, GatewayOptions.TRUSTED_CA_FILE, "--trusted-ca-file", authorities);
        values = with(values, GatewayOptions.CLIENT_CERT_AUTH, "--client-cert-auth", needsClients);
        return with(values, GatewayOptions.ETCD_CORS, "--cors", origins);
    }

    /** Overrides an option with a flag's value. Null means that the flag was not given, and changes nothing. */
    public static <T> OptionValues with(
        final OptionValues values, final io.synod.options.Option<T> option, final String flag, final T value)
    {
        return value == null ? values : values.with(option, flag, value);
    }
}
