// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.transport.aeron.Credentials;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.LogSize;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SnapshotOutcome;
import io.synod.transport.client.TruncationBlocker;
import io.synod.transport.keys.Keys;

/** Formats the numbers of a status. */
@Internal
public final class StatusFormat
{
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};

    private StatusFormat()
    {
    }

    /** Prints a warning if the cluster is open to the whole network, and a hint about keys if no member answers. */
    public static void printKeyAdvice(
        final TransportConfig config, final List<? extends MemberAnswer> answers, final PrintWriter out)
    {
        if (answers.stream().allMatch(answer -> answer.status() == null && !answer.isThere()))
        {
            out.println("keys: " + keyHint(config));
        }
        compareKeyFile(config, answers, out);
        final boolean isReached = answers.stream().anyMatch(answer ->
            answer.status() != null && !answer.address().isLoopback());
        if (isReached && !config.hasCredentials())
        {
            out.println("open: the cluster has no credentials, so anyone who can reach a member has full access; " +
                "see 'synod keys --help'");
        }
        else if (isReached && Credentials.read(config).isOpen())
        {
            out.println("open: " + Credentials.source(config) + " has the entry 'open'; while the members have it " +
                "too, anyone who can reach a member has full access");
        }
    }

    /** Compares the members' key files with the operator's. The members may agree, and yet all be out of date. */
    private static void compareKeyFile(
        final TransportConfig config, final List<? extends MemberAnswer> answers, final PrintWriter out)
    {
        final Map<Long, Long> members = new KeyDiagnosis(answers).membersByFingerprint();
        final Keys own = members.isEmpty() ? null : Credentials.read(config);
        if (own != null && own.party().isMember())
        {
            members.remove(own.fingerprint());
            members.forEach((fingerprint, ids) -> out.println("keys: " + Credentials.source(config) +
                " has fingerprint " + Keys.fingerprintText(own.fingerprint()) + ", but the key file on " +
                MemberSet.describe(ids) + " has " + Keys.fingerprintText(fingerprint)));
        }
    }

    /** A hint that wrong credentials may be why no member answers. Members ignore such clients silently. */
    public static String keyHint(final TransportConfig config)
    {
        if (!config.secret().isEmpty())
        {
            return "the members may not have this secret: compare SYNOD_SECRET, or the option secret, with theirs";
        }
        return config.keys().isEmpty() ?
            "a cluster with a key file answers only clients with credentials: add --keys FILE, or set SYNOD_SECRET" :
            "the credentials in " + config.keys() + " may be withdrawn, or based on a secret that the members do not " +
                "have: compare 'synod keys show' for this file and theirs";
    }

    public static String role(final MemberAnswer answer)
    {
        final MemberStatus status = answer.status();
        final boolean isLearner =
            status.voters != MemberSet.EMPTY && !MemberSet.contains(status.voters, answer.address().memberId());
        return isLearner ? "learner" : status.role().name().toLowerCase(Locale.ROOT);
    }

    public static String role(final long role)
    {
        final Role[] roles = Role.values();
        return role < 0 || role >= roles.length ? "?" : roles[(int)role].name().toLowerCase(Locale.ROOT);
    }

    /**
     * Whether the disk-full alarm is raised. The status flag {@code isJournalFull} would miss a follower's full disk,
     * because a follower rejects no commands.
     */
    public static boolean isDiskFull(final MemberStatus status)
    {
        return status.alarms.stream().anyMatch(alarm -> alarm.kind() == AlarmKind.DISK_FULL);
    }

    /** Why a log is not being truncated; the bare code if it comes from a later release. */
    public static String blocker(final long code)
    {
        if (code < 0 || code >= TruncationBlocker.values().length)
        {
            return number(code);
        }
        final String reason = TruncationBlocker.of(code).reason();
        return reason.isEmpty() ? "-" : reason;
    }

    public static String durability(final MemberStatus status)
    {
        return status.durability().name().toLowerCase(Locale.ROOT);
    }

    public static String ballot(final long ballot)
    {
        return ballot == Ballot.NONE ? "-" : Ballot.toString(ballot);
    }

    public static String bytes(final long bytes)
    {
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < UNITS.length - 1)
        {
            value /= 1024;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", value, UNITS[unit]);
    }

    /** Formats a duration in the largest unit that gives a value of at least two. */
    public static String duration(final long seconds)
    {
        if (seconds < 120)
        {
            return seconds + " s";
        }
        final long minutes = seconds / 60;
        if (minutes < 120)
        {
            return minutes + " min";
        }
        return minutes < 48 * 60 ? minutes / 60 + " h" : number(minutes / (24 * 60)) + " days";
    }

    /** When any member last served a complete backup. */
    public static String lastBackup(final List<? extends MemberAnswer> answers)
    {
        final LongSummaryStatistics ages = answers.stream().filter(answer -> answer.status() != null)
            .mapToLong(answer -> answer.status().backupAgeMs).filter(age -> age >= 0).summaryStatistics();
        return ages.getCount() == 0 ? "none recorded" : duration(ages.getMin() / 1000) + " ago";
    }

    /** How fast a disk fills up, and when it will be full. */
    public static String growth(final long freeBytes, final long growth)
    {
        if (growth == LogStatus.UNKNOWN)
        {
            return "growth not yet known";
        }
        final long seconds = LogStatus.secondsUntilFull(freeBytes, growth);
        return seconds == LogStatus.NEVER ? "not filling up" :
            "full in " + duration(seconds) + " at " + bytes(growth) + "/s";
    }

    public static String outcome(final long code)
    {
        final SnapshotOutcome outcome = SnapshotOutcome.of(code);
        return outcome == null ? "?" : outcome.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    public static String number(final long number)
    {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** The greatest decided sequence that a member reports. */
    public static long decidedSequence(final List<? extends MemberAnswer> answers)
    {
        return answers.stream().filter(answer -> answer.status() != null)
            .mapToLong(answer -> answer.status().decidedSequence).max().orElse(0);
    }

    /** The member that reports that it leads at the highest ballot; null if there is none. */
    public static <A extends MemberAnswer> A leader(final List<A> answers)
    {
        return answers.stream()
            .filter(answer -> answer.status() != null && answer.status().role() == MemberStatus.Role.LEADER)
            .max(Comparator.comparingLong(answer -> answer.status().leaderBallot)).orElse(null);
    }

    public static String describeSilence(final MemberAnswer answer)
    {
        if (answer.status() != null)
        {
            return "answers";
        }
        if (answer.isOutdated())
        {
            return "runs a release before " + ClientVersions.OLDEST_RELEASE + ": upgrade it to that release first";
        }
        return answer.isThere() ?
            "reachable, but sends no status: it is waiting for other members, rejects this client (--cluster-name, " +
                "ids in --members), or is stalled" :
            "unreachable: no response from this address";
    }

    /** Names a log or topic, as in {@code topic orders}. */
    public static String nameOf(final LogSize size)
    {
        return (size.isTopic() ? "topic " : "log ") + size.name();
    }
}
