// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;

import io.synod.services.events.Blocks;
import io.synod.services.runtime.Presences;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Snapshots that no service writes must fail the restore, and not a later command or timer, which stops a member. */
class MalformedServiceSnapshotTest
{
    private static final int PAYLOAD_LENGTH = Long.BYTES + 1;

    private record Held(long id, String name, int payloadLength)
    {
    }

    private static Presences restore(final long lastId, final Held... presences) throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final DataOutputStream out = new DataOutputStream(bytes);
        out.writeLong(lastId);
        out.writeInt(presences.length);
        for (final Held held : presences)
        {
            out.writeLong(held.id);
            Blocks.write(out, ("7 " + held.name).getBytes(StandardCharsets.UTF_16BE));
            out.writeLong(Host.START_NS);
            Blocks.write(out, new byte[held.payloadLength]);
        }
        final Presences restored = new Presences(name -> {});
        restored.restore(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
        return restored;
    }

    @Test
    void aPresenceWithoutItsTimeoutIsRejected() throws IOException
    {
        assertTrue(restore(1, new Held(1, "ann", PAYLOAD_LENGTH)).has("ann"));
        assertThrows(IOException.class, () -> restore(1, new Held(1, "ann", 0)));
        assertThrows(IOException.class, () -> restore(1, new Held(1, "ann", Long.BYTES)));
    }

    @Test
    void timersThatShareANameOrAnIdAreRejected() throws IOException
    {
        final Held ann = new Held(1, "ann", PAYLOAD_LENGTH);

        assertEquals(2, restore(2, ann, new Held(3, "bob", PAYLOAD_LENGTH)).count());
        assertThrows(IOException.class, () -> restore(2, ann, new Held(3, "ann", PAYLOAD_LENGTH)));
        assertThrows(IOException.class, () -> restore(2, ann, new Held(1, "bob", PAYLOAD_LENGTH)));
    }

    @Test
    void aTimerWithTheIdOfALaterTimerIsRejected()
    {
        assertThrows(IOException.class, () -> restore(1, new Held(3, "ann", PAYLOAD_LENGTH)));
        assertThrows(IOException.class, () -> restore(5, new Held(2, "ann", PAYLOAD_LENGTH)));
        assertThrows(IOException.class, () -> restore(Long.MAX_VALUE, new Held(1, "ann", PAYLOAD_LENGTH)));
    }

    @Test
    void aNegativeVersionIsRejected() throws IOException
    {
        final byte[] snapshot = ByteBuffer.wrap(Host.active(Shop.create()).snapshot()).putInt(Long.BYTES, -1).array();

        assertThrows(IOException.class, () -> Shop.create().restore(new ByteArrayInputStream(snapshot)));
    }
}
