// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

import io.synod.protocol.ConfigException;

/**
 * Who speaks, and what that one may do. Both are part of its key, so that nobody can claim more than it was given.
 *
 * @param name   of a client; empty for members, and for whoever has the cluster's secret.
 * @param rights all for members.
 * @param prefix of the keys of the store to which the rights are confined; empty if they count for all, and the log.
 */
public record Party(String name, Set<Right> rights, String prefix)
{
    /** Whoever has the cluster's secret. */
    public static final Party MEMBER = new Party("", EnumSet.allOf(Right.class), "");

    /** With all of them, {@link #encode} has fewer bytes than the 127 that a datagram has room for. */
    private static final int MAX_NAME_LENGTH = 40;
    private static final int MAX_PREFIX_LENGTH = 60;

    /** Copies the rights. */
    public Party
    {
        rights = Set.copyOf(rights);
    }

    /** A client whose rights count for all keys. */
    public static Party client(final String name, final Set<Right> rights)
    {
        return client(name, rights, "");
    }

    /**
     * A client.
     *
     * @throws ConfigException if name or prefix cannot be one, or if there are no rights.
     */
    public static Party client(final String name, final Set<Right> rights, final String prefix)
    {
        checkName(name);
        if (rights.isEmpty())
        {
            throw new ConfigException("'" + name + "' has no rights; it needs at least one of " +
                Right.list(EnumSet.allOf(Right.class)));
        }
        if (prefix.length() > MAX_PREFIX_LENGTH || !prefix.matches("[!-~&&[^#]]*"))
        {
            throw new ConfigException("the prefix '" + prefix + "' must have 1 to " + MAX_PREFIX_LENGTH +
                " printable ASCII characters, without blanks or '#'");
        }
        if (!prefix.isEmpty() && rights.contains(Right.ADMINISTER))
        {
            throw new ConfigException("the right to administer applies to the whole cluster: leave it out, or the " +
                "prefix '" + prefix + "'");
        }
        return new Party(name, rights, prefix);
    }

    /**
     * Checks the name of a client.
     *
     * @throws ConfigException if no client can have it.
     */
    public static void checkName(final String name)
    {
        if (name.length() > MAX_NAME_LENGTH || !name.matches("[A-Za-z0-9][A-Za-z0-9._@-]*"))
        {
            throw new ConfigException("the name '" + name + "' must have 1 to " + MAX_NAME_LENGTH +
                " letters, digits, '.', '_', '@' and '-', and begin with a letter or digit");
        }
    }

    public boolean isMember()
    {
        return name.isEmpty();
    }

    public boolean may(final Right right)
    {
        return rights.contains(right);
    }

    /** Whether it may see everything that is stored. */
    public boolean mayReadLog()
    {
        return may(Right.READ) && prefix.isEmpty();
    }

    /**
     * For the side that asks, because a member does not answer what is not allowed.
     *
     * @throws ConfigException if it may not.
     */
    public void require(final Right right)
    {
        if (!may(right))
        {
            throw ConfigException.notPermitted("keys: '" + this + "' has no right to " + right.word() +
                ": 'synod keys client " + name + " --may ...' creates credentials with other rights");
        }
    }

    /**
     * As {@link #require}, for the log itself, where the keys of the store have no prefixes.
     *
     * @throws ConfigException if it may not.
     */
    public void requireLog(final Right right)
    {
        require(right);
        if (!prefix.isEmpty())
        {
            throw ConfigException.notPermitted("keys: '" + this + "' may use only store keys with the prefix '" +
                prefix + "', not the log itself: create credentials without --prefix for that");
        }
    }

    /** The bytes that stand in datagrams, and in the derivation of its key. */
    byte[] encode()
    {
        return (isMember() ? "" : toString()).getBytes(StandardCharsets.US_ASCII);
    }

    /** Null if they are none. */
    static Party decode(final byte[] bytes)
    {
        final String text = new String(bytes, StandardCharsets.US_ASCII);
        if (text.isEmpty())
        {
            return MEMBER;
        }
        try
        {
            final Party party = parse(text.split(" ", -1));
            return party != null && party.toString().equals(text) ? party : null;
        }
        catch (final ConfigException ex)
        {
            return null;
        }
    }

    /** Reads the words of {@link #toString}; null if they are too few or too many. */
    static Party parse(final String... words)
    {
        return words.length < 2 || words.length > 3 ? null :
            client(words[0], Right.parse(words[1]), words.length == 2 ? "" : words[2]);
    }

    /** Like {@code billing append,read}, with the prefix behind it if there is one. */
    @Override
    public String toString()
    {
        return isMember() ? "a member" : (name + " " + Right.list(rights) + " " + prefix).stripTrailing();
    }

    /** What a client may do. */
    public enum Right
    {
        /** Append commands, with or without an answer. */
        APPEND,

        /** Read the log, and query the state. */
        READ,

        /** Change members, take snapshots, manage any named subscription; with {@link #READ}, take backups. */
        ADMINISTER;

        /**
         * Parses rights as {@link #list} writes them.
         *
         * @throws ConfigException if one is not known.
         */
        public static Set<Right> parse(final String text)
        {
            final Set<Right> rights = EnumSet.noneOf(Right.class);
            for (final String word : text.split(",", -1))
            {
                rights.add(EnumSet.allOf(Right.class).stream()
                    .filter(right -> right.word().equals(word.strip()))
                    .findFirst()
                    .orElseThrow(() -> new ConfigException("'" + word.strip() + "' is not a right; it must be one of " +
                        list(EnumSet.allOf(Right.class)))));
            }
            return rights;
        }

        /** Rights by name, with commas between. */
        public static String list(final Set<Right> rights)
        {
            return rights.stream().sorted().map(Right::word).collect(Collectors.joining(","));
        }

        public String word()
        {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
