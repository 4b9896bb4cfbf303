// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.diagnosis.StatusFormat;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.ClusterAdmin.Reach;
import io.synod.node.SynodClient;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class OpenClusterTest
{
    private static String told(final String host, final Reach reach, final String keys)
    {
        final ClientConfig open = SynodClient.builder("0=" + host + ":20110").config();
        final ClientConfig config = open.withTransport(open.transport().withKeys(keys));
        final StringWriter out = new StringWriter();
        StatusFormat.printKeyAdvice(config.transport(),
            List.of(new Answer(
                config.members().address(0), reach, reach == Reach.ANSWERED ? new MemberStatus() : null)),
            new PrintWriter(out, true));
        return out.toString();
    }

    @Test
    void whoeverLooksIsToldThatAClusterIsOpen(@TempDir final Path directory) throws IOException
    {
        final Path keys = directory.resolve("cluster.keys");
        KeyFile.write(keys, Keys.create());
        assertTrue(told("192.0.2.1", Reach.ANSWERED, "").startsWith("open: the cluster has no credentials"));
        assertEquals("", told("192.0.2.1", Reach.ANSWERED, keys.toString()));
        Files.writeString(keys, "open\n", StandardOpenOption.APPEND);
        assertTrue(told("192.0.2.1", Reach.ANSWERED, keys.toString()).contains("has the entry 'open'"));
        assertEquals("", told("127.0.0.1", Reach.ANSWERED, ""));
    }

    @Test
    void whoeverGetsNoAnswerIsToldThatItMayBeForItsKeys()
    {
        assertTrue(told("192.0.2.1", Reach.NOBODY, "").contains("add --keys FILE"));
        assertTrue(told("192.0.2.1", Reach.NOBODY, "billing.keys").contains("billing.keys may be withdrawn, or based " +
            "on"));
        assertEquals("", told("192.0.2.1", Reach.SILENT, ""));
    }
}
