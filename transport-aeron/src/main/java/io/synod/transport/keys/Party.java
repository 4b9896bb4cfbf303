// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.synod.protocol.ConfigException;

/**
 * Identifies the sender of a datagram: a member, or a client with a name and {@link Grants}. The name and the grants
 * are inputs to the derivation of the party's key, so a client cannot claim more than it was given. The methods without
 * a log name describe the default log; {@link #on} returns the party's view of a named log.
 * <p>
 * Each party has one canonical text, in one of two forms. The <em>short form</em> contains a single grant, such as
 * {@code billing read,logs=billing/}, and is used whenever it can express the party. The <em>grant form</em> has one
 * word for each grant.
 */
public final class Party
{
    /** In place of a prefix of log names: all named logs, and the default log. */
    public static final String ALL_LOGS = "*";

    /** Any process that has the cluster's secret. */
    public static final Party MEMBER = new Party("", EnumSet.allOf(Right.class), "", ALL_LOGS);

    /** With these three limits, a party's text in the short form has at most 127 bytes. */
    private static final int MAX_NAME_LENGTH = 40;
    private static final int MAX_PREFIX_LENGTH = 60;
    private static final int MAX_LOGS_LENGTH = 56;

    /** The maximum length of {@link #encode}'s result. */
    static final int MAX_LENGTH = MAX_NAME_LENGTH + 1 + Grants.MAX_LENGTH;

    /**
     * Precedes the prefix of log names in a party's text. It is part of the same word as the rights, so that the prefix
     * cannot be mistaken for a prefix of store keys.
     */
    private static final String LOGS = ",logs=";

    private final String name;
    private final Set<Right> rights;
    private final String prefix;
    /** The prefix of log names; null if the party has the {@linkplain #hasGrantForm grant form}. */
    private final String logs;
    private final Grants grants;
    private final String text;
    /** The named log that {@link #on} has selected for a party in the grant form; otherwise null. */
    private final String log;

    private Party(final String name, final Set<Right> rights, final String prefix, final String logs)
    {
        this.name = name;
        this.rights = Set.copyOf(rights);
        this.prefix = prefix;
        this.logs = logs;
        grants = Grants.of(rights, prefix, logs);
        text = name.isEmpty() ? "a member" :
            (name + " " + Right.list(rights) + (logs.isEmpty() ? "" : LOGS + logs) + " " + prefix).stripTrailing();
        log = null;
    }

    private Party(
        final String name, final Grants grants, final String log, final Set<Right> rights, final String prefix)
    {
        this.name = name;
        this.rights = Set.copyOf(rights);
        this.prefix = prefix;
        this.grants = grants;
        this.log = log;
        logs = null;
        text = name + " " + grants;
    }

    /** A party whose rights apply only to the default log. */
    public Party(final String name, final Set<Right> rights, final String prefix)
    {
        this(name, rights, prefix, "");
    }

    /** Creates a client whose rights apply to all store keys. */
    public static Party client(final String name, final Set<Right> rights)
    {
        return client(name, rights, "");
    }

    /**
     * Creates a client.
     *
     * @throws ConfigException if the name or the prefix is invalid, or if there are no rights.
     */
    public static Party client(final String name, final Set<Right> rights, final String prefix)
    {
        checkName(name);
        if (rights.isEmpty())
        {
            throw new ConfigException("'" + name + "' has no rights; it needs at least one of " +
                Right.list(EnumSet.allOf(Right.class)));
        }
        checkKeyPrefix(rights, prefix);
        return new Party(name, rights, prefix);
    }

    /**
     * Creates a client with grants, in the short form if that form can express them.
     *
     * @throws ConfigException if the name is invalid.
     */
    public static Party client(final String name, final Grants grants)
    {
        checkName(name);
        final Grant first = grants.list().get(0);
        if (grants.list().size() > 1 || first.scope() == Grant.Scope.TOPIC || first.name().length() > MAX_LOGS_LENGTH)
        {
            return new Party(name, grants, null, grants.onDefault(), grants.keyPrefix());
        }
        return new Party(
            name, first.rights(), first.part(), first.scope() == Grant.Scope.ALL ? ALL_LOGS : first.name());
    }

    static void checkKeyPrefix(final Set<Right> rights, final String prefix)
    {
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
    }

    /**
     * Returns a copy of this client whose rights apply to other logs.
     *
     * @param newLogs a prefix of log names, or {@link #ALL_LOGS}.
     * @throws ConfigException if no log name can start with the prefix, or if this client has a key prefix.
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

    /** A client's name; empty for a member. */
    public String name()
    {
        return name;
    }

    /** The rights on the default log. For a party in the short form, the rights of its only grant. */
    public Set<Right> rights()
    {
        return rights;
    }

    /** The prefix of the store keys to which the rights are confined; empty if they apply to the whole log. */
    public String prefix()
    {
        return prefix;
    }

    /** Everything that the party may do, whichever form it has. */
    public Grants grants()
    {
        return grants;
    }

    /** Whether the party's text has one word for each grant, because the short form cannot express it. */
    public boolean hasGrantForm()
    {
        return logs == null;
    }

    /** Whether the rights apply only to some named logs, and so neither to the default log nor to the cluster. */
    public boolean isLimitedToLogs()
    {
        return hasGrantForm() ? log == null && rights.isEmpty() : !logs.isEmpty() && !ALL_LOGS.equals(logs);
    }

    /** Whether any rights apply to a named log. */
    public boolean reaches(final String logName)
    {
        return grants.reach(logName);
    }

    /**
     * Returns this party's view of a named log, for client-side checks. In the result, the methods that take no log
     * name report the rights on that log.
     *
     * @throws ConfigException if the rights do not apply to that log.
     */
    public Party on(final String logName)
    {
        requireNamedLogs();
        if (!reaches(logName))
        {
            throw ConfigException.notPermitted("keys: '" + this + (hasGrantForm() ?
                "' has no grant for the log '" + logName + "': " + Grant.advice(name, null, logName) :
                "' may use only logs whose names start with '" + logs + "', not '" + logName +
                "': create credentials with another --logs for that"));
        }
        return isMember() ? this : hasGrantForm() ? withRightsOn(logName) : new Party(name, rights, "");
    }

    /** Like {@link #on}, but keeps only the rights that apply to every log. The catalog's log requires such rights. */
    public Party onAllLogs()
    {
        requireNamedLogs();
        final Set<Right> everywhere = EnumSet.allOf(Right.class);
        everywhere.removeIf(right -> !grants.allowEverywhere(right));
        return hasGrantForm() ? new Party(name, grants, ALL_LOGS, everywhere, "") : this;
    }

    private Party withRightsOn(final String logName)
    {
        final Set<Right> rightsOnLog = EnumSet.allOf(Right.class);
        rightsOnLog.removeIf(right ->
            !grants.allow(right, logName) && (right == Right.ADMINISTER || !grants.haveGroupIn(logName)));
        return new Party(
            name, grants, logName, rightsOnLog, grants.allow(Right.READ, logName) ? "" :
            grants.groupPrefixesIn(logName));
    }

    /**
     * Checks on the client side that this party may use named logs.
     *
     * @throws ConfigException if the rights apply to no named log.
     */
    public void requireNamedLogs()
    {
        if (!grants.reachNamedLogs())
        {
            throw ConfigException.notPermitted("keys: '" + this + "' may use only the default log: 'synod keys " +
                "client " + name + " --logs PREFIX ...' creates credentials for named logs");
        }
    }

    /**
     * Validates a client name.
     *
     * @throws ConfigException if it is invalid.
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

    /** Whether the party may see everything that is stored in the default log. */
    public boolean mayReadLog()
    {
        return may(Right.READ) && prefix.isEmpty() && !isLimitedToLogs();
    }

    /**
     * Checks a right on the client side, because a member ignores a forbidden request without an answer.
     *
     * @throws ConfigException if this party lacks the right.
     */
    public void require(final Right right)
    {
        if (hasGrantForm() && !may(right))
        {
            throw ConfigException.notPermitted("keys: '" + this + "' has no right to " + right.word() + (log == null ?
                " on the default log or the cluster: " + Grant.advice(name, right.word() + "=" + Grant.DEFAULT_LOG) :
                (ALL_LOGS.equals(log) ? " on all logs: " : " on the log '" + log + "': ") +
                Grant.advice(name, right, log)));
        }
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
     * Like {@link #require}, but for direct access to the log, which a party with a key prefix does not have.
     *
     * @throws ConfigException if this party lacks the right, or is confined to a key prefix.
     */
    public void requireLog(final Right right)
    {
        require(right);
        if (hasGrantForm() && !prefix.isEmpty())
        {
            throw ConfigException.notPermitted("keys: '" + this + "' may use only its " + (log == null ?
                "store keys, not the default log itself: " : "groups, not the log '" + log + "' itself: ") +
                Grant.advice(name, right.word() + "=" + (log == null ? Grant.DEFAULT_LOG : log)));
        }
        if (!prefix.isEmpty())
        {
            throw ConfigException.notPermitted("keys: '" + this + "' may use only store keys with the prefix '" +
                prefix + "', not the log itself: create credentials without --prefix for that");
        }
    }

    /** Returns the bytes that identify this party in datagrams and in key derivation. */
    byte[] encode()
    {
        return (isMember() ? "" : toString()).getBytes(StandardCharsets.US_ASCII);
    }

    /** Parses the result of {@link #encode}, or returns null if the bytes are not a party's canonical text. */
    static Party decode(final byte[] bytes)
    {
        final String text = new String(bytes, StandardCharsets.US_ASCII);
        if (text.isEmpty())
        {
            return MEMBER;
        }
        try
        {
            final String[] words = text.split(" ", -1);
            final Party party = bytes.length > MAX_LENGTH ? null : words.length > 1 && isGrant(words[1]) ?
                client(words[0], Grants.parse(List.of(words).subList(1, words.length))) : parse(words);
            return party != null && party.toString().equals(text) ? party : null;
        }
        catch (final ConfigException ex)
        {
            return null;
        }
    }

    private static boolean isGrant(final String word)
    {
        final int equals = word.indexOf('=');
        return equals >= 0 && !word.substring(0, equals + 1).endsWith(LOGS);
    }

    /** Reads the short form; null if the words are too few or too many. */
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

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof Party party && text.equals(party.text) && Objects.equals(log, party.log);
    }

    @Override
    public int hashCode()
    {
        return text.hashCode();
    }

    /** Like {@code billing append,read}, {@code billing read,logs=billing/} or {@code billing produce=a read=b/}. */
    @Override
    public String toString()
    {
        return text;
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

        /** Formats rights as a comma-separated list. */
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
