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
 * @param authorities  the CA certificates against which every client must authenticate; null to not authenticate
 *                     clients.
 * @param needsClients whether clients must present a certificate. If true, {@code authorities} must be set.
 */
public record Tls(Path certificate, Path key, Path authorities, boolean needsClients)
{
    /**
     * The protocols for ALPN, with HTTP/1.1 preferred. gRPC clients offer only HTTP/2. Clients that offer both
     * protocols, such as curl, want the JSON API, which is served over HTTP/1.1.
     */
    private static final ApplicationProtocolConfig PROTOCOLS = new ApplicationProtocolConfig(Protocol.ALPN,
        SelectorFailureBehavior.NO_ADVERTISE, SelectedListenerFailureBehavior.ACCEPT,
        ApplicationProtocolNames.HTTP_1_1, ApplicationProtocolNames.HTTP_2);

    /** Returns a supplier of TLS contexts that reloads the files when they change. */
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
