// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.nio.charset.StandardCharsets;

/**
 * Node paths, such as {@code /app/config}, and their keys. A key is the parent's path, a zero byte and the node's name,
 * so that siblings are adjacent in key order.
 */
final class TreePath
{
    static final String ROOT = "/";
    private static final byte[] ROOT_KEY = {};

    private TreePath()
    {
    }

    static boolean isValid(final String path)
    {
        if (path.equals(ROOT))
        {
            return true;
        }
        if (path.isEmpty() || path.charAt(0) != '/' || path.endsWith("/"))
        {
            return false;
        }
        int nameAt = 1;
        for (int i = 1; i <= path.length(); i++)
        {
            if (i == path.length() || path.charAt(i) == '/')
            {
                if (i == nameAt || isRelative(path, nameAt, i))
                {
                    return false;
                }
                nameAt = i + 1;
            }
            else if (!isValid(path.charAt(i)))
            {
                return false;
            }
        }
        return true;
    }

    /** Whether a name is "." or "..". */
    private static boolean isRelative(final String path, final int from, final int limit)
    {
        return path.charAt(from) == '.' &&
            (limit - from == 1 || limit - from == 2 && path.charAt(from + 1) == '.');
    }

    private static boolean isValid(final char c)
    {
        return c > 0x1f && (c < 0x7f || c > 0x9f) && (c < 0xd800 || c > 0xf8ff) && c < 0xfff0;
    }

    /** Returns the parent's path. Must not be called with the root, which has no parent. */
    static String parentOf(final String path)
    {
        final int slash = path.lastIndexOf('/');
        return slash == 0 ? ROOT : path.substring(0, slash);
    }

    static byte[] keyOf(final String path)
    {
        if (path.equals(ROOT))
        {
            return ROOT_KEY;
        }
        final byte[] key = path.getBytes(StandardCharsets.UTF_8);
        int slash = key.length - 1;
        while (key[slash] != '/')
        {
            slash--;
        }
        key[slash] = 0;
        return key;
    }

    static String of(final byte[] key)
    {
        return key.length == 0 ? ROOT : new String(key, StandardCharsets.UTF_8).replace('\0', '/');
    }

    static String nameOf(final byte[] key)
    {
        int at = key.length;
        while (key[at - 1] != 0)
        {
            at--;
        }
        return new String(key, at, key.length - at, StandardCharsets.UTF_8);
    }

    /** The inclusive lower bound of the children's keys. */
    static byte[] firstChildOf(final String path)
    {
        return withSuffix(path, 0);
    }

    /** The exclusive upper bound of the children's keys. */
    static byte[] childLimitOf(final String path)
    {
        return withSuffix(path, 1);
    }

    /** The inclusive lower bound of the keys of the grandchildren and all deeper descendants. */
    static byte[] firstBelowChildrenOf(final String path)
    {
        return withSuffix(path, '/');
    }

    static byte[] limitBelowChildrenOf(final String path)
    {
        return withSuffix(path, '/' + 1);
    }

    private static byte[] withSuffix(final String path, final int next)
    {
        return ((path.equals(ROOT) ? "" : path) + (char)next).getBytes(StandardCharsets.UTF_8);
    }
}
