// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import org.agrona.DirectBuffer;

import io.synod.protocol.ConfigException;
import io.synod.protocol.Slot;
import io.synod.quorum.Group;

/**
 * The start of a member with an empty directory that was not told to join. It forms the cluster with the others, unless
 * that exists already: then they did so without this member, and it asks for its place. Or its directory was lost: then
 * it stops, or asks for its old place if it may.
 */
final class FirstStart implements Beginning
{
    private final int memberId;
    private final long ownDigest;
    private final Formation formation;
    private final Joining joining;
    private final boolean autoReplace;
    /** Whether a member has said that this one belongs to its cluster. */
    private boolean isExpected;
    /** Whether a cluster exists that knows another directory of this member, or none: then it must form no other. */
    private boolean isLate;

    FirstStart(
        final int memberId,
        final long ownDigest,
        final Formation formation,
        final Joining joining,
        final boolean autoReplace)
    {
        this.memberId = memberId;
        this.ownDigest = ownDigest;
        this.formation = formation;
        this.joining = joining;
        this.autoReplace = autoReplace;
    }

    @Override
    public int work(final long nowNs)
    {
        if (joining.isFormed())
        {
            return 0;
        }
        // Members that know this directory answer applications too, if the cluster was formed meanwhile.
        final boolean isAsking = (autoReplace || isExpected) && !formation.isFormed();
        return (isLate ? 0 : formation.work(nowNs)) + (isAsking ? joining.work(nowNs) : 0);
    }

    @Override
    public boolean isFormed()
    {
        return formation.isFormed() || joining.isFormed();
    }

    @Override
    public long missing()
    {
        return isFormed() ? 0 : formation.missing();
    }

    @Override
    public KnownMembers members()
    {
        return formation.isFormed() ? formation.members() : joining.members();
    }

    @Override
    public void onHello(
        final int from, final long incarnationDigest, final boolean wantsAnswer, final long origin, final long[] known)
    {
        final boolean isFromCluster = !wantsAnswer;
        isExpected |= known[memberId] == ownDigest;
        if (isFromCluster && known[memberId] == 0)
        {
            throw unknown(from);
        }
        if (known[memberId] != 0 && known[memberId] != ownDigest)
        {
            isLate |= isFromCluster;
            takePlace(from, known[memberId]);
        }
        else if (!isLate)
        {
            formation.onHello(from, incarnationDigest, wantsAnswer, origin, known);
        }
    }

    /** The cluster knows this member by another directory: it was lost, or there was none yet. */
    private void takePlace(final int from, final long digest)
    {
        if (digest == MembersFile.NOT_MET)
        {
            formation.refuseOldLog(from);
            isExpected = true;
        }
        else if (!autoReplace)
        {
            throw lost(from);
        }
    }

    @Override
    public void onNeighbour(final int from)
    {
        if (formation.isAlone() && !isFormed())
        {
            throw new ConfigException("dataDirectory: it is empty, and members lists no other member, but member " +
                from + " of a running cluster is contacting member " + memberId + ". If its directory was lost, " +
                "start it with --join and all --members, and run 'synod member replace " + memberId +
                " --members ...'. If this is meant to be a separate cluster, give it another --cluster-name or " +
                "address.");
        }
    }

    @Override
    public void onAdmission(
        final int from, final long fromSlot, final long formed, final DirectBuffer description)
    {
        final long digest = Group.digestsIn(description)[memberId];
        if (digest == ownDigest && fromSlot == Slot.NONE)
        {
            // It was formed with this member, which had stopped before it knew so.
            formation.adopt(Group.digestsIn(description));
        }
        else if (digest == ownDigest)
        {
            joining.onAdmission(from, fromSlot, formed, description);
        }
        else if (digest == 0)
        {
            throw unknown(from);
        }
        else
        {
            isLate = true;
            takePlace(from, digest);
        }
    }

    private ConfigException unknown(final int from)
    {
        return new ConfigException("members: the cluster of member " + from + " has no member " + memberId +
            ". To add it, start it with --join, and run 'synod member add " + memberId + " --members ...'.");
    }

    private ConfigException lost(final int from)
    {
        return new ConfigException("dataDirectory: member " + from + " knows member " + memberId +
            " by another data directory, which was lost or replaced. This directory is empty, so the member must not " +
            "vote: restore the old directory, or start with --join and run 'synod member replace " +
            memberId + " --members ...'.");
    }
}
