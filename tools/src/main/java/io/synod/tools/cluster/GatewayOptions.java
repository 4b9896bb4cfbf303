// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

import picocli.CommandLine.Option;

import io.synod.protocol.ConfigException;

/** Who may use a gateway for clients of another protocol, and how: the options that users of etcd know. */
public final class GatewayOptions
{
    /** Options that say how long commands may be, or must fit to that. */
    private static final String LENGTHS = "limits\\..*|transport\\..*|segmentLength";

    @Option(
        names = "--cert-file",
        paramLabel = "PEM",
        description = "Encrypts, with this certificate and --key-file. When the files change, the next connection " +
            "gets the new certificate.")
    private Path certificate;

    @Option(names = "--key-file", paramLabel = "PEM", description = "The key of the certificate, as PKCS #8.")
    private Path key;

    @Option(
        names = "--trusted-ca-file",
        paramLabel = "PEM",
        description = "Refuses clients without a certificate for which one of these authorities vouches.")
    private Path authorities;

    @Option(
        names = "--client-cert-auth",
        description = "Refuses clients without a certificate, as --trusted-ca-file does, which it needs.")
    private boolean needsClients;

    @Option(
        names = "--cors",
        paramLabel = "ORIGIN",
        split = ",",
        description = "Web pages whose programs may use the gateway, as in http://app:8080. Default: *, which are all.")
    private Set<String> origins = new HashSet<>(Set.of("*"));

    /** Lets a member take what clients of a gateway send, unless its options say how long commands may be. */
    static Properties longRequests(final Properties ofMember)
    {
        if (ofMember.stringPropertyNames().stream().noneMatch(name -> name.matches(LENGTHS)))
        {
            // Requests have up to 1.5 MiB from etcd's clients, and 1 MiB from ZooKeeper's.
            ofMember.putAll(Map.of("limits.maxCommandLength", "1600k", "limits.maxBatchLength", "1604k"));
        }
        return ofMember;
    }

    /**
     * Whether there is to be encryption: false if none of its options was given.
     *
     * @throws ConfigException if one is missing.
     */
    public boolean isEncrypted()
    {
        if (certificate == null && key == null && authorities == null && !needsClients)
        {
            return false;
        }
        if (certificate == null || key == null)
        {
            throw new ConfigException("encryption needs both --cert-file and --key-file");
        }
        return true;
    }

    public Path certificate()
    {
        return certificate;
    }

    public Path key()
    {
        return key;
    }

    /** Null if clients need no certificates. */
    public Path authorities()
    {
        return authorities;
    }

    public boolean needsClients()
    {
        return needsClients;
    }

    /** Of web pages; {@code *} stands for all. */
    public Set<String> origins()
    {
        return origins;
    }
}
