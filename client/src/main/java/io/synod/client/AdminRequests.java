// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.AdminReplyInbox;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.KeyStatus;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MachineVersion;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.client.PlacementStatus;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.client.SavedPosition;
import io.synod.transport.client.SkipStatus;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.StartFound;
import io.synod.transport.client.VersionDetails;

/**
 * Sends a client's requests other than commands and queries: status, snapshot, backup, membership change, or the
 * position of a named subscription. One request is active at a time. It is resent until its handler accepts a reply as
 * final; members recognize a retry by its nonce. Single-threaded, with no sockets and no clock.
 */
public final class AdminRequests implements AdminReplyInbox
{
    /** A pseudo member id for the current leader, whichever member that is. */
    public static final int LEADER = -2;

    /** A pseudo member id for all members. */
    public static final int ALL = -3;

    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    @FunctionalInterface
    public interface Sender
    {
        /** Returns false under back pressure. */
        boolean send(RequestOutbox outbox, long nonce);
    }

    @FunctionalInterface
    public interface Handler<T>
    {
        /** Returns false if the member is to be asked again. */
        boolean onReply(int memberId, T reply);
    }

    /** The reply to a membership change. The result is the slot of the change, or a code of {@code Proposal}. */
    public record Changed(long result)
    {
    }

    /** The reply about a named subscription. The result is 0 on success, and otherwise a code of {@code Proposal}. */
    public record Positioned(SavedPosition position, long result)
    {
    }

    /** The parts of a status that arrive as separate messages, before the status message itself. */
    private static final class StatusParts
    {
        private String addresses = "";
        private LogStatus log;
        private KeyStatus keys;
        private NamedLogsStatus namedLogs;
        private PlacementStatus placement = PlacementStatus.EMPTY;
        private final Map<Integer, LinkStatus> links = new TreeMap<>();
        private final Map<String, MachineVersion> versions = new TreeMap<>();
        private final Map<MachineVersion, VersionDetails> versionDetails = new HashMap<>();
        private final List<Alarm> alarms = new ArrayList<>();
    }

    private final Members members;
    private final MemberLinks links;
    private final long[] sentNs = new long[Ballot.MAX_MEMBER_ID + 1];
    private final StatusParts[] parts = new StatusParts[Ballot.MAX_MEMBER_ID + 1];
    private long nonce;
    private long knownChanges;

    /** Null while there is no request. */
    private Sender sender;
    private Handler<Object> handler;
    private int to;
    private long intervalNs;
    /** The members that have sent their final reply. */
    private long done;

    AdminRequests(final Members members, final MemberLinks links, final long seed)
    {
        this.members = members;
        this.links = links;
        nonce = seed;
    }

    /**
     * Starts a request, replacing the previous one.
     *
     * @param memberId the member to ask, {@link #LEADER} or {@link #ALL}.
     * @param repeatNs the retry interval.
     * @param type     the type of the replies.
     */
    public <T> void ask(
        final int memberId, final long repeatNs, final Sender request, final Class<T> type, final Handler<T> replies)
    {
        nonce++;
        to = memberId;
        intervalNs = repeatNs;
        sender = request;
        handler = (from, reply) -> type.isInstance(reply) && replies.onReply(from, type.cast(reply));
        done = MemberSet.EMPTY;
        Arrays.fill(sentNs, LONG_AGO);
        Arrays.fill(parts, null);
    }

    public boolean isWaiting()
    {
        return sender != null;
    }

    /** Ends the request, if there is one: it is not sent again, and its handler gets nothing more. */
    public void cancel()
    {
        sender = null;
        handler = null;
    }

    int work(final long nowNs)
    {
        if (!isWaiting())
        {
            return 0;
        }
        if (to == LEADER && members.changes() != knownChanges)
        {
            knownChanges = members.changes();
            Arrays.fill(sentNs, LONG_AGO);
        }
        final int wanted = to == LEADER ? members.newestLeader() : to;
        int sent = 0;
        for (final int memberId : links.memberIds())
        {
            final boolean isWanted = wanted == memberId || wanted == ALL && !MemberSet.contains(done, memberId);
            if (isWanted && nowNs - sentNs[memberId] >= intervalNs && trySend(memberId))
            {
                sentNs[memberId] = nowNs;
                sent++;
            }
        }
        return sent;
    }

    private boolean trySend(final int memberId)
    {
        // A member at its connection limit still replies to an administrator, who may be investigating the limit.
        if (!members.isServing(memberId) && !members.isRefusing(memberId))
        {
            return false;
        }
        // An administrative client reconnects on each retry, because the member may have dropped the connection while
        // the client was not polled. Other clients do not reconnect here. They must first check that the cluster has
        // not been replaced, or they might save a subscription's position in the wrong cluster.
        final boolean connects = members.isAdministrator() && sentNs[memberId] != LONG_AGO;
        return (!connects || links.sendConnect(memberId)) && sender.send(links.outbox(memberId), nonce);
    }

    private void onReply(final int memberId, final long repliedNonce, final Object reply)
    {
        if (isCurrent(memberId, repliedNonce) && handler.onReply(memberId, reply))
        {
            done = MemberSet.with(done, memberId);
            if (to != ALL || Arrays.stream(links.memberIds()).allMatch(id -> MemberSet.contains(done, id)))
            {
                cancel();
            }
        }
    }

    private boolean isCurrent(final int memberId, final long repliedNonce)
    {
        return repliedNonce == nonce && isWaiting() && memberId <= Ballot.MAX_MEMBER_ID;
    }

    /** Returns the status parts received so far from a member, or a throwaway object if the nonce is outdated. */
    private StatusParts partsOf(final int memberId, final long repliedNonce)
    {
        if (!isCurrent(memberId, repliedNonce))
        {
            return new StatusParts();
        }
        if (parts[memberId] == null)
        {
            parts[memberId] = new StatusParts();
        }
        return parts[memberId];
    }

    @Override
    public void onMemberList(final int memberId, final long repliedNonce, final String addresses)
    {
        partsOf(memberId, repliedNonce).addresses = addresses;
    }

    @Override
    public void onLogStatus(final int memberId, final long repliedNonce, final LogStatus log)
    {
        partsOf(memberId, repliedNonce).log = log;
    }

    @Override
    public void onKeyStatus(final int memberId, final long repliedNonce, final KeyStatus keys)
    {
        partsOf(memberId, repliedNonce).keys = keys;
    }

    @Override
    public void onNamedLogsStatus(final int memberId, final long repliedNonce, final NamedLogsStatus namedLogs)
    {
        partsOf(memberId, repliedNonce).namedLogs = namedLogs;
    }

    @Override
    public void onPlacementStatus(final int memberId, final long repliedNonce, final PlacementStatus placement)
    {
        partsOf(memberId, repliedNonce).placement = placement;
    }

    @Override
    public void onLinkStatus(final int memberId, final long repliedNonce, final LinkStatus link)
    {
        partsOf(memberId, repliedNonce).links.put(link.peerId(), link);
    }

    @Override
    public void onVersionStatus(
        final int memberId, final long repliedNonce, final MachineVersion version, final VersionDetails details)
    {
        partsOf(memberId, repliedNonce).versions.put(version.log() + " " + version.machine(), version);
        partsOf(memberId, repliedNonce).versionDetails.put(version, details);
    }

    @Override
    public void onAlarm(final int memberId, final long repliedNonce, final Alarm alarm)
    {
        final List<Alarm> alarms = partsOf(memberId, repliedNonce).alarms;
        // Remove duplicates, which occur because a resent request can get two replies.
        alarms.removeIf(other -> other.cause().equals(alarm.cause()));
        alarms.add(alarm);
    }

    @Override
    public void onStatus(final int memberId, final long repliedNonce, final MemberStatus status)
    {
        final StatusParts before = partsOf(memberId, repliedNonce);
        status.members = before.addresses;
        status.log = before.log;
        status.keys = before.keys;
        status.namedLogs = before.namedLogs;
        status.placement = before.placement;
        status.links.addAll(before.links.values());
        status.versions = new ArrayList<>(before.versions.values());
        status.versionDetails(Map.copyOf(before.versionDetails));
        status.alarms = new ArrayList<>(before.alarms);
        final ClusterMembers cluster = members.clusterOf(memberId);
        if (cluster != null)
        {
            status.voters = cluster.voters();
            status.epoch = cluster.epoch();
        }
        onReply(memberId, repliedNonce, status);
    }

    @Override
    public void onStartFound(final int memberId, final long nonce, final StartFound found)
    {
        onReply(memberId, nonce, found);
    }

    @Override
    public void onSnapshotTaken(final int memberId, final long nonce, final SnapshotAnswer snapshot)
    {
        onReply(memberId, nonce, snapshot);
    }

    @Override
    public void onMemberChanged(final int memberId, final long nonce, final long result)
    {
        onReply(memberId, nonce, new Changed(result));
    }

    @Override
    public void onSavedPosition(final int memberId, final long nonce, final SavedPosition position, final long result)
    {
        onReply(memberId, nonce, new Positioned(position, result));
    }

    @Override
    public void onSkipStatus(final int memberId, final long nonce, final SkipStatus status)
    {
        onReply(memberId, nonce, status);
    }
}
