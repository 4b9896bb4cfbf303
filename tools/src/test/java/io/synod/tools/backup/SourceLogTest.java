// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.Messaging;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.transactional.TransactionKeys;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.MemberStatus.Role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The order in which logs are copied, which of them are held, and the members that are asked for them. */
final class SourceLogTest
{
    private static LogInfo log(final String name, final LogOptions options)
    {
        return new LogInfo(name, 2, options, List.of(0), LogInfo.State.LIVE);
    }

    @Test
    void offsetsAreCopiedBeforeThePartitionsOfAnAppendersTarget()
    {
        final LogOptions target = LogOptions.defaults().withMachine(new AtomicAppender.TargetKind().name());
        final List<LogInfo> byName = List.of(log("a/0", LogOptions.defaults()), log("b/0", target),
            log("b/groups", LogOptions.defaults().withMachine(TopicLogs.GROUPS_KIND)),
            log("xa", LogOptions.defaults().withMachine("store")));

        assertEquals(List.of("b/groups", "xa", "a/0", "b/0"),
            byName.stream().sorted(Comparator.comparing(log -> SourceLog.Rank.of(log.id(), log.options())))
                .map(LogInfo::name).toList());
    }

    @Test
    void aCompactedPartitionIsCopiedAfterOffsetsButBeforeOtherPartitions()
    {
        final SourceLog compacted = new SourceLog(2, "a/0", Compaction.on(LogOptions.defaults()), null, null, null);

        assertEquals(SourceLog.Rank.RECORDS, compacted.rank());
        assertFalse(compacted.dependsOnCut());
        assertTrue(compacted.turn() < compacted.with(LogOptions.defaults()).turn());
    }

    private static MemberStatus status(final Role role, final long decided, final long accepted)
    {
        final MemberStatus status = new MemberStatus();
        status.role = role.ordinal();
        status.decidedThrough = decided;
        status.acceptedThrough = accepted;
        return status;
    }

    @Test
    void aFollowerIsAskedFirstForAllThatTheLeaderHasAccepted()
    {
        final SourceState state = new SourceState(new TreeMap<>(Map.of(0, status(Role.FOLLOWER, 5, 5),
            1, status(Role.LEADER, 9000, 9002), 2, status(Role.FOLLOWER, 8990, 9000))), true, 0, null);

        assertEquals(List.of(2, 1, 0), state.candidates());
        assertEquals(9002, state.leastSlot());
    }

    @Test
    void withoutALeaderTheMostAdvancedReplicaIsAskedFirst()
    {
        final SourceState state = new SourceState(
            new TreeMap<>(Map.of(0, status(Role.FOLLOWER, 7, 9), 1, status(Role.FOLLOWER, 8, 8))), false, 0, null);

        assertEquals(List.of(1, 0), state.candidates());
        assertEquals(8, state.leastSlot());
    }

    @Test
    void theMainLogComesFromAnotherMemberIfItsHolderFailsUnlessTheOperatorHasChosenOne()
    {
        final SourceState state = new SourceState(new TreeMap<>(Map.of(0, status(Role.LEADER, 5, 5),
            1, status(Role.FOLLOWER, 5, 5), 2, status(Role.FOLLOWER, 5, 5))), true, 0, null);

        assertEquals(List.of(2, 1, 0), new LogCopier(null, 2, null, null).sources(0, state));
        assertEquals(List.of(2), new LogCopier(2, 2, null, null).sources(0, state));
        assertEquals(List.of(2, 1, 0), new LogCopier(2, 2, null, null).sources(7, state));
    }

    /** Returns the ids of the logs that get a hold. The id of each log is its index, and also its length. */
    private static List<Integer> held(final List<LogOptions> options)
    {
        final List<SourceLog> logs = IntStream.range(0, options.size())
            .mapToObj(id -> new SourceLog(id, "log" + id, options.get(id), null, null, null)).toList();
        return TruncationHolds.select(logs,
            log -> new SourceState(Map.of(0, status(Role.LEADER, log.id(), log.id())), true, 0, null))
            .stream().map(SourceLog::id).sorted().toList();
    }

    @Test
    void logsAreHeldIfTheyMustEndAtACut()
    {
        final LogOptions plain = LogOptions.defaults();
        final LogOptions store = plain.withMachine("store");

        assertEquals(List.of(), held(List.of(plain, plain, store)));
        assertEquals(List.of(0, 2, 3), held(List.of(plain, plain, store, Messaging.options("store"))));
        assertEquals(List.of(0, 2, 3), held(List.of(plain, plain, store, TransactionKeys.withTransactions(plain))));
    }

    @Test
    void ofManyLogsOnlyTheLongestAndThoseWithTransactionsAreHeld()
    {
        final List<LogOptions> options =
            new ArrayList<>(List.of(LogOptions.defaults(), TransactionKeys.withTransactions(LogOptions.defaults())));
        options.addAll(Collections.nCopies(TruncationHolds.MAX_OTHER_LOGS + 8, Messaging.options("store")));

        assertEquals(IntStream.concat(IntStream.of(1), IntStream.range(10, options.size())).boxed().toList(),
            held(options));
    }
}
