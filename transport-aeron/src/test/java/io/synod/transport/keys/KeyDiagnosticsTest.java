// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What an operator can learn about key files without seeing a secret. */
final class KeyDiagnosticsTest
{
    private static final String FIRST = "secret " + "A".repeat(43) + "\n";
    private static final String SECOND = "secret " + "Q".repeat(43) + "\n";

    @TempDir
    private Path directory;

    private Path write(final String lines) throws IOException
    {
        return Files.writeString(Files.createTempFile(directory, "cluster", ".keys"), "synod-keys 1\n" + lines);
    }

    private long fingerprint(final String lines) throws IOException
    {
        return KeyFile.read(write(lines)).fingerprint();
    }

    @Test
    void fingerprintChangesWithEverythingThatTakesEffect() throws IOException
    {
        final Set<Long> seen = new HashSet<>();
        for (final String lines : List.of(FIRST, SECOND, FIRST + SECOND, SECOND + FIRST, FIRST + "open",
            FIRST + "withdrawn a", FIRST + "withdrawn b", FIRST + "restricted a read", FIRST + "restricted a append"))
        {
            assertTrue(seen.add(fingerprint(lines)), lines);
        }
    }

    @Test
    void fingerprintIgnoresCommentsAndTheOrderOfLimits() throws IOException
    {
        assertEquals(fingerprint(FIRST + "withdrawn a\nwithdrawn b"),
            fingerprint("# copied\r\nwithdrawn b\r\nwithdrawn a\n" + FIRST));
    }

    @Test
    void fingerprintIsTheSameInEveryRelease() throws IOException
    {
        assertEquals("d606ccc65280",
            Keys.fingerprintText(fingerprint(FIRST + SECOND + "withdrawn a\nrestricted b read,append\nopen")));
    }

    @Test
    void unreadableFileNamesItsOwnerAndTheFix() throws IOException
    {
        final Path file = write(FIRST);
        final String message = DeniedAccess.explain(file, "synod");
        assertTrue(message.startsWith(
            "cannot be read by user synod: it belongs to " + Files.getOwner(file).getName() + ':'), message);
        assertTrue(message.contains("(rw-------). Run 'chown synod " + file), message);
    }

    @Test
    void onlyAMembersUnknownSecretIsRememberedAndNotForLong()
    {
        final InetAddress host = InetAddress.getLoopbackAddress();
        final Keys own = Keys.create();
        final Keys other = Keys.create();
        final UnknownSecrets unknown = new UnknownSecrets();
        for (final ByteBuffer datagram : List.of(ByteBuffer.allocate(3), ByteBuffer.allocate(100), letter(own),
            letter(other.forClient(Party.client("billing", Set.of(Party.Right.READ))))))
        {
            unknown.onRejected(own, datagram, host, 10);
        }
        assertEquals(OptionalInt.empty(), unknown.usedBy(host, 0));

        unknown.onRejected(own, letter(other), host, 10);
        assertEquals(OptionalInt.of(other.secretId(0)), unknown.usedBy(host, 0));
        assertEquals(OptionalInt.empty(), unknown.usedBy(host, 11));
    }

    private static ByteBuffer letter(final Keys keys)
    {
        return Sessions.sealPlain(keys, 0, ByteBuffer.allocate(1));
    }
}
