// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.store.engine.KeyTree;

/** An entry in the index of nodes by owner. The nodes of one owner are adjacent in key order. */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record OwnedPath(byte[] key) implements KeyTree.Item
{
    static byte[] keyOf(final long owner, final String path)
    {
        final byte[] name = path.getBytes(StandardCharsets.UTF_8);
        final UnsafeBuffer key = new UnsafeBuffer(new byte[Long.BYTES + name.length]);
        key.putLong(0, owner, ByteOrder.BIG_ENDIAN);
        key.putBytes(Long.BYTES, name);
        return key.byteArray();
    }

    long owner()
    {
        return new UnsafeBuffer(key).getLong(0, ByteOrder.BIG_ENDIAN);
    }

    String path()
    {
        return new String(key, Long.BYTES, key.length - Long.BYTES, StandardCharsets.UTF_8);
    }
}
