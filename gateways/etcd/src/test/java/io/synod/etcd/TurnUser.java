// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.Queue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/**
 * Has a lock, or leads, again and again. It keeps its lease as long as it can, and asks with it at one gateway after
 * the other. What it does in its turn is a write that depends on its key.
 */
final class TurnUser extends TestClient
{
    static final String LOCK = "lock";
    static final String ELECTION = "vote";
    /** Others have their turns meanwhile. */
    private static final long WAIT_MS = 2_500;

    /** A turn, and between which times it was certain. */
    record Turn(String who, long token, long fromNs, long throughNs)
    {
    }

    /** What the server says of a turn. */
    private record Grant(ByteString key, long token)
    {
    }

    private final String name;
    private final Gateways gateways;
    private final Gateways forRenewals;
    private final ScheduledExecutorService timer;
    private final Queue<Turn> turns;
    private RenewedLease lease;

    /**
     * Starts nothing yet.
     *
     * @param name  {@link #LOCK} or {@link #ELECTION}.
     * @param turns gets all of them.
     */
    TurnUser(
        final String name,
        final int number,
        final Function<Integer, Gateways> gateways,
        final ScheduledExecutorService timer,
        final Queue<Turn> turns,
        final Queue<String> mistakes)
    {
        super(name + " client " + number, mistakes);
        this.name = name;
        this.gateways = gateways.apply(number);
        forRenewals = gateways.apply(number + 1);
        this.timer = timer;
        this.turns = turns;
    }

    @Override
    boolean work()
    {
        if (lease == null || !lease.isAlive())
        {
            renewLease();
            return false;
        }
        final Grant grant = insist(WAIT_MS, this::take);
        final long fromNs = System.nanoTime();
        if (grant == null)
        {
            return false;
        }
        final long token = grant.token() != 0 ? grant.token() : tokenOf(grant.key());
        if (token == 0 || !write(grant.key(), token))
        {
            return false;
        }
        final long throughNs = Math.min(System.nanoTime(), lease.throughNs());
        turns.add(new Turn(toString(), token, fromNs, throughNs));
        release(grant.key(), token);
        return true;
    }

    private void renewLease()
    {
        if (lease != null)
        {
            // After a stall, the server may still have the lease. Renewing it would keep its key in the queue forever.
            lease.close();
        }
        try
        {
            lease = RenewedLease.grant(gateways, forRenewals, timer);
        }
        catch (final StatusRuntimeException ex)
        {
            if (!Gateways.isUnknown(ex))
            {
                throw ex;
            }
        }
    }

    /** Tries again as long as the lease lives. Returns null if it is over. */
    private <T> T insist(final long timeoutMs, final Function<Channel, T> call)
    {
        while (lease.isAlive() && !isEnding())
        {
            try
            {
                return gateways.call(timeoutMs, call);
            }
            catch (final StatusRuntimeException ex)
            {
                if (!Gateways.isUnknown(ex))
                {
                    lose("was told " + ex.getStatus());
                }
            }
        }
        return null;
    }

    private void lose(final String why)
    {
        if (lease.isAlive())
        {
            tell(why + " although lease " + lease.id() + " lives");
        }
        lease.close();
    }

    private Grant take(final Channel to)
    {
        final ByteString bytes = ByteString.copyFromUtf8(name);
        if (name.equals(LOCK))
        {
            return new Grant(LockGrpc.newBlockingStub(to).lock(
                LockRequest.newBuilder().setName(bytes).setLease(lease.id()).build()).getKey(), 0);
        }
        final LeaderKey leader = ElectionGrpc.newBlockingStub(to).campaign(CampaignRequest.newBuilder().setName(bytes)
            .setLease(lease.id()).setValue(ByteString.copyFromUtf8(toString())).build()).getLeader();
        return new Grant(leader.getKey(), leader.getRev());
    }

    /** Returns 0 if it has none any more. */
    private long tokenOf(final ByteString key)
    {
        final RangeResponse found = insist(Gateways.TIMEOUT_MS,
            to -> KVGrpc.newBlockingStub(to).range(RangeRequest.newBuilder().setKey(key).build()));
        if (found != null && found.getKvsCount() == 0)
        {
            lose("has lost the key of the lock that it has");
        }
        return found == null || found.getKvsCount() == 0 ? 0 : found.getKvs(0).getCreateRevision();
    }

    private boolean write(final ByteString key, final long token)
    {
        final TxnRequest request = TxnRequest.newBuilder()
            .addCompare(Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.CREATE)
                .setCreateRevision(token))
            .addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("f/" + name)).setValue(ByteString.copyFromUtf8("" + token))))
            .build();
        final Boolean isWritten =
            insist(Gateways.TIMEOUT_MS, to -> KVGrpc.newBlockingStub(to).txn(request).getSucceeded());
        if (isWritten != null && !isWritten)
        {
            lose("could not write with token " + token);
        }
        return isWritten != null && isWritten;
    }

    private void release(final ByteString key, final long token)
    {
        try
        {
            gateways.call(to -> name.equals(LOCK) ?
                LockGrpc.newBlockingStub(to).unlock(UnlockRequest.newBuilder().setKey(key).build()) :
                ElectionGrpc.newBlockingStub(to).resign(ResignRequest.newBuilder()
                    .setLeader(LeaderKey.newBuilder().setKey(key).setRev(token)).build()));
        }
        catch (final StatusRuntimeException ex)
        {
            // It may still be done, when the same key has another turn. So this lease gets none any more.
            endLease();
        }
    }

    private void endLease()
    {
        lease.close();
        boolean isEnded = false;
        while (!isEnded && !isEnding())
        {
            try
            {
                gateways.call(to -> LeaseGrpc.newBlockingStub(to)
                    .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease.id()).build()));
                isEnded = true;
            }
            catch (final StatusRuntimeException ex)
            {
                isEnded = ex.getStatus().getCode() == Status.Code.NOT_FOUND;
            }
        }
    }
}
