// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import io.synod.member.config.MemberConfig;
import io.synod.protocol.ConfigException;
import io.synod.retention.SizeCap;
import io.synod.role.Limits;
import io.synod.role.Timing;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.AnswerLimits;

/** The rules that involve several options of a member. They are checked before anything is opened. */
final class SetupRules
{
    /** A frame's overhead in bytes, rounded up. */
    private static final int FRAME_OVERHEAD = 1024;
    /** The largest term buffer that Aeron allows. */
    private static final int MAX_TERM_LENGTH = 1 << 30;

    private SetupRules()
    {
    }

    static void check(final NodeSetup setup)
    {
        if (!setup.members().contains(setup.memberId()))
        {
            throw new ConfigException("memberId=" + setup.memberId() + " must be one of members=" + setup.members());
        }
        if (setup.dataDirectory().toString().isEmpty())
        {
            throw new ConfigException("dataDirectory must not be empty: name a directory that only this member uses");
        }
        if (setup.clusterName().isEmpty())
        {
            throw new ConfigException("clusterName must not be empty");
        }
        setup.transport().checkApartFrom("dataDirectory", setup.dataDirectory());
        checkFrames(setup.transport(), setup.limits());
        // The constructors of the records validate their values.
        final Timing timing = OptionViews.replica(setup).timing();
        setup.journalConfig().checkHolds(setup.limits().maxBatchLength());
        OptionViews.desk(setup);
        if (!setup.live().clients().isEmpty() && !setup.transport().hasCredentials())
        {
            throw new ConfigException("clients.commandsPerSecond and clients.bytesPerSecond need keys, because " +
                "clients have no names without them: create a key file with 'synod keys new'");
        }
        SizeCap.check(setup.live().maxBytes(), setup.get(NodeOptions.SEGMENT_LENGTH));
        checkLease(setup.get(NodeOptions.READ_LEASE), timing.leaderTimeoutNs());
        setup.listenAddress();
    }

    private static void checkLease(final long leaseNs, final long limitNs)
    {
        if (leaseNs < 0 || leaseNs > limitNs)
        {
            throw new ConfigException("readLease=" + leaseNs / 1_000_000 + "ms must be in [0ms, " +
                limitNs / 1_000_000 + "ms], which is timing.leaderTimeout: a new leader waits for as long");
        }
    }

    private static void checkFrames(final TransportConfig transport, final Limits limits)
    {
        checkFrame("transport.peerTermLength", transport.peerTermLength(), "limits.maxBatchLength",
            limits.maxBatchLength());
        checkFrame("transport.requestTermLength", transport.requestTermLength(), "limits.maxCommandLength",
            limits.maxCommandLength());
        checkFrame("transport.answersTermLength", transport.answersTermLength(),
            "a part of a state machine's result", AnswerLimits.MAX_PART_LENGTH);
        checkFrame("transport.commandsTermLength", transport.commandsTermLength(), "a part of a batch",
            MemberConfig.MAX_PART_LENGTH);
    }

    static void checkAnyFrame(final String what, final int length)
    {
        final int greatest = TransportConfig.maxFrameLength(MAX_TERM_LENGTH) - FRAME_OVERHEAD;
        if (length > greatest)
        {
            throw new ConfigException(what + "=" + length + " must be <= " + greatest +
                ", the maximum length of a frame");
        }
    }

    private static void checkFrame(final String option, final int termLength, final String what, final int length)
    {
        checkAnyFrame(what, length);
        final int capacity = TransportConfig.maxFrameLength(termLength) - FRAME_OVERHEAD;
        if (length > capacity)
        {
            throw new ConfigException(option + "=" + termLength + " limits a frame to " + capacity +
                " bytes, but a frame must hold " + what + "=" + length + ": make it at least " +
                Long.highestOneBit(16L * (length + FRAME_OVERHEAD) - 1));
        }
    }
}
