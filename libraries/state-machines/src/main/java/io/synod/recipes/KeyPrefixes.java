// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Objects;

import io.synod.store.Store;

/** The prefixes of the keys that each recipe keeps in the store. */
final class KeyPrefixes
{
    private static final String END = "//";
    /** The maximum length of a name. It leaves space for the suffixes that recipes add to a key. */
    private static final int MAX_BYTES = Store.MAX_KEY_LENGTH - 128;

    private KeyPrefixes()
    {
    }

    /**
     * The prefix that etcd clients use for a name. As in etcd, prefixes can overlap: that of {@code a} also covers
     * {@code a/b}.
     */
    static String ofEtcd(final String name)
    {
        checkLength(Objects.requireNonNull(name, "name must not be null"));
        return name + "/";
    }

    private static void checkLength(final String name)
    {
        final int length = Outcomes.bytes(name).length;
        if (length > MAX_BYTES)
        {
            throw new IllegalArgumentException("a name of " + length + " bytes must have at most " + MAX_BYTES);
        }
    }

    /** The prefix of all keys of one name. No other name has keys that begin with it. */
    static String of(final String recipe, final String name)
    {
        Objects.requireNonNull(name, "name must not be null");
        if (name.isEmpty() || name.startsWith("/") || name.endsWith("/") || name.contains(END))
        {
            throw new IllegalArgumentException(
                "the name '" + name + "' must not be empty, start or end with '/', or contain '//'");
        }
        checkLength(name);
        return recipe + "/" + name + END;
    }
}
