// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import io.synod.store.engine.KeyTree;

/** An entry in the index of nodes by owner. The nodes of one owner are adjacent in key order. */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record OwnedPath(byte[] key) implements KeyTree.Item
{
    static byte[] keyOf(final long owner, final String path)
    {
        final byte[] name = path.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Long.BYTES + name.length).putLong(owner).put(name).array();
    }

    long owner()
    {
        return ByteBuffer.wrap(key).getLong();
    }

    String path()
    {
        return new String(key, Long.BYTES, key.length - Long.BYTES, StandardCharsets.UTF_8);
    }
}
