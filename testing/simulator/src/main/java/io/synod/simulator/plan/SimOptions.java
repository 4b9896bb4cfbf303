// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

import io.synod.client.ClientTimes;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.role.Limits;
import io.synod.role.Timing;

/**
 * The settings of one simulation run, drawn from its seed. Each run omits some kinds of fault, so that the remaining
 * kinds can reach deeper states (swarm testing: Groce et al., ISSTA 2012). Probabilities are in {@code [0, 1]}, and
 * times are in nanoseconds of virtual time.
 *
 * @param safetyNs      length of the phase with faults.
 * @param delayNs       mean of the random part of a message's delay.
 * @param heavyTail     probability that a message is late by up to several leader timeouts.
 * @param campaigns     number of forced campaigns, whether or not there is a leader.
 * @param maxClockRate  clocks run between {@code 1/maxClockRate} and {@code maxClockRate} of the true rate.
 * @param crashInside   probability that a crash happens inside a step instead of between two steps.
 * @param hasTimeServer whether wall clocks are synchronized, so that replicated time advances under a new leader.
 */
public record SimOptions(
    long seed,
    Membership membership,
    Timing timing,
    Limits limits,
    long safetyNs,
    double loss,
    double copies,
    double backPressure,
    long delayNs,
    double heavyTail,
    long diskNs,
    ClientOptions clients,
    int crashes,
    int linkChanges,
    int otherFaults,
    int campaigns,
    double maxClockRate,
    double crashInside,
    DiskOptions disks,
    boolean hasTimeServer)
{
    private static final long MS = 1_000_000L;

    /**
     * The upper bound of {@code maxClockRate} in runs with read leases, which assume bounded drift. The rates of any
     * two clocks then differ by less than 1/16.
     */
    static final double MAX_RATE_WITH_LEASES = 1.03;

    /** Draws the options of a seed: always the same for the same seed. */
    public static SimOptions draw(final long seed)
    {
        final SimRandom random = new SimRandom(seed, "options");
        final Membership membership = drawMembership(random);
        final Timing timing = drawTiming(random);
        final long timeoutNs = timing.leaderTimeoutNs();
        final boolean hasManyFaults = random.chance(0.2);
        final boolean hasCampaigns = random.chance(0.3);
        return new SimOptions(
            seed,
            membership,
            timing,
            drawLimits(random),
            timeoutNs * random.between(15, 40),
            random.chance(0.5) ? random.between(0.0, 0.3) : 0,
            hasCampaigns || random.chance(0.5) ? random.between(0.0, hasCampaigns ? 0.8 : 0.3) : 0,
            random.chance(0.3) ? random.between(0.0, 0.2) : 0,
            random.between(MS / 10, timing.heartbeatIntervalNs() / 4),
            random.chance(0.4) ? random.between(0.0, 0.05) : 0,
            random.chance(0.8) ? random.between(MS / 20, timing.heartbeatIntervalNs() / 4) : 0,
            ClientOptions.draw(random, seed, timing),
            random.chance(0.9) ? random.between(4, hasManyFaults ? 60 : 20) : 0,
            random.chance(0.9) ? random.between(8, hasManyFaults ? 120 : 50) : 0,
            random.between(0, 16),
            hasCampaigns ? random.between(5, 40) : 0,
            random.chance(0.4) ? random.between(1.0, hasLeases(seed) ? MAX_RATE_WITH_LEASES : 1.5) : 1,
            random.chance(0.8) ? 0.5 : 0,
            DiskOptions.draw(random, membership),
            false);
    }

    public SimOptions withLimits(final Limits newLimits)
    {
        return new SimOptions(
            seed, membership, timing, newLimits, safetyNs, loss, copies, backPressure, delayNs, heavyTail, diskNs,
            clients, crashes, linkChanges, otherFaults, campaigns, maxClockRate, crashInside, disks, hasTimeServer);
    }

    public SimOptions withDisks(final DiskOptions newDisks)
    {
        return new SimOptions(
            seed, membership, timing, limits, safetyNs, loss, copies, backPressure, delayNs, heavyTail, diskNs, clients,
            crashes, linkChanges, otherFaults, campaigns, maxClockRate, crashInside, newDisks, hasTimeServer);
    }

    /** Returns a copy in which a time server keeps all clocks right. */
    public SimOptions withTimeServer()
    {
        return new SimOptions(seed, membership, timing, limits, safetyNs, loss, copies, backPressure, delayNs,
            heavyTail, diskNs, clients, crashes, linkChanges, otherFaults, campaigns, 1, crashInside, disks, true);
    }

    /**
     * Returns a copy for one of several logs on the same nodes, with its own clients and seed. The seed differs only in
     * its high bits, so that conditions such as {@code seed % 4} select the same features.
     */
    public SimOptions forLog(final int logId, final ClientOptions newClients)
    {
        return new SimOptions(
            seed + ((long)logId << 56), membership, timing, limits, safetyNs, loss, copies, backPressure, delayNs,
            heavyTail, diskNs, newClients, crashes, linkChanges, otherFaults, campaigns, maxClockRate, crashInside,
            disks, hasTimeServer);
    }

    /** A member's election priority. Members differ in priority in every fourth seed. */
    public int priorityOf(final int memberId)
    {
        return seed % 4 == 0 ? memberId % 3 : 0;
    }

    public int memberCount()
    {
        return MemberSet.size(membership.voters() | membership.learners());
    }

    /**
     * Whether leaders serve continuous reads. They do only in every fourth seed, because a read's quorum round acts as
     * a heartbeat and would hide bugs that occur without reads.
     */
    public boolean hasReads()
    {
        return seed % 4 == 1;
    }

    /**
     * The duration of the leader's read lease; 0 if each read needs a quorum round. Every eighth seed has a lease, but
     * only if links are cut, as otherwise no read could be stale. Half of these seeds use a longer lease than a real
     * node allows, so that a new leader is often elected before the lease expires. The other half use a lease so short
     * that it has often expired by the time a quorum confirms it.
     */
    public long leaseNs()
    {
        if (!hasLeases(seed) || linkChanges == 0)
        {
            return 0;
        }
        return seed % 16 == 1 ? 2 * timing.leaderTimeoutNs() : timing.leaderTimeoutNs() / 8;
    }

    /** Whether the first membership lets followers decide with the leader's vote. */
    public boolean hasEarlyDecisions()
    {
        return membership.quorum().phase2() == 2 && leaseNs() == 0;
    }

    static boolean hasLeases(final long seed)
    {
        return seed % 8 == 1;
    }

    private static Membership drawMembership(final SimRandom random)
    {
        final int voters = random.pick(1, 2, 3, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7, 9);
        final int learners = random.chance(0.2) ? 1 : 0;
        final int phase1 = random.between(1, voters);
        final Quorum quorum = random.chance(0.3) ?
            new Quorum(voters, phase1, random.between(voters + 1 - phase1, voters)) : Quorum.majority(voters);
        return new Membership(
            1, MemberSet.ofFirst(voters), learners == 0 ? MemberSet.EMPTY : MemberSet.of(voters), quorum);
    }

    private static Timing drawTiming(final SimRandom random)
    {
        final long heartbeatNs = random.between(40 * MS, 200 * MS);
        final long timeoutNs = heartbeatNs * random.between(4, 8);
        return new Timing(
            heartbeatNs,
            timeoutNs,
            random.between(heartbeatNs / 2, heartbeatNs * 2),
            timeoutNs * random.between(1, 3),
            timeoutNs * 2);
    }

    private static Limits drawLimits(final SimRandom random)
    {
        final int maxBatchLength = random.pick(64, 128, 512);
        return new Limits(
            random.pick(1, 2, 4, 8, 16, 64),
            (long)maxBatchLength * random.pick(1, 4, 64),
            maxBatchLength,
            40,
            random.pick(4, 16),
            random.pick(8, 16),
            random.pick(1, 4, 16),
            random.pick(1, 4, 32, 1 << 20));
    }

    /**
     * The clients' timeouts. Keep-alives are frequent enough for the worst clock drift. A client gives up on a silent
     * member only after more than two keep-alive intervals.
     */
    public ClientTimes clientTimes()
    {
        final long keepAliveNs = clients.sessionTimeoutNs() / 6;
        final long heartbeatNs = timing.heartbeatIntervalNs();
        final long retryNs = timing.leaderTimeoutNs() / 2;
        // A client sees the acknowledgement of its own member only at its next poll.
        return new ClientTimes(heartbeatNs / 2, keepAliveNs, 2 * keepAliveNs + 4 * heartbeatNs, retryNs,
            retryNs / 2 + 2 * clients.pauseNs());
    }
}
