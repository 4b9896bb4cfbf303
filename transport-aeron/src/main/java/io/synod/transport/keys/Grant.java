// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.protocol.ConfigException;
import io.synod.support.Names;
import io.synod.transport.keys.Party.Right;

/**
 * One permission in a client's credentials. It is written as one word, in options, key files and datagrams alike:
 * <pre>
 *   RIGHTS=*                 every log, and the cluster
 *   RIGHTS=&#64;default          the default log, and the cluster
 *   RIGHTS=&#64;default:KEYS     the store keys with a prefix, on the default log
 *   RIGHTS=PREFIX            the named logs with a prefix
 *   produce=TOPIC            append on the partitions TOPIC/0, TOPIC/1, ...
 *   consume=TOPIC            read on the partitions
 *   consume=TOPIC:GROUP      the same, and the keys of one group in the store TOPIC/groups
 * </pre>
 *
 * @param rights the rights on the logs in the scope. For a topic, these logs are its partitions.
 * @param name   the prefix of log names, or the topic; otherwise empty.
 * @param part   the prefix of store keys, or the group; otherwise empty.
 */
public record Grant(Scope scope, Set<Right> rights, String name, String part)
{
    static final String DEFAULT_LOG = "@default";

    private static final String PRODUCE = "produce";
    private static final String CONSUME = "consume";
    private static final String GROUPS = "/groups";
    private static final int MAX_LOG_LENGTH = 200;
    private static final int MAX_TOPIC_LENGTH = MAX_LOG_LENGTH - GROUPS.length();
    private static final Pattern PREFIX = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/-]*");
    private static final Pattern TOPIC_LOG = Pattern.compile("(.+)/([0-9]+|groups)");

    public enum Scope
    {
        ALL, DEFAULT, PREFIX, TOPIC
    }

    public Grant
    {
        rights = Set.copyOf(rights);
    }

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws ConfigException if it is not a grant.
     */
    public static Grant parse(final String text)
    {
        final int equals = text.indexOf('=');
        if (equals < 0)
        {
            throw wrong(text, "must be RIGHTS=PREFIX, produce=TOPIC, consume=TOPIC or consume=TOPIC:GROUP");
        }
        final String what = text.substring(0, equals);
        final String[] where = text.substring(equals + 1).split(":", 2);
        final String part = where.length == 1 ? null : where[1];
        if (PRODUCE.equals(what) || CONSUME.equals(what))
        {
            return ofTopic(text, PRODUCE.equals(what) ? Right.APPEND : Right.READ, where[0], part);
        }
        final Set<Right> rights = Right.parse(what);
        if (DEFAULT_LOG.equals(where[0]) && !"".equals(part))
        {
            Party.checkKeyPrefix(rights, part == null ? "" : part);
            return new Grant(Scope.DEFAULT, rights, "", part == null ? "" : part);
        }
        if (part == null && Party.ALL_LOGS.equals(where[0]))
        {
            return new Grant(Scope.ALL, rights, "", "");
        }
        if (part != null || where[0].length() > MAX_LOG_LENGTH || !PREFIX.matcher(where[0]).matches())
        {
            throw wrong(text, "must end with '" + Party.ALL_LOGS + "', '" + DEFAULT_LOG + "', '" + DEFAULT_LOG +
                ":KEYS', or a prefix of log names: 1 to " + MAX_LOG_LENGTH + " letters, digits, '.', '_', '-' and " +
                "'/', beginning with a letter or digit");
        }
        return new Grant(Scope.PREFIX, rights, where[0], "");
    }

    private static Grant ofTopic(final String text, final Right right, final String topic, final String group)
    {
        if (!Names.isPath(topic, MAX_TOPIC_LENGTH))
        {
            throw wrong(text, "must name one topic, without a trailing '/' or a wildcard");
        }
        if (group != null && (right == Right.APPEND || !Names.isWord(group)))
        {
            throw wrong(text, right == Right.APPEND ? "cannot have a group: use produce=" + topic :
                "must name one group: 1 to 64 letters, digits, '.', '_' and '-', beginning with a letter or digit");
        }
        return new Grant(Scope.TOPIC, EnumSet.of(right), topic, group == null ? "" : group);
    }

    private static ConfigException wrong(final String text, final String problem)
    {
        return new ConfigException("the grant '" + text + "' " + problem);
    }

    /** Returns advice on how to get a right on a named log. A null right stands for any right. */
    public static String advice(final String client, final Right right, final String log)
    {
        final Matcher ofTopic = TOPIC_LOG.matcher(log);
        final String grant;
        if (right == Right.ADMINISTER || !ofTopic.matches())
        {
            grant = (right == null ? "RIGHTS" : right.word()) + "=" + log;
        }
        else if (log.endsWith(GROUPS))
        {
            grant = CONSUME + "=" + ofTopic.group(1) + ":GROUP";
        }
        else
        {
            grant = (right == Right.APPEND ? PRODUCE : CONSUME) + "=" + ofTopic.group(1);
            if (right == null)
            {
                return advice(client, grant) + ". A producer needs " + PRODUCE + "=" + ofTopic.group(1);
            }
        }
        return advice(client, grant);
    }

    static String advice(final String client, final String grant)
    {
        return "issue credentials with 'synod keys client " + client + " --grant " + grant + " ...'";
    }

    /** Whether {@link #rights} apply to a named log. Does not allocate. */
    boolean appliesTo(final String log)
    {
        return switch (scope)
        {
            case ALL -> true;
            case DEFAULT -> false;
            case PREFIX -> log.startsWith(name);
            case TOPIC -> isPartition(log);
        };
    }

    /** Matches {@code TOPIC/NUMBER} only, so the logs of {@code orders/eu} are not partitions of {@code orders}. */
    private boolean isPartition(final String log)
    {
        boolean isNumber = log.length() > name.length() + 1 && log.startsWith(name) && log.charAt(name.length()) == '/';
        for (int i = name.length() + 1; isNumber && i < log.length(); i++)
        {
            isNumber = log.charAt(i) >= '0' && log.charAt(i) <= '9';
        }
        return isNumber;
    }

    /** Whether this is a grant for a topic, and the log stores that topic's consumer groups. Does not allocate. */
    boolean hasGroupsIn(final String log)
    {
        return scope == Scope.TOPIC && log.length() == name.length() + GROUPS.length() && log.startsWith(name) &&
            log.endsWith(GROUPS);
    }

    boolean hasGroup()
    {
        return scope == Scope.TOPIC && !part.isEmpty();
    }

    String groupsLog()
    {
        return name + GROUPS;
    }

    /** Whether this grant's scope includes all of another grant's scope. */
    boolean contains(final Grant other)
    {
        return switch (scope)
        {
            case ALL -> true;
            case DEFAULT -> other.scope == Scope.DEFAULT && other.part.startsWith(part);
            case PREFIX -> other.scope == Scope.PREFIX && other.name.startsWith(name) ||
                other.scope == Scope.TOPIC && (other.name + "/").startsWith(name);
            case TOPIC -> other.scope == Scope.TOPIC && other.name.equals(name);
        };
    }

    @Override
    public String toString()
    {
        final String what = scope != Scope.TOPIC ? Right.list(rights) :
            rights.contains(Right.APPEND) ? PRODUCE : CONSUME;
        return what + "=" + (scope == Scope.ALL ? Party.ALL_LOGS : scope == Scope.DEFAULT ? DEFAULT_LOG : name) +
            (part.isEmpty() ? "" : ":" + part);
    }
}
