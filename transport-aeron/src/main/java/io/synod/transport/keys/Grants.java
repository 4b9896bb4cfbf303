// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.synod.protocol.ConfigException;
import io.synod.transport.keys.Grant.Scope;
import io.synod.transport.keys.Party.Right;

/**
 * Everything that a client may do. Grants only add rights: on a log, the client has the rights of every grant that
 * applies to it. The methods that take a log's name and return a boolean do not allocate.
 */
public record Grants(List<Grant> list)
{
    /** The most grants in one key file. */
    public static final int MAX_COUNT = 32;

    /**
     * The maximum length of all grants, including the spaces between them. An encrypted probe datagram carries the
     * grants, and must fit into an Ethernet frame.
     */
    public static final int MAX_LENGTH = 750;

    /** Sorts the grants and removes repeats, so that equal credentials have the same text and the same key. */
    public Grants
    {
        list = list.stream().distinct().sorted(Comparator.comparing(Grant::toString)).toList();
    }

    /**
     * Reads one grant from each word.
     *
     * @throws ConfigException if a word is not a grant, or the grants exceed a limit or do not fit together.
     */
    public static Grants parse(final Collection<String> words)
    {
        final Grants grants = new Grants(words.stream().map(Grant::parse).toList());
        final int length = grants.toString().length();
        if (grants.list.isEmpty() || grants.list.size() > MAX_COUNT || length > MAX_LENGTH)
        {
            throw new ConfigException("credentials can have 1 to " + MAX_COUNT + " grants with at most " + MAX_LENGTH +
                " characters in all, not " + grants.list.size() + " with " + length + ": use a common prefix of log " +
                "names, or several key files");
        }
        if (!grants.keyPrefix().isEmpty() && grants.list.stream().filter(Grants::isOnDefault).count() > 1)
        {
            throw new ConfigException("a grant with a prefix of store keys must be the only one for the default " +
                "log: remove the other grants for '" + Grant.DEFAULT_LOG + "' and '" + Party.ALL_LOGS + "'");
        }
        return grants;
    }

    /** Parses the format of {@link #toString}, like {@link #parse(Collection)}. */
    public static Grants parse(final String text)
    {
        return parse(List.of(text.split(" ", -1)));
    }

    /** Converts the options {@code --may}, {@code --prefix} and {@code --logs} into grants. */
    public static Grants of(final Set<Right> rights, final String keyPrefix, final String logs)
    {
        final Scope scope = logs.isEmpty() ? Scope.DEFAULT : Party.ALL_LOGS.equals(logs) ? Scope.ALL : Scope.PREFIX;
        final Grant grant = new Grant(scope, rights, scope == Scope.PREFIX ? logs : "", keyPrefix);
        return new Grants(rights.isEmpty() ? List.of() : List.of(grant));
    }

    private static boolean isOnDefault(final Grant grant)
    {
        return grant.scope() == Scope.ALL || grant.scope() == Scope.DEFAULT;
    }

    /** The rights on the default log, which may be limited to the store keys with {@link #keyPrefix}. */
    Set<Right> onDefault()
    {
        return list.stream().filter(Grants::isOnDefault).flatMap(grant -> grant.rights().stream())
            .collect(Collectors.toSet());
    }

    /** The prefix of the store keys on the default log; empty if there is none. */
    String keyPrefix()
    {
        return list.stream().filter(Grants::isOnDefault).map(Grant::part).max(Comparator.naturalOrder()).orElse("");
    }

    /**
     * Every right that the client has anywhere. A grant for a consumer group includes {@code append}, because the
     * consumer writes its offsets.
     */
    Set<Right> anywhere()
    {
        final Set<Right> rights = EnumSet.noneOf(Right.class);
        list.forEach(grant -> rights.addAll(grant.hasGroup() ? Set.of(Right.APPEND, Right.READ) : grant.rights()));
        return rights;
    }

    /** Whether a right applies to the whole of a named log. */
    public boolean allow(final Right right, final String log)
    {
        for (int i = 0; i < list.size(); i++)
        {
            if (list.get(i).rights().contains(right) && list.get(i).appliesTo(log))
            {
                return true;
            }
        }
        return false;
    }

    /** Whether a right applies to every log, including the catalog. */
    public boolean allowEverywhere(final Right right)
    {
        for (int i = 0; i < list.size(); i++)
        {
            if (list.get(i).scope() == Scope.ALL && list.get(i).rights().contains(right))
            {
                return true;
            }
        }
        return false;
    }

    /** Whether the log stores the consumer groups of a topic, and the client may use some of those groups. */
    public boolean haveGroupIn(final String log)
    {
        for (int i = 0; i < list.size(); i++)
        {
            if (list.get(i).hasGroup() && list.get(i).hasGroupsIn(log))
            {
                return true;
            }
        }
        return false;
    }

    /** The logs for which {@link #haveGroupIn} is true. */
    public List<String> groupsLogs()
    {
        return list.stream().filter(Grant::hasGroup).map(Grant::groupsLog).distinct().toList();
    }

    /**
     * Returns the key prefixes that the client may use in the store of a topic's consumer groups, such as {@code
     * "billing/ shipping/"}. The slash keeps the prefix for {@code billing} from also matching the group {@code
     * billing2}.
     */
    public String groupPrefixesIn(final String log)
    {
        return list.stream().filter(grant -> grant.hasGroup() && grant.hasGroupsIn(log))
            .map(grant -> grant.part() + "/").collect(Collectors.joining(" "));
    }

    /** Whether the client may connect to a named log. */
    public boolean reach(final String log)
    {
        return allow(Right.APPEND, log) || allow(Right.READ, log) || allow(Right.ADMINISTER, log) || haveGroupIn(log);
    }

    public boolean reachNamedLogs()
    {
        for (int i = 0; i < list.size(); i++)
        {
            if (list.get(i).scope() != Scope.DEFAULT)
            {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the catalog lists a log for this client. A producer also sees a topic's log of consumer groups, whose
     * existence shows that the topic is completely created.
     */
    public boolean show(final String log)
    {
        return list.stream().anyMatch(grant -> grant.appliesTo(log) || grant.hasGroupsIn(log));
    }

    /** Whether these grants allow everything that the other grants do, even on logs that are created later. */
    boolean cover(final Grants others)
    {
        return others.list.stream().allMatch(other -> coverGroupOf(other) && other.rights().stream().allMatch(right ->
            list.stream().anyMatch(grant -> grant.rights().contains(right) && grant.contains(other))));
    }

    private boolean coverGroupOf(final Grant other)
    {
        return !other.hasGroup() || list.contains(other) ||
            allow(Right.APPEND, other.groupsLog()) && allow(Right.READ, other.groupsLog());
    }

    @Override
    public String toString()
    {
        return list.stream().map(Grant::toString).collect(Collectors.joining(" "));
    }
}
