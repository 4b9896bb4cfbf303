// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

import com.google.protobuf.ByteString;

import static io.synod.etcd.snapshot.BoltFile.BRANCH;
import static io.synod.etcd.snapshot.BoltFile.ELEMENT_LENGTH;
import static io.synod.etcd.snapshot.BoltFile.HEAD_LENGTH;
import static io.synod.etcd.snapshot.BoltFile.IS_BUCKET;
import static io.synod.etcd.snapshot.BoltFile.LEAF;
import static io.synod.etcd.snapshot.BoltFile.MAGIC;

/**
 * Writes a bbolt file sequentially; {@link BoltFile} describes the format. The meta pages come first in the file, but
 * refer to pages at its end. The caller therefore writes the content twice: first to a null stream to compute the
 * layout, and then to the real stream.
 */
final class BoltWriter
{
    private static final int PAGE_LENGTH = 4096;
    private static final int META = 4;
    private static final int FREE_LIST = 16;
    private static final int VERSION = 2;
    /** The page number of the free list, which is empty. It follows the two meta pages. */
    private static final int FREE_LIST_PAGE = 2;
    private static final long HASH_START = 0xcbf29ce484222325L;
    private static final long HASH_PRIME = 0x100000001b3L;

    /** A file's root page, which lists the buckets, and its number of pages. */
    record Layout(long root, long pages)
    {
        long length()
        {
            return pages * PAGE_LENGTH;
        }
    }

    /** A key and its value or, in a branch page, a key and the child page that starts with it. */
    private record Element(int flags, ByteString key, ByteString value, long child)
    {
        int length()
        {
            return ELEMENT_LENGTH + key.size() + value.size();
        }
    }

    /** The page that is being filled at one level of a tree. */
    private static final class Level
    {
        private final List<Element> elements = new ArrayList<>();
        private int length = HEAD_LENGTH;
    }

    private final OutputStream out;
    private final List<Element> buckets = new ArrayList<>();
    /** The levels of the tree that is being written, starting with the leaves. */
    private final List<Level> levels = new ArrayList<>();
    private String bucket;
    private long nextPage = FREE_LIST_PAGE + 1;

    /** Starts at the first page after the meta pages and the free list. */
    BoltWriter(final OutputStream out)
    {
        this.out = out;
    }

    /** Starts a bucket. Buckets must be written in name order. */
    void begin(final String name) throws IOException
    {
        endBucket();
        bucket = name;
        levels.add(new Level());
    }

    /** Adds an entry to the current bucket. Keys must be written in byte order. */
    void put(final ByteString key, final ByteString value) throws IOException
    {
        add(0, new Element(0, key, value, 0));
    }

    private void endBucket() throws IOException
    {
        if (bucket != null)
        {
            final ByteBuffer value = ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            value.putLong(0, endTree());
            buckets.add(new Element(IS_BUCKET, ByteString.copyFromUtf8(bucket), ByteString.copyFrom(value), 0));
        }
    }

    /** Writes the remaining pages, and returns the file's layout. */
    Layout end() throws IOException
    {
        endBucket();
        levels.add(new Level());
        for (final Element element : buckets)
        {
            add(0, element);
        }
        final long root = endTree();
        return new Layout(root, nextPage);
    }

    private void add(final int at, final Element element) throws IOException
    {
        final Level level = levels.get(at);
        // Reserve one element for the next branch page: bbolt's deletion needs at least two children per branch.
        final int retained = at == 0 ? 0 : 1;
        if (level.elements.size() > 2 * retained && level.length + element.length() > PAGE_LENGTH)
        {
            writePage(at, level.elements.size() - retained);
        }
        level.elements.add(element);
        level.length += element.length();
    }

    /** Writes the first {@code count} elements of a level as a page, and adds that page to the parent level. */
    private void writePage(final int at, final int count) throws IOException
    {
        final Level level = levels.get(at);
        final List<Element> written = level.elements.subList(0, count);
        final ByteString first = written.get(0).key();
        final long page = write(at == 0 ? LEAF : BRANCH, written);
        level.length -= written.stream().mapToInt(Element::length).sum();
        written.clear();
        if (at + 1 == levels.size())
        {
            levels.add(new Level());
        }
        add(at + 1, new Element(0, first, ByteString.EMPTY, page));
    }

    /** Writes the tree's remaining pages, and returns its root page. */
    private long endTree() throws IOException
    {
        int top = 0;
        while (top + 1 < levels.size())
        {
            writePage(top, levels.get(top).elements.size());
            top++;
        }
        final long root = write(top == 0 ? LEAF : BRANCH, levels.get(top).elements);
        levels.clear();
        return root;
    }

    private long write(final int kind, final List<Element> elements) throws IOException
    {
        final int length = HEAD_LENGTH + elements.stream().mapToInt(Element::length).sum();
        final int pages = (length + PAGE_LENGTH - 1) / PAGE_LENGTH;
        final ByteBuffer page = page(pages, nextPage, kind, elements.size());
        int dataAt = HEAD_LENGTH + elements.size() * ELEMENT_LENGTH;
        for (final Element element : elements)
        {
            final int place = dataAt - page.position();
            if (kind == BRANCH)
            {
                page.putInt(place).putInt(element.key().size()).putLong(element.child());
            }
            else
            {
                page.putInt(element.flags()).putInt(place).putInt(element.key().size())
                    .putInt(element.value().size());
            }
            dataAt += element.key().size() + element.value().size();
        }
        for (final Element element : elements)
        {
            element.key().copyTo(page);
            element.value().copyTo(page);
        }
        out.write(bytesOf(page));
        nextPage += pages;
        return nextPage - pages;
    }

    private static ByteBuffer page(final int pages, final long number, final int kind, final int count)
    {
        return ByteBuffer.allocate(pages * PAGE_LENGTH).order(ByteOrder.LITTLE_ENDIAN)
            .putLong(number).putShort((short)kind).putShort((short)count).putInt(pages - 1);
    }

    private static byte[] bytesOf(final ByteBuffer page)
    {
        final byte[] bytes = new byte[page.capacity()];
        page.get(0, bytes);
        return bytes;
    }

    /** Writes the meta pages and the free list, which precede all other pages. */
    static void writeHead(final Layout layout, final OutputStream out) throws IOException
    {
        for (int i = 0; i < FREE_LIST_PAGE; i++)
        {
            final ByteBuffer page = page(1, i, META, 0);
            page.putInt(MAGIC).putInt(VERSION).putInt(PAGE_LENGTH).putInt(0).putLong(layout.root()).putLong(0)
                .putLong(FREE_LIST_PAGE).putLong(layout.pages()).putLong(i);
            page.putLong(hash(bytesOf(page), HEAD_LENGTH, page.position()));
            out.write(bytesOf(page));
        }
        out.write(bytesOf(page(1, FREE_LIST_PAGE, FREE_LIST, 0)));
    }

    /** FNV-1a. */
    private static long hash(final byte[] bytes, final int from, final int limit)
    {
        long hash = HASH_START;
        for (int i = from; i < limit; i++)
        {
            hash = (hash ^ (bytes[i] & 0xff)) * HASH_PRIME;
        }
        return hash;
    }
}
