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
 * @param logs   empty if the rights apply to log 0 only, {@link #ALL_LOGS} if they apply to every log; otherwise they
 *               apply only to the named logs with this prefix, and not to log 0.
 */
public record Party(String name, Set<Right> rights, String prefix, String logs)
{
    /** In place of a prefix of log names: all named logs, and log 0. */
    public static final String ALL_LOGS = "*";

    /** Whoever has the cluster's secret. */
    public static final Party MEMBER = new Party("", EnumSet.allOf(Right.class), "", ALL_LOGS);

    /** With all of them, {@link #encode} has fewer bytes than the 127 that a datagram has room for. */
    private static final int MAX_NAME_LENGTH = 40;
    private static final int MAX_PREFIX_LENGTH = 60;
    private static final int MAX_LOGS_LENGTH = 56;

    /** Follows the rights in the same word, where it cannot be mistaken for a prefix of keys. */
    private static final String LOGS = ",logs=";

    /** Copies the rights. */
    public Party
    {
        rights = Set.copyOf(rights);
    }

    /** A party whose rights apply to log 0 only. */
    public Party(final String name, final Set<Right> rights, final String prefix)
    {
        this(name, rights, prefix, "");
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
     * Returns this client with its rights for other logs.
     *
     * @param newLogs a prefix of log names, or {@link #ALL_LOGS}.
     * @throws ConfigException if no log name can start with the prefix, or if this client has a prefix of keys.
     */
    public Party withLogs(final String newLogs)
    {
        if (!ALL_LOGS.equals(newLogs) &&
            (newLogs.length() > MAX_LOGS_LENGTH || !newLogs.matches("[A-Za-z0-9][A-Za-z0-9._/-]*")))
        {
            throw new ConfigException("the prefix of log names '" + newLogs + "' must be '" + ALL_LOGS + "' for all " +
                "logs, or have 1 to " + MAX_LOGS_LENGTH + " letters, digits, '.', '_', '-' and '/', and begin with a " +
                "letter or digit");
        }
        if (!prefix.isEmpty())
        {
            throw new ConfigException("a prefix of store keys applies only to the default log: leave out --prefix " +
                "or --logs, or create separate credentials for each");
        }
        return new Party(name, rights, prefix, newLogs);
    }

    /** Whether the rights apply only to some named logs, and so neither to log 0 nor to the cluster. */
    public boolean isLimitedToLogs()
    {
        return !logs.isEmpty() && !ALL_LOGS.equals(logs);
    }

    /** Whether the rights apply to a named log. */
    public boolean reaches(final String logName)
    {
        return !logs.isEmpty() && (ALL_LOGS.equals(logs) || logName.startsWith(logs));
    }

    /**
     * Returns a party that has on log 0 the rights that this one has on a named log, for the side that asks.
     *
     * @throws ConfigException if the rights do not apply to that log.
     */
    public Party on(final String logName)
    {
        requireNamedLogs();
        if (!reaches(logName))
        {
            throw ConfigException.notPermitted("keys: '" + this + "' may use only logs whose names start with '" +
                logs + "', not '" + logName + "': create credentials with another --logs for that");
        }
        return isMember() ? this : new Party(name, rights, "");
    }

    /**
     * For the side that asks.
     *
     * @throws ConfigException if the rights apply to no named log.
     */
    public void requireNamedLogs()
    {
        if (logs.isEmpty())
        {
            throw ConfigException.notPermitted("keys: '" + this + "' may use only the default log: 'synod keys " +
                "client " + name + " --logs PREFIX ...' creates credentials for named logs");
        }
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

    /** Whether it may see everything that is stored in log 0. */
    public boolean mayReadLog()
    {
        return may(Right.READ) && prefix.isEmpty() && !isLimitedToLogs();
    }

    /**
     * For the side that asks, because a member does not answer what is not allowed.
     *
     * @throws ConfigException if it may not.
     */
    public void require(final Right right)
    {
        if (isLimitedToLogs())
        {
            throw ConfigException.notPermitted("keys: '" + this + "' may use only logs whose names start with '" +
                logs + "', not the default log or the cluster: create credentials with --logs '*' for that");
        }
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
        if (words.length < 2 || words.length > 3)
        {
            return null;
        }
        final int logsAt = words[1].indexOf(LOGS);
        final Party party = client(words[0], Right.parse(logsAt < 0 ? words[1] : words[1].substring(0, logsAt)),
            words.length == 2 ? "" : words[2]);
        return logsAt < 0 ? party : party.withLogs(words[1].substring(logsAt + LOGS.length()));
    }

    /** Like {@code billing append,read}, {@code billing read billing/} or {@code billing read,logs=billing/}. */
    @Override
    public String toString()
    {
        return isMember() ? "a member" :
            (name + " " + Right.list(rights) + (logs.isEmpty() ? "" : LOGS + logs) + " " + prefix).stripTrailing();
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
