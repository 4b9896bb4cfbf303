// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.protocol.ConfigException;
import io.synod.transport.keys.Party.Right;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

final class KeyFileTest
{
    private static final Party BILLING = Party.client("billing", EnumSet.of(Right.READ, Right.APPEND));

    @TempDir
    private Path directory;
    private final Keys cluster = Keys.create();

    private Path file(final String name)
    {
        return directory.resolve(name);
    }

    private String refusal(final Path file)
    {
        return assertThrows(ConfigException.class, () -> KeyFile.read(file)).getMessage();
    }

    private Path clusterFile()
    {
        KeyFile.write(file("cluster.keys"), cluster);
        return file("cluster.keys");
    }

    @ParameterizedTest
    @ValueSource(strings = { "withdrawn billing,reports", "withdrawn 'billing'", "restricted billing,reports read" })
    void aRevocationThatMatchesNoClientIsRefused(final String line) throws Exception
    {
        final Path file = Files.writeString(clusterFile(), line, StandardOpenOption.APPEND);

        assertTrue(refusal(file).contains("matches no client"), refusal(file));
    }

    @Test
    void retireKeepsOnlyTheFirstSecretHoweverTheLinesAreTyped() throws Exception
    {
        final Path file = clusterFile();
        final int newest = KeyFile.renew(file).secretId(0);
        final List<String> lines = Files.readAllLines(file);
        Files.write(file, List.of(lines.get(0), lines.get(1), lines.get(2).replace(' ', '\t'), lines.get(1)));

        final Keys retired = KeyFile.retire(file);

        assertEquals(Set.of(newest), retired.secrets.keySet());
    }

    @Test
    void aFileWithALatin1CommentCanBeRenewed() throws Exception
    {
        final Path file = clusterFile();
        Files.writeString(file, "# synod-keys 1 f\u00fcr alle\n" + Files.readString(file), StandardCharsets.ISO_8859_1);

        assertEquals(2, KeyFile.renew(file).secrets.size());
    }

    @Test
    void aFileInUtf16IsRefusedWithItsCause() throws Exception
    {
        final Path file = clusterFile();
        Files.writeString(file, Files.readString(file), StandardCharsets.UTF_16);

        assertTrue(refusal(file).contains("save it as UTF-8"), refusal(file));
    }

    @Test
    void comeBackAsTheyWereWritten() throws Exception
    {
        KeyFile.write(file("cluster.keys"), cluster);
        KeyFile.write(file("billing.keys"), cluster.forClient(BILLING));

        assertEquals("rw-------",
            PosixFilePermissions.toString(Files.getPosixFilePermissions(file("cluster.keys"))));
        final Keys member = KeyFile.read(file("cluster.keys"));
        final Keys client = KeyFile.read(file("billing.keys"));
        assertEquals(BILLING, client.party());
        assertEquals("billing append,read", client.party().toString());
        final int secret = member.secretId(0);
        assertArrayEquals(member.keyOf(secret, BILLING), client.keyOf(secret, BILLING));
        assertNull(client.keyOf(secret, Party.MEMBER));
        assertNull(client.keyOf(secret, Party.client("billing", EnumSet.of(Right.ADMINISTER))));
        assertNotEquals(Files.readString(file("cluster.keys")), Files.readString(file("billing.keys")));
    }

    @Test
    void aPrefixIsPartOfTheKey()
    {
        final String longest = "p".repeat(60);
        final Party confined = Party.client("c".repeat(40), EnumSet.of(Right.READ, Right.APPEND), longest);
        KeyFile.write(file("confined.keys"), cluster.forClient(confined));

        final Keys client = KeyFile.read(file("confined.keys"));
        assertEquals(confined, client.party());
        final int secret = cluster.secretId(0);
        assertArrayEquals(cluster.keyOf(secret, confined), client.keyOf(secret, confined));
        assertNull(client.keyOf(secret, Party.client(confined.name(), confined.rights())));
        assertEquals(confined, Party.decode(confined.encode()));
        assertTrue(confined.encode().length < Byte.MAX_VALUE, "its length is a byte");
        for (final String wrong : new String[]{longest + "p", "a b", "a#", "\u00e4"})
        {
            assertThrows(ConfigException.class, () -> Party.client("a", EnumSet.of(Right.READ), wrong));
        }
        assertThrows(ConfigException.class, () -> Party.client("a", EnumSet.allOf(Right.class), "a/"));
    }

    @Test
    void aPrefixOfLogNamesIsPartOfTheKey()
    {
        final String longest = "p".repeat(56);
        final Party plain = Party.client("c".repeat(40), EnumSet.allOf(Right.class));
        final Party limited = plain.withLogs(longest);
        KeyFile.write(file("limited.keys"), cluster.forClient(limited));

        assertEquals(limited, KeyFile.read(file("limited.keys")).party());
        assertEquals(limited, Party.decode(limited.encode()));
        assertTrue(limited.encode().length < Byte.MAX_VALUE, "its length is a byte");
        final int secret = cluster.secretId(0);
        assertEquals(3, Stream.of(plain, limited, plain.withLogs(Party.ALL_LOGS))
            .map(party -> Arrays.toString(cluster.keyOf(secret, party))).distinct().count());
        for (final String wrong : new String[]{"", longest + "p", "a b", "a*", "/a", "a,read", "\u00e4"})
        {
            assertThrows(ConfigException.class, () -> plain.withLogs(wrong), wrong);
        }
        assertThrows(ConfigException.class, () -> Party.client("a", EnumSet.of(Right.READ), "k/").withLogs("a/"));
    }

    /** Released versions issued credentials with any such prefix of keys. */
    @Test
    void aPrefixOfKeysNeverReachesANamedLog()
    {
        for (final String prefix : new String[]{"", "*", "logs=*", ",logs=*"})
        {
            final Party party = Party.client("billing", EnumSet.of(Right.READ), prefix);

            assertEquals(party, Party.decode(party.encode()));
            assertFalse(Party.decode(party.encode()).grants().reachNamedLogs());
        }
    }

    @Test
    void areReadAsEditorsSaveThem() throws Exception
    {
        KeyFile.write(file("cluster.keys"), cluster);
        final Path edited = file("edited.keys");
        KeyFile.write(edited, Keys.create());
        Files.writeString(edited, "\uFEFF# ours\r\n\r\n" +
            Files.readString(file("cluster.keys")).replace("\n", "  # of 2026\r\n"));

        assertEquals(cluster.secretId(0), KeyFile.read(edited).secretId(0));
    }

    @Test
    void aFileThatOthersCanReadIsRefused() throws Exception
    {
        KeyFile.write(file("cluster.keys"), cluster);
        Files.setPosixFilePermissions(file("cluster.keys"), PosixFilePermissions.fromString("rw-r--r--"));

        assertTrue(refusal(file("cluster.keys")).contains("rw-r--r--): chmod 600 "));
    }

    @Test
    void whatIsNotWholeIsRefusedWithoutShowingIt() throws Exception
    {
        KeyFile.write(file("cluster.keys"), cluster);
        final String text = Files.readString(file("cluster.keys"));
        Files.writeString(file("cluster.keys"), text.substring(0, text.length() - 3));
        final String message = refusal(file("cluster.keys"));

        assertTrue(message.endsWith("has an incomplete key: copy the file again"), message);
        assertFalse(message.contains(text.substring(25, 40)));
        Files.writeString(file("cluster.keys"), "synod-client-keys 1\nclient billing append\n");
        assertTrue(refusal(file("cluster.keys")).contains("is incomplete"));
        assertTrue(refusal(file("none.keys")).contains("does not exist; 'synod keys new' creates a key file"));
    }

    @Test
    void aFileIsNeverReplaced()
    {
        KeyFile.write(file("cluster.keys"), cluster);

        final ConfigException refusal = assertThrows(
            ConfigException.class, () -> KeyFile.write(file("cluster.keys"), Keys.create()));
        assertTrue(refusal.getMessage().contains("already exists"));
        assertEquals(cluster.secretId(0), KeyFile.read(file("cluster.keys")).secretId(0));
    }

    @Test
    void whoeverCouldReadAFileStillCanWhenItHasChanged() throws Exception
    {
        KeyFile.write(file("cluster.keys"), cluster);
        Files.setPosixFilePermissions(file("cluster.keys"), PosixFilePermissions.fromString("rw-r-----"));
        KeyFile.renew(file("cluster.keys"));

        assertEquals("rw-r-----",
            PosixFilePermissions.toString(Files.getPosixFilePermissions(file("cluster.keys"))));
    }

    @Test
    void aFileThatRootChangesStaysItsOwners() throws Exception
    {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
        KeyFile.write(file("cluster.keys"), cluster);
        Files.setAttribute(file("cluster.keys"), "unix:uid", 800);

        KeyFile.withdraw(Files.createSymbolicLink(file("link"), file("cluster.keys")), "billing");
        assertEquals(800, Files.getAttribute(file("link"), "unix:uid"));
        assertTrue(KeyFile.read(file("cluster.keys")).toString().endsWith("withdrawn billing"));
    }

    @Test
    void aLineThatIsNotUnderstoodIsNamedByItsNumber() throws Exception
    {
        KeyFile.write(file("cluster.keys"), cluster);
        Files.writeString(file("cluster.keys"),
            "# ours\n" + Files.readString(file("cluster.keys")).replace("secret ", "secret="));

        assertTrue(refusal(file("cluster.keys")).endsWith("cluster.keys has an invalid line: line 3"));
    }

    @Test
    void keysAreNotPrinted() throws Exception
    {
        KeyFile.write(file("cluster.keys"), cluster);
        final String secret = Files.readString(file("cluster.keys")).lines().skip(1).findFirst().orElseThrow()
            .substring("secret ".length());

        assertFalse(KeyFile.read(file("cluster.keys")).toString().contains(secret.substring(0, 6)));
        assertTrue(cluster.toString().startsWith("keys of a member, secret "));
    }
}
