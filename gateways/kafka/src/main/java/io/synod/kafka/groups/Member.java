// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;

/** A member of a group, with its session and the requests for which it awaits a response. */
final class Member
{
    static final byte[] NO_ASSIGNMENT = new byte[0];
    private static final int OBJECT_BYTES = 128;

    final String id;
    byte[] assignment = NO_ASSIGNMENT;
    /** Whether the member has asked for its assignment in the current generation. */
    boolean hasSynced;

    /** The {@link Cuts#stampOf stamp} of its topics when it joined. */
    long stamp;
    private Profile profile;
    private long profileBytes;
    private long deadlineNs;
    private CompletableFuture<JoinGroupResponseData> join;
    private CompletableFuture<SyncGroupResponseData> sync;

    Member(final String id, final Profile profile, final long nowNs)
    {
        this.id = id;
        update(profile, nowNs);
    }

    Profile profile()
    {
        return profile;
    }

    void update(final Profile newProfile, final long nowNs)
    {
        profile = newProfile;
        profileBytes = OBJECT_BYTES + Profile.bytesOf(id) + profile.bytes();
        renew(nowNs);
    }

    long bytes()
    {
        return profileBytes + assignment.length;
    }

    void renew(final long nowNs)
    {
        deadlineNs = nowNs + TimeUnit.MILLISECONDS.toNanos(profile.sessionTimeoutMs());
    }

    /** Whether the session has expired. False while the member awaits a response, as it sends no heartbeats then. */
    boolean hasExpired(final long nowNs)
    {
        return join == null && sync == null && nowNs - deadlineNs >= 0;
    }

    long sessionLeftNs(final long nowNs)
    {
        return deadlineNs - nowNs;
    }

    boolean hasJoined()
    {
        return join != null;
    }

    CompletableFuture<JoinGroupResponseData> awaitJoin()
    {
        reject(Errors.REBALANCE_IN_PROGRESS);
        join = new CompletableFuture<>();
        return join;
    }

    CompletableFuture<SyncGroupResponseData> awaitSync()
    {
        reject(Errors.REBALANCE_IN_PROGRESS);
        sync = new CompletableFuture<>();
        return sync;
    }

    void answer(final JoinGroupResponseData response, final long nowNs)
    {
        if (join != null)
        {
            join.complete(response);
            join = null;
            renew(nowNs);
        }
    }

    void answer(final SyncGroupResponseData response, final long nowNs)
    {
        if (sync != null)
        {
            sync.complete(response);
            sync = null;
            renew(nowNs);
        }
    }

    /** Fails the member's pending join or sync request, if any. */
    void reject(final Errors error)
    {
        if (join != null)
        {
            join.completeExceptionally(error.exception());
        }
        if (sync != null)
        {
            sync.completeExceptionally(error.exception());
        }
        join = null;
        sync = null;
    }
}
