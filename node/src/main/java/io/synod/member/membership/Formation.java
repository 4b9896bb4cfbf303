// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.util.Arrays;

import io.synod.backup.RestoreMark;
import io.synod.member.config.StartRules;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Quorum;
import io.synod.transport.PeerIdentity;
import io.synod.transport.aeron.MemberAddresses;

/**
 * Forms the cluster at first startup. Members exchange hellos that carry the identities (digests) of their data
 * directories. The member with the lowest id, the founder, decides the membership: it persists the identities once it
 * has heard from all members, or from a majority if that is allowed. The others participate only after they have
 * adopted the founder's list of identities. A member whose directory is wiped later has a new identity, and must not
 * vote as its old self ({@code docs/internals/protocol.md} 1, [OldIdentity]).
 */
public final class Formation implements StartupPhase
{
    @FunctionalInterface
    public interface HelloSender
    {
        boolean sendHello(int to, boolean wantsAnswer, long[] digests);
    }

    private static final long HELLO_INTERVAL_NS = 50_000_000L;

    /** How long a majority waits for the rest, and how long a hello stays valid. */
    private static final long MAJORITY_WAIT_NS = 3_000_000_000L;

    private final int memberId;
    private final long peers;
    private final RestoreMark restored;
    private final MembersFile file;
    private final HelloSender sender;
    private final MemberAddresses addresses;
    private final long[] digests;
    private final long[][] digestsKnownBy = new long[PeerIdentity.DIGESTS_LENGTH][];
    private final long[] heardNs = new long[PeerIdentity.DIGESTS_LENGTH];
    private final StartRules rules;
    private boolean isFormed;
    private long repliesDue;
    private long helloNs = Long.MIN_VALUE / 2;
    private long nowNs;
    /** The time at which a majority began to wait for the rest, or a sole member began to listen for a cluster. */
    private long waitingNs;
    private boolean isWaiting;

    /** If the {@code members} file exists, the cluster has already formed, and the membership is read from it. */
    public Formation(
        final int memberId,
        final MemberAddresses addresses,
        final long ownDigest,
        final RestoreMark restored,
        final MembersFile file,
        final HelloSender sender,
        final StartRules rules)
    {
        this.rules = rules;
        this.restored = restored;
        this.addresses = addresses;
        final long members = addresses.members();
        this.memberId = memberId;
        this.file = file;
        this.sender = sender;
        peers = MemberSet.without(members, memberId);
        final long[] known = file.read();
        isFormed = known != null;
        digests = isFormed ? known : new long[PeerIdentity.DIGESTS_LENGTH];
        if (isFormed)
        {
            checkKnown(members, ownDigest, digests);
        }
        digests[memberId] = ownDigest;
    }

    private void checkKnown(final long members, final long ownDigest, final long[] formedWith)
    {
        for (int id = 0; id < formedWith.length; id++)
        {
            if (formedWith[id] != 0 != MemberSet.contains(members, id))
            {
                throw new ConfigException("members: this cluster was formed " +
                    (formedWith[id] != 0 ? "with" : "without") + " member " + id +
                    ", but the option differs. Use the members that it was formed with.");
            }
        }
        if (formedWith[memberId] != ownDigest)
        {
            throw new ConfigException("dataDirectory: its journal is not the one that member " + memberId +
                " had when the cluster was formed. Restore that journal, or replace the member.");
        }
    }

    @Override
    public KnownMembers members()
    {
        return KnownMembers.first(restored.epoch(), digests, addresses, Arrays.hashCode(digests));
    }

    @Override
    public boolean isFormed()
    {
        return isFormed;
    }

    @Override
    public long missing()
    {
        long missing = MemberSet.EMPTY;
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (digests[peer] == 0)
            {
                missing = MemberSet.with(missing, peer);
            }
        }
        return missing;
    }

    /** Whether this member is to form the cluster alone. */
    boolean isAlone()
    {
        return peers == MemberSet.EMPTY;
    }

    @Override
    public int work(final long now)
    {
        nowNs = now;
        if (!isFormed && (isAlone() || memberId < MemberSet.first(peers)))
        {
            found();
        }
        if (!isFormed && nowNs - helloNs >= HELLO_INTERVAL_NS)
        {
            helloNs = nowNs;
            repliesDue = peers;
        }
        int sent = 0;
        for (int to = MemberSet.first(repliesDue); to != MemberSet.NOBODY; to = MemberSet.next(repliesDue, to))
        {
            if (sender.sendHello(to, !isFormed, digests))
            {
                sent++;
            }
        }
        // Back-pressured hellos are not retried: the peer asks again.
        repliesDue = 0;
        return sent;
    }

    @Override
    public void onHello(
        final int from,
        final long incarnationDigest,
        final boolean wantsAnswer,
        final long peerOrigin,
        final long[] known)
    {
        // Reply only if the peer would learn something. Otherwise two members that wait for a third would reply to each
        // other's replies endlessly.
        if (wantsAnswer && (isFormed || known[memberId] != digests[memberId]))
        {
            repliesDue = MemberSet.with(repliesDue, from);
        }
        if (isFormed || !MemberSet.contains(peers, from))
        {
            return;
        }
        refuseOtherOrigin(from, peerOrigin);
        if (!wantsAnswer && known[memberId] == digests[memberId])
        {
            adopt(known);
            return;
        }
        digests[from] = incarnationDigest;
        heardNs[from] = nowNs;
        digestsKnownBy[from] = known.clone();
    }

    /**
     * Throws unless the peer starts with the same log as this member: empty, or restored from the same backup.
     * Otherwise a member with fewer decided slots than the others could become the leader and fill those slots with
     * different entries.
     */
    private void refuseOtherOrigin(final int from, final long peerOrigin)
    {
        if (peerOrigin != restored.origin())
        {
            final String found = peerOrigin == 0 ?
                "this member was restored from a backup, but member " + from + " was not" :
                "member " + from + " was restored from a backup, but this member was " +
                    (restored.origin() == 0 ? "not" : "restored from another backup, to another command, or by " +
                    "another release");
            throw new ConfigException("dataDirectory: " + found + ". Restore all members from the same file, with " +
                "the same --through and the same release, into empty directories.");
        }
    }

    /** Throws if this directory was restored. A member that joins an existing cluster must have an empty log. */
    void refuseOldLog(final int from)
    {
        if (restored.origin() != 0)
        {
            throw new ConfigException("dataDirectory: it was restored from a backup, and member " + from +
                " belongs to a cluster that is already running. Start this member with an empty directory.");
        }
    }

    /** Adopts the membership that another member formed the cluster with. */
    void adopt(final long[] formedWith)
    {
        checkKnown(MemberSet.with(peers, memberId), digests[memberId], formedWith);
        System.arraycopy(formedWith, 0, digests, 0, digests.length);
        file.write(digests);
        isFormed = true;
    }

    /**
     * Forms the cluster once enough members are present. Only the founder calls this. If two members did, and one of
     * them heard from a third member too late, they could persist different memberships.
     */
    private void found()
    {
        // Late members start with an empty log, so a cluster restored from a backup needs all members.
        final boolean isMajorityEnough = rules.startsByMajority() && restored.origin() == 0;
        final long absent = isMajorityEnough ? absent() : missing();
        final long present = MemberSet.with(peers & ~absent, memberId);
        final int all = MemberSet.size(peers) + 1;
        final int needed = isMajorityEnough ? Quorum.majority(all).both() : all;
        if (MemberSet.size(present) < needed || isAnyOutdated(present))
        {
            isWaiting = false;
            return;
        }
        if (!isWaiting)
        {
            isWaiting = true;
            waitingNs = nowNs;
        }
        final long waitNs = isAlone() ? rules.listenNs() : absent == 0 ? 0 : MAJORITY_WAIT_NS;
        if (nowNs - waitingNs >= waitNs)
        {
            for (int id = MemberSet.first(absent); id != MemberSet.NOBODY; id = MemberSet.next(absent, id))
            {
                digests[id] = MembersFile.NOT_MET;
            }
            file.write(digests);
            isFormed = true;
            repliesDue = peers;
        }
    }

    /** The members that have not been heard from recently. */
    private long absent()
    {
        long absent = missing();
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            if (nowNs - heardNs[peer] >= MAJORITY_WAIT_NS)
            {
                absent = MemberSet.with(absent, peer);
            }
        }
        return absent;
    }

    /** Whether any present member still has an outdated directory identity for another present member. */
    private boolean isAnyOutdated(final long present)
    {
        for (int by = MemberSet.first(present); by != MemberSet.NOBODY; by = MemberSet.next(present, by))
        {
            for (int id = MemberSet.first(present); id != MemberSet.NOBODY; id = MemberSet.next(present, id))
            {
                if (digestsKnownBy[by] != null && digestsKnownBy[by][id] != 0 && digestsKnownBy[by][id] != digests[id])
                {
                    return true;
                }
            }
        }
        return false;
    }
}
