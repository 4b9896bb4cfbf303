// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.nio.file.Path;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslProvider;

import io.synod.connections.CurrentTls;
import io.synod.connections.PemFiles;
import io.synod.protocol.ConfigException;

/**
 * The TLS configuration of an etcd gateway. All files are in PEM format.
 *
 * @param certificate  the gateway's certificate chain.
 * @param key          the certificate's private key, as unencrypted PKCS #8.
 * @param authorities  the CA certificates for client authentication, which is then required; null to not authenticate
 *                     clients.
 * @param needsClients whether clients must present a certificate. If true, {@code authorities} must be set.
 */
public record Tls(Path certificate, Path key, Path authorities, boolean needsClients)
{
    /**
     * Clients of gRPC ask for HTTP/2 alone. Whoever takes both, as curl does, wants to say JSON, and that comes by HTTP
     * 1.1 here.
     */
    private static final ApplicationProtocolConfig PROTOCOLS = new ApplicationProtocolConfig(Protocol.ALPN,
        SelectorFailureBehavior.NO_ADVERTISE, SelectedListenerFailureBehavior.ACCEPT,
        ApplicationProtocolNames.HTTP_1_1, ApplicationProtocolNames.HTTP_2);

    /** Encrypts each new connection with the files as they are then. */
    CurrentTls current()
    {
        if (needsClients && authorities == null)
        {
            throw new ConfigException("client certificates are required, but no CA is configured: name a file " +
                "of CA certificates, as in --trusted-ca-file ca.pem");
        }
        return new CurrentTls(new PemFiles(certificate, key, authorities), builder ->
            GrpcSslContexts.configure(builder, SslProvider.JDK).applicationProtocolConfig(PROTOCOLS));
    }
}
