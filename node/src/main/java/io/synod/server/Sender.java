// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.synod.Caller;
import io.synod.session.Claimant;
import io.synod.support.MessageDigests;
import io.synod.transport.client.LogNote;
import io.synod.transport.keys.Grants;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The credentials that a request came with, and what is derived from them. Nothing here depends on the cluster's
 * secret, so it is the same on all members and after the secret is rotated.
 */
public final class Sender
{
    private static final long LOWER_HALF = 0xFFFF_FFFFL;
    /** The text before a consumer group's name in a {@link LogNote} about the group's lag. */
    private static final String GROUP_READER = "group ";

    private final Party party;
    private final long owner;
    private final Caller caller;
    private final Caller catalogCaller;
    /** The callers for unrestricted access to a named log: one per combination of rights, at {@link #indexOf}. */
    private final Caller[] namedCallers = new Caller[indexOf(true, true, true) + 1];
    /** The callers that are confined to some consumer groups, by the name of the log that stores those groups. */
    private final Map<String, Caller> groupCallers = new HashMap<>();
    private final Predicate<String> targets = this::mayWriteTo;

    private Sender(final Party party)
    {
        final Grants grants = party.grants();
        this.party = party;
        owner = hashOfAll(party) << Integer.SIZE | hashOfName(party.name());
        caller = new Caller(party.name(), party.prefix(),
            party.may(Right.APPEND), party.may(Right.READ), party.may(Right.ADMINISTER));
        catalogCaller = party.hasGrantForm() ? new Caller(party.name(), grants.toString(), false, false, false) :
            new Caller(party.name(), party.isLimitedToLogs() ? grants.list().get(0).name() : "",
            caller.mayAppend(), caller.mayRead(), caller.mayAdminister());
        Arrays.setAll(namedCallers, index -> new Caller(party.name(), "", (index & indexOf(true, false, false)) != 0,
            (index & indexOf(false, true, false)) != 0, (index & indexOf(false, false, true)) != 0));
        grants.groupsLogs().forEach(log ->
            groupCallers.put(log, new Caller(party.name(), grants.groupPrefixesIn(log), true, true, false)));
    }

    public static Sender of(final Party party)
    {
        return new Sender(party);
    }

    private static int indexOf(final boolean mayAppend, final boolean mayRead, final boolean mayAdminister)
    {
        return (mayAppend ? 1 : 0) | (mayRead ? 2 : 0) | (mayAdminister ? 4 : 0);
    }

    public Party party()
    {
        return party;
    }

    /**
     * Identifies the credentials as the owner of sessions and connections; never 0 or negative. The lower half is a
     * hash of the name, which is all that some stored sessions have. The upper half is a hash of the name and the
     * grants.
     */
    public long owner()
    {
        return owner;
    }

    /** The caller, as the main log's state machine sees it. */
    Caller caller()
    {
        return caller;
    }

    /**
     * The caller, as the catalog sees it. Its {@code prefix} is normally the prefix of the log names that the client
     * may use. For grants that no single prefix can express, it is the text of all grants.
     */
    Caller catalogCaller()
    {
        return catalogCaller;
    }

    /**
     * The caller, as a named log's state machine sees it. A client with grants for consumer groups is confined to those
     * groups, unless it also has the needed rights on the whole log. A query needs {@code read}. A command needs {@code
     * append} and {@code read}, because a group's commands have conditions, which read stored data.
     */
    Caller callerOn(final String log, final boolean isCommand)
    {
        final Grants grants = party.grants();
        final boolean mayAppend = grants.allow(Right.APPEND, log);
        final boolean mayRead = grants.allow(Right.READ, log);
        final Caller ofGroups = mayRead && (mayAppend || !isCommand) ? null : groupCallers.get(log);
        return ofGroups != null ? ofGroups :
            namedCallers[indexOf(mayAppend, mayRead, grants.allow(Right.ADMINISTER, log))];
    }

    /** Returns a test on log names: whether this client may write to that log through another log's state machine. */
    Predicate<String> targets()
    {
        return targets;
    }

    /**
     * Whether the client may write to a log through another log's state machine. That needs {@code read} as well as
     * {@code append}, because the client confirms the write with a query. For credentials with a single prefix
     * instead of grants, {@code append} is enough, since they have the same rights on all their logs.
     */
    private boolean mayWriteTo(final String log)
    {
        return party.grants().allow(Right.APPEND, log) &&
            (!party.hasGrantForm() || party.grants().allow(Right.READ, log));
    }

    /**
     * Whether the client may see a status note. It sees the notes about the logs that it may use. If its grants cover
     * only some consumer groups of a topic, it sees the lag of only those groups.
     */
    public boolean maySee(final LogNote note)
    {
        final Grants grants = party.grants();
        if (!note.kind().isLag() || !grants.haveGroupIn(note.log()) || grants.allow(Right.READ, note.log()))
        {
            return party.reaches(note.log());
        }
        return Stream.of(grants.groupPrefixesIn(note.log()).split(" ", -1))
            .anyMatch(prefix -> (GROUP_READER + prefix).equals(note.text() + "/"));
    }

    /** FNV-1a. */
    private static long hashOfName(final String name)
    {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < name.length(); i++)
        {
            hash = (hash ^ name.charAt(i)) * 0x100000001b3L;
        }
        return hash >>> Integer.SIZE | 1;
    }

    private static long hashOfAll(final Party party)
    {
        final byte[] digest = MessageDigests.sha256().digest(party.toString().getBytes(US_ASCII));
        return Math.max(1, ByteBuffer.wrap(digest).getInt() >>> 1);
    }

    /** Whether these credentials match a recorded owner; 0 matches all credentials. */
    boolean owns(final long recorded)
    {
        return recorded == owner || recorded == (owner & LOWER_HALF) || recorded == 0;
    }

    /** The identity under which the sender owns named subscriptions: its name, which outlasts a change of rights. */
    public Claimant claimant(final LogScope scope)
    {
        return new Claimant(party.isMember() ? Claimant.CLUSTER : party.name(), scope.allows(party, Right.ADMINISTER));
    }
}
