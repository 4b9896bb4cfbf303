// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.util.function.BooleanSupplier;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Pulse;
import io.synod.protocol.Role;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.replica.RoleCause;
import io.synod.role.CampaignLimit;
import io.synod.role.Pulses;
import io.synod.role.StandingLinks;
import io.synod.role.Timing;
import io.synod.simulator.mutant.TestScript;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The timeouts of a replica whose node has 600 logs and has just been paused. Its grace is 3 s at first, and shrinks by
 * an eighth of the time that passes. Its peers have no leader, and echo no heartbeat.
 */
public final class OverloadTest implements Pulses.Owner
{
    private static final long MS = 1_000_000L;
    private static final long ALL = 0b111;

    private final MemoryJournal journal = new MemoryJournal();
    private final RecordingOutbox outbox = new RecordingOutbox();
    private final Replica replica =
        new Replica(ReplicaConfig.defaults(0, Membership.ofVoters(3)).withTiming(Timing.defaults()), journal, outbox);
    private final Pulses pulses = new Pulses(0, Timing.defaults(), 1, this);
    private final Heartbeat heartbeat = new Heartbeat().links(Ballot.NONE, Ballot.NONE, ALL, false, true);
    private boolean isDiskStalled;
    private long nowNs;

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(OverloadTest.class);
    }

    @BeforeEach
    void overload()
    {
        replica.enableStandingHeartbeats(new StandingLinks(pulses, new CampaignLimit(1), 1));
        pulses.logCount(600);
        pulses.work(ALL, nowNs);
        nowNs += 2_000 * MS;
        replica.doWork(nowNs, nowNs);
        step();
    }

    @Test
    void aCandidateWaitsLongerForPromises()
    {
        assertTrue(replica.campaign());

        assertEquals(2_930, msUntil(() -> replica.role() == Role.FOLLOWER), 20);
    }

    @Test
    void aFollowerWaitsLongerForItsCandidate()
    {
        replica.inbox().onPrepare(2, Ballot.pack(1, 2), 1);

        assertEquals(2_970, msUntil(() -> replica.role() == Role.CANDIDATE), 50);
    }

    @Test
    void aLeaderWaitsLongerForItsDisk()
    {
        assertTrue(replica.campaign());
        replica.inbox().onPromise(1, replica.view().campaignBallot(),
            new PromisePart().summary(Ballot.NONE, 1, 0, 0, 1).range(1, 1, true));
        msUntil(() -> replica.role() == Role.LEADER);
        isDiskStalled = true;
        replica.tick();

        assertEquals(3_200, msUntil(() -> replica.roleCause() == RoleCause.DISK_STALLED), 20);
    }

    @Test
    void onlyAnUnchangedHeartbeatThatNobodyAskedForIsDelayed()
    {
        replica.timeSettled(false);
        msUntilHeartbeat();
        assertEquals(750, msUntilHeartbeat(), 60);

        replica.applicationReady(false);
        assertEquals(60, msUntilHeartbeat(), 1);

        heartbeat.standing(1, 0, true);
        assertEquals(60, msUntilHeartbeat(), 1);
    }

    private static Replica newMainLog()
    {
        return new Replica(ReplicaConfig.defaults(0, Membership.ofVoters(3)).withTiming(Timing.defaults()),
            new MemoryJournal(), new RecordingOutbox());
    }

    @Test
    void aLateHeartbeatOfACandidateThatThenDiesDoesNotDelayTheNextCampaign()
    {
        final Replica main = newMainLog();
        final Heartbeat late = new Heartbeat().links(Ballot.NONE, Ballot.NONE, ALL, false, true);
        late.link(nowNs, nowNs - 1_500 * MS, 0);
        main.doWork(nowNs, nowNs);
        main.inbox().onHeartbeat(2, late);
        main.doWork(nowNs, nowNs);
        main.inbox().onPrepare(2, Ballot.pack(1, 2), 1);

        assertEquals(340, msUntil(() ->
        {
            main.inbox().onHeartbeat(1, heartbeat);
            main.doWork(nowNs, nowNs);
            return main.role() == Role.CANDIDATE;
        }), 40);
    }

    /** Returns how long a main log that follows member 1 takes to campaign after its last heartbeat. */
    private int msUntilTheMainLogLosesItsLeader()
    {
        final Replica main = newMainLog();
        final long ballot = Ballot.pack(1, 1);
        main.useGraceOf(pulses);
        main.doWork(nowNs, nowNs);
        main.inbox().onHeartbeat(1, new Heartbeat().links(ballot, ballot, ALL, true, true));

        return msUntil(() ->
        {
            main.inbox().onHeartbeat(2, heartbeat);
            main.doWork(nowNs, nowNs);
            return main.role() == Role.CANDIDATE;
        });
    }

    @Test
    void theMainLogWaitsLongerForItsLeaderOnlyDuringTheOverload()
    {
        assertEquals(2_970, msUntilTheMainLogLosesItsLeader(), 50);

        for (int ms = 0; ms < 24_000; ms++)
        {
            step();
        }
        assertEquals(340, msUntilTheMainLogLosesItsLeader(), 40);
    }

    private int msUntilHeartbeat()
    {
        outbox.take();

        return msUntil(() -> outbox.take().stream().anyMatch(line -> line.startsWith("heartbeat -> 1")));
    }

    private int msUntil(final BooleanSupplier condition)
    {
        int ms = 0;
        while (!condition.getAsBoolean())
        {
            assertTrue(++ms < 10_000, "nothing has happened for 10 s");
            step();
        }

        return ms;
    }

    private void step()
    {
        nowNs += MS;
        pulses.work(ALL, nowNs);
        for (int peer = 1; peer <= 2; peer++)
        {
            pulses.onPulse(peer, new Pulse().linkId(7));
            replica.inbox().onHeartbeat(peer, heartbeat);
        }
        replica.doWork(nowNs, nowNs);
        if (!isDiskStalled)
        {
            replica.onDurable(journal.tailPosition());
        }
    }

    @Override
    public boolean sendPulse(final int to, final Pulse pulse)
    {
        return true;
    }

    @Override
    public void onLost(final int peer)
    {
    }

    @Override
    public void onRenewed(final int peer)
    {
    }

    @Override
    public void onRevoked(final int peer, final int logId)
    {
    }
}
