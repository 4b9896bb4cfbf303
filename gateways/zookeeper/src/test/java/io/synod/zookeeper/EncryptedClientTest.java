// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.connections.PemFiles;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Clients that encrypt, and are whom their certificate names. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EncryptedClientTest
{
    @TempDir
    private Path directory;

    private static X509Bundle certificate(final String name, final X509Bundle issuer) throws Exception
    {
        return new CertificateBuilder().ecp256().subject("CN=" + name).addSanIpAddress("127.0.0.1")
            .buildIssuedBy(issuer);
    }

    private Path write(final String name, final String text) throws IOException
    {
        return Files.writeString(directory.resolve(name), text);
    }

    private static WireClient connect(final int port, final X509Bundle authority, final KeyManager... keys)
        throws Exception
    {
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, authority.toTrustManagerFactory().getTrustManagers(), null);
        return new WireClient(
            context.getSocketFactory().createSocket("127.0.0.1", port), 10_000, 0, new byte[16], 0);
    }

    @Test
    void aCertificateSaysWhoAClientIs() throws Exception
    {
        final X509Bundle authority = new CertificateBuilder().ecp256().subject("CN=authority")
            .setIsCertificateAuthority(true).buildSelfSigned();
        final X509Bundle own = certificate("gateway", authority);
        final PemFiles files = new PemFiles(write("own.pem", own.getCertificatePathPEM()),
            write("own.key", own.getPrivateKeyPEM()), write("ca.pem", authority.getCertificatePEM()));
        try (SynodServer server = SynodServer.start(directory, 1, files).get(0))
        {
            final KeyManager[] ann = certificate("ann", authority).toKeyManagerFactory().getKeyManagers();
            try (WireClient client = connect(server.port(), authority, ann))
            {
                assertEquals(TreeError.OK,
                    client.call(OpCode.AUTH, new RecordWriter().writeInt(0).writeText("x509").writeText("")).error());
                assertEquals("[ip:127.0.0.1, x509:CN=ann]", client.call(OpCode.WHO_AM_I, new RecordWriter()).body()
                    .readList(each -> each.readText() + ":" + each.readText()).toString());
            }
            assertThrows(IOException.class, () -> connect(server.port(), authority).close(), "without a certificate");
        }
    }
}
