// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.snapshot;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * Reads a file of bbolt, etcd's storage engine, which consists of B+ trees of pages.
 * <pre>
 *   page        id (8 bytes), flags (2), count (2), overflow (4), elements, keys and values
 *   leaf        flags (4), key offset from this element (4), key length (4), length of the value after the key (4)
 *   branch      key offset (4), key length (4), child page (8)
 *   bucket      stored as a value: root page (8), sequence (8); if the root is 0, the bucket's only page follows
 *   meta        on pages 0 and 1: magic (4), version (4), page size (4), flags (4), root page (8) ... transaction (8)
 * </pre>
 * All numbers are little-endian.
 */
final class BoltFile implements AutoCloseable
{
    static final int MAGIC = 0xED0CDAED;
    static final int HEAD_LENGTH = 16;
    static final int ELEMENT_LENGTH = 16;
    static final int BRANCH = 1;
    static final int LEAF = 2;
    static final int IS_BUCKET = 1;
    private static final int META_LENGTH = 80;
    private static final int MIN_PAGE = 512;
    private static final int MAX_PAGE = 1 << 16;

    /** Receives a bucket's entries in key order. */
    @FunctionalInterface
    interface Visitor
    {
        void onEntry(byte[] key, byte[] value) throws IOException;
    }

    private interface ElementVisitor
    {
        void onElement(boolean isBucket, byte[] key, byte[] value) throws IOException;
    }

    private final Path path;
    private final FileChannel file;
    private int pageLength;
    private long root;

    BoltFile(final Path path) throws IOException
    {
        this.path = path;
        file = FileChannel.open(path, StandardOpenOption.READ);
        try
        {
            readMetas();
        }
        catch (final IOException ex)
        {
            file.close();
            throw ex;
        }
    }

    /** Reads the page size and the root page from the meta page with the higher transaction id. */
    private void readMetas() throws IOException
    {
        long newest = -1;
        for (int length = MIN_PAGE; newest < 0 && length <= MAX_PAGE; length *= 2)
        {
            for (int page = 0; page < 2; page++)
            {
                final ByteBuffer meta = file.size() < (long)page * length + META_LENGTH ? ByteBuffer.allocate(
                    META_LENGTH) : read((long)page * length, META_LENGTH);
                if (meta.getInt(HEAD_LENGTH) == MAGIC && meta.getInt(24) == length && meta.getLong(64) > newest)
                {
                    newest = meta.getLong(64);
                    pageLength = length;
                    root = meta.getLong(32);
                }
            }
        }
        if (newest < 0)
        {
            throw new IOException(path + " is not an etcd snapshot: it does not start with a bbolt page");
        }
    }

    private ByteBuffer read(final long position, final int length) throws IOException
    {
        final ByteBuffer buffer = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        while (buffer.hasRemaining())
        {
            if (file.read(buffer, position + buffer.position()) < 0)
            {
                throw new EOFException(path + " ends at byte " + file.size() + ", in the middle of a page");
            }
        }
        return buffer.flip().order(ByteOrder.LITTLE_ENDIAN);
    }

    private ByteBuffer page(final long number) throws IOException
    {
        final ByteBuffer head = read(number * pageLength, HEAD_LENGTH);
        final long length = (1L + head.getInt(12)) * pageLength;
        if (head.getLong(0) != number || length < pageLength || length > Integer.MAX_VALUE)
        {
            throw new IOException(path + " is damaged: page " + number + " says that it is " + head.getLong(0));
        }
        return read(number * pageLength, (int)length);
    }

    /** Visits a bucket's entries. A missing bucket is treated as empty. */
    void forEach(final String bucket, final Visitor visitor) throws IOException
    {
        final byte[] name = bucket.getBytes(StandardCharsets.UTF_8);
        walk(page(root), (isBucket, key, value) ->
        {
            if (isBucket && Arrays.equals(key, name))
            {
                final ByteBuffer head = ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN);
                final ByteBuffer top = head.getLong(0) != 0 ? page(head.getLong(0)) :
                    head.position(HEAD_LENGTH).slice().order(ByteOrder.LITTLE_ENDIAN);
                walk(top, (isInner, entry, content) -> visitor.onEntry(entry, content));
            }
        });
    }

    private void walk(final ByteBuffer page, final ElementVisitor visitor) throws IOException
    {
        final int kind = page.getShort(8);
        if (kind != BRANCH && kind != LEAF)
        {
            throw new IOException(path + " is damaged: a page of a tree has kind " + kind);
        }
        final int count = Short.toUnsignedInt(page.getShort(10));
        for (int i = 0; i < count; i++)
        {
            final int at = HEAD_LENGTH + i * ELEMENT_LENGTH;
            if (kind == BRANCH)
            {
                walk(page(page.getLong(at + 8)), visitor);
            }
            else
            {
                final int keyAt = at + page.getInt(at + 4);
                final int keyLength = page.getInt(at + 8);
                visitor.onElement((page.getInt(at) & IS_BUCKET) != 0, bytes(page, keyAt, keyLength),
                    bytes(page, keyAt + keyLength, page.getInt(at + 12)));
            }
        }
    }

    private byte[] bytes(final ByteBuffer page, final int at, final int length) throws IOException
    {
        if (at < 0 || length < 0 || length > page.limit() - at)
        {
            throw new IOException(path + " is damaged: a key or value lies outside of its page");
        }
        final byte[] bytes = new byte[length];
        page.get(at, bytes);
        return bytes;
    }

    @Override
    public void close() throws IOException
    {
        file.close();
    }
}
