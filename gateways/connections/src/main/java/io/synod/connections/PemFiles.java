// SPDX-License-Identifier: Apache-2.0
package io.synod.connections;

import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

import javax.net.ssl.SSLException;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;

import io.synod.protocol.ConfigException;

/**
 * The TLS configuration of a server. All files are in PEM format.
 *
 * @param certificate the server's certificate chain.
 * @param key         the certificate's private key, as unencrypted PKCS #8.
 * @param authorities the CA certificates against which every client must authenticate; null to not authenticate
 *                    clients.
 */
public record PemFiles(Path certificate, Path key, Path authorities)
{
    List<Path> all()
    {
        return authorities == null ? List.of(certificate, key) : List.of(certificate, key, authorities);
    }

    /**
     * Loads the files.
     *
     * @param more applies further settings that the protocol needs.
     * @throws ConfigException if a file is unreadable or invalid.
     */
    public SslContext read(final UnaryOperator<SslContextBuilder> more)
    {
        try
        {
            final SslContextBuilder builder = more.apply(
                SslContextBuilder.forServer(certificate.toFile(), key.toFile()));
            return (authorities == null ? builder :
                builder.trustManager(authorities.toFile()).clientAuth(ClientAuth.REQUIRE)).build();
        }
        catch (final SSLException | IllegalArgumentException ex)
        {
            throw new ConfigException("the certificate " + certificate + " with the key " + key + " cannot be used: " +
                ex.getMessage() + ". The key must be PKCS #8: convert it with openssl pkcs8 -topk8 -nocrypt");
        }
    }
}
