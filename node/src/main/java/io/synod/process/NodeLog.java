// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.lang.System.Logger.Level;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.synod.member.MemberDuty;
import io.synod.member.metrics.Alarms;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.runtime.FlightEvents;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.keys.FailedAuthentications;

/**
 * Logs a node's events to {@link System.Logger}: startup and shutdown, leader changes, rejections and errors. It logs
 * nothing during normal operation.
 */
final class NodeLog
{
    private static final String LOGGER = "io.synod";

    /** A missing leader or member is logged after this time. A normal startup or failover is quicker. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    /** After waiting this long for other members, the node logs advice: something is wrong, not merely late. */
    private static final long ADVICE_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long REFUSALS_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private static final int MAX_CHANGES = 10;

    private final int memberId;
    private final MemberDuty duty;
    private final String reasonToWait;
    private final String advice;
    private final MemberMetrics metrics;
    private final NewErrors errors;
    private final Supplier<FailedAuthentications> failures;
    private final CallQueue calls;
    private final RefusalCount[] refusals =
    {
        new RefusalCount(Metric.REFUSED_CLIENTS, "clients", "maxConnections or the limit of open files has been " +
            "reached"),
        new RefusalCount(Metric.REFUSED_FRAMES, "frames", "they are damaged, or come from another cluster, an " +
            "incompatible release, or a member whose data directory was replaced. Compare clusterName, members, " +
            "namedLogs and the release"),
    };
    private boolean wereFailuresLogged;
    private long failuresLoggedNs;
    /** The count of rejected datagrams at the last look for failed authentications, which are among them. */
    private long refusedDatagrams;
    private long loggedNotMet = MemberSet.EMPTY;
    private boolean isAdviceLogged;
    private boolean isActiveLogged;
    private long reportedBallot = Ballot.NONE;
    private boolean isLeading;
    private boolean isAbsenceLogged;
    private boolean isJournalFull;
    private Set<AlarmKind> loggedAlarms = EnumSet.noneOf(AlarmKind.class);
    /** The latest leader changes, newest first. */
    private volatile List<LeaderChange> changes = List.of();
    private long startNs;
    /** The last time at which there was a leader, or the cluster was still waiting for members. */
    private long ledNs;

    /**
     * @param reasonToWait why the member waits for others before it participates; null if it need not wait.
     * @param advice       the text to log if the members still have not found each other after a long wait.
     * @param failures     takes the failed authentications since its last call; null if there are none.
     * @param calls        the queue on whose thread the logger is called, because the logger may block.
     */
    NodeLog(
        final int memberId,
        final MemberDuty duty,
        final String reasonToWait,
        final String advice,
        final MemberMetrics metrics,
        final NewErrors errors,
        final Supplier<FailedAuthentications> failures,
        final CallQueue calls)
    {
        this.memberId = memberId;
        this.duty = duty;
        this.reasonToWait = reasonToWait;
        this.advice = advice;
        this.metrics = metrics;
        this.errors = errors;
        this.failures = failures;
        this.calls = calls;
    }

    void onStart(final String what, final long nowNs)
    {
        startNs = nowNs;
        ledNs = nowNs;
        write(Level.INFO, "started, " + what);
    }

    /** Warns that anyone who can reach the member has full access. */
    void onOpen(final String endpoint)
    {
        write(Level.WARNING, "is open to anyone who can reach " + endpoint + ": they can read the log, append, and " +
            "remove members. Replace open=true with credentials to prevent this; see SECURITY.md");
    }

    /** Returns the latest leader changes, newest first. Any thread may call this. */
    List<LeaderChange> leaderChanges()
    {
        return changes;
    }

    private void writeChange(final String text)
    {
        write(Level.INFO, text);
        FlightEvents.leaderChanged(memberId, text);
        changes = Stream.concat(Stream.of(new LeaderChange(System.currentTimeMillis(), text)), changes.stream())
            .limit(MAX_CHANGES).toList();
    }

    /** Logs that a shutdown has begun. Any thread may call this. */
    void onStopping()
    {
        write(Level.INFO, "stopping" +
            (isOwn(metrics.get(Metric.LEADER_BALLOT)) ? ": transferring leadership first" : ""));
    }

    void check(final long nowNs)
    {
        if (duty.takesPart())
        {
            if (!isActiveLogged)
            {
                isActiveLogged = true;
                final long slots = duty.slotsAtStart();
                write(Level.INFO, "is active; its journal holds " +
                    (slots == 0 ? "no entries yet" : "slots up to " + slots));
            }
            checkLeader(nowNs);
        }
        else
        {
            checkMembers(duty.membersNotMet(), nowNs);
        }
        checkJournal();
        for (final RefusalCount refusal : refusals)
        {
            refusal.check(nowNs);
        }
        checkAuthentications(nowNs);
        for (String error = errors.next(); error != null; error = errors.next())
        {
            write(Level.WARNING, "error: " + error);
            // Resets the alarm's age to that of the newest error.
            metrics.alarms().clear(AlarmKind.ERRORS);
            metrics.alarms().raise(AlarmKind.ERRORS, error);
        }
        for (String line = duty.audit().next(); line != null; line = duty.audit().next())
        {
            write(Level.INFO, "audit: " + line);
        }
        checkAlarms();
    }

    private void checkAlarms()
    {
        final Set<AlarmKind> raised = EnumSet.noneOf(AlarmKind.class);
        for (final Alarm alarm : metrics.alarms().now())
        {
            // Errors are logged separately.
            if (alarm.kind() != AlarmKind.ERRORS && raised.add(alarm.kind()) && !loggedAlarms.contains(alarm.kind()))
            {
                write(Level.WARNING, alarm.kind().found() + ": " + alarm.cause() + ". What to do: " +
                    alarm.kind().remedy());
            }
        }
        loggedAlarms.removeAll(raised);
        loggedAlarms.forEach(over -> write(Level.INFO, "alarm cleared: " + over.found()));
        loggedAlarms = raised;
    }

    private void checkMembers(final long notMet, final long nowNs)
    {
        ledNs = nowNs;
        if (reasonToWait != null && notMet != MemberSet.EMPTY && notMet != loggedNotMet &&
            nowNs - startNs >= GRACE_NS)
        {
            loggedNotMet = notMet;
            write(Level.INFO, "waiting for members " + MemberSet.toString(notMet) + ": " + reasonToWait);
        }
        if (reasonToWait != null && notMet != MemberSet.EMPTY && !isAdviceLogged && nowNs - startNs >= ADVICE_NS)
        {
            isAdviceLogged = true;
            write(Level.INFO, "still waiting for members " + MemberSet.toString(notMet) + ": " + advice);
        }
    }

    private void checkLeader(final long nowNs)
    {
        if (isLeading && metrics.get(Metric.ROLE) != Role.LEADER.ordinal())
        {
            isLeading = false;
            writeChange("no longer leads, ballot " + Ballot.toString(reportedBallot) + ": " +
                metrics.elections().ofEnd());
        }
        final long ballot = metrics.get(Metric.LEADER_BALLOT);
        if (ballot != Ballot.NONE)
        {
            ledNs = nowNs;
            if (ballot != reportedBallot || isAbsenceLogged)
            {
                reportedBallot = ballot;
                isLeading = isOwn(ballot);
                isAbsenceLogged = false;
                final String cause = metrics.elections().ofElection();
                writeChange((isOwn(ballot) ? "this member" : "member " + Ballot.memberId(ballot)) +
                    " leads, ballot " + Ballot.toString(ballot) + (cause.isEmpty() ? "" : ": " + cause));
            }
        }
        else if (!isAbsenceLogged && nowNs - ledNs >= GRACE_NS)
        {
            isAbsenceLogged = true;
            final String what = reportedBallot == Ballot.NONE ?
                "no leader is known yet" : "lost its leader, no leader is known";
            writeChange(what + ": a majority of the members must be running and able to reach each other. Run 'synod " +
                "doctor' for the cause");
        }
    }

    private void checkJournal()
    {
        final boolean isFull = metrics.get(Metric.JOURNAL_FULL) != 0;
        if (isFull && !isJournalFull)
        {
            write(Level.WARNING, "rejects commands: " + reasonToRefuse(metrics.alarms()));
        }
        else if (!isFull && isJournalFull)
        {
            write(Level.INFO, "accepts commands again");
        }
        isJournalFull = isFull;
    }

    /** Why the journal's next file cannot be created. */
    static String reasonToRefuse(final Alarms alarms)
    {
        return alarms.isRaised(AlarmKind.FEW_DESCRIPTORS) && !alarms.isRaised(AlarmKind.DISK_FULL) ?
            "it has no file descriptor for the next journal segment" :
            "its disk is full. Free some space, and it resumes automatically";
    }

    private boolean isOwn(final long ballot)
    {
        return ballot != Ballot.NONE && Ballot.memberId(ballot) == memberId;
    }

    /** Logs how the node stopped, and waits briefly for the logger. The fault is null if there was none. */
    void onEnd(final Throwable fault)
    {
        if (fault == null)
        {
            write(Level.INFO, "stopped cleanly");
        }
        else if (fault instanceof ConfigException end && end.prospect() == ConfigException.Prospect.REMOVED)
        {
            write(Level.INFO, "stopped: " + fault.getMessage());
        }
        else
        {
            calls.add(() -> log(Level.ERROR, "stopped after a fault", fault));
        }
        calls.close();
    }

    void write(final Level level, final String text)
    {
        if (duty.logLevel().includes(level))
        {
            calls.add(() -> log(level, text, null));
        }
    }

    private void log(final Level level, final String text, final Throwable thrown)
    {
        System.getLogger(LOGGER).log(level, "member " + memberId + ": " + text, thrown);
    }

    /** Datagrams that are late, repeated or of an unknown session say nothing about keys, and are only counted. */
    private void checkAuthentications(final long nowNs)
    {
        final long count = metrics.get(Metric.REFUSED_DATAGRAMS);
        if (count == refusedDatagrams || wereFailuresLogged && nowNs - failuresLoggedNs < REFUSALS_INTERVAL_NS)
        {
            return;
        }
        refusedDatagrams = count;
        final FailedAuthentications failed = failures.get();
        if (failed != null)
        {
            write(Level.WARNING, "rejects datagrams, " + failed.count() +
                (wereFailuresLogged ? " in the last minute" : " so far") + ", the last one from " +
                failed.lastEndpoint() + ": they are not encrypted with valid credentials of this cluster, or were " +
                "altered. Compare the key files of members and clients");
            wereFailuresLogged = true;
            failuresLoggedNs = nowNs;
        }
    }

    /** Logs rejections of one kind: the first at once, then once a minute, because rejected clients keep retrying. */
    private final class RefusalCount
    {
        private final Metric metric;
        private final String what;
        private final String why;
        private long loggedCount;
        private long reportedNs;

        RefusalCount(final Metric metric, final String what, final String why)
        {
            this.metric = metric;
            this.what = what;
            this.why = why;
        }

        void check(final long nowNs)
        {
            final long count = metrics.get(metric);
            if (count != loggedCount && (loggedCount == 0 || nowNs - reportedNs >= REFUSALS_INTERVAL_NS))
            {
                write(Level.WARNING, "rejects " + what + ", " + (count - loggedCount) +
                    (loggedCount == 0 ? " so far" : " in the last minute") + ": " + why);
                loggedCount = count;
                reportedNs = nowNs;
            }
        }
    }
}
