// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.synod.SynodException;
import io.synod.diagnosis.VersionDiagnosis;
import io.synod.failure.Reason;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MachineVersion;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RequestOutbox;

/** Carries out {@link ClusterAdmin#activateVersions}. */
final class PendingActivation
{
    /** How long to wait for the statuses that explain a failure. */
    private static final long EXPLAIN_NS = 1_000_000_000L;

    /** How long a failed trial migration may be outdated, because the request makes the members try again. */
    private static final long RETRIAL_NS = 3_000_000_000L;

    private PendingActivation()
    {
    }

    static List<MachineVersion> run(final AdminCalls calls, final long timeoutNs) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        final List<ClusterAdmin.Answer> answers = calls.askPresent(timeoutNs / 2);
        if (answers.stream().allMatch(answer -> answer.status() == null))
        {
            throw new SynodException(Reason.UNREACHABLE, "no member responds: run 'synod doctor'");
        }
        final VersionDiagnosis before = new VersionDiagnosis(answers);
        refuseIfBlocked(before);
        final Map<String, Integer> pending = before.pending();
        if (pending.isEmpty())
        {
            return List.of();
        }
        final MemberStatus leader = calls.askLeader(RequestOutbox::sendActivateVersions, MemberStatus.class,
            status -> activated(status, pending).size() == pending.size() ||
                VersionDiagnosis.failedTrialOf(status).isPresent() && System.nanoTime() - startNs > RETRIAL_NS,
            timeoutNs - (System.nanoTime() - startNs));
        if (leader == null || activated(leader, pending).size() < pending.size())
        {
            final VersionDiagnosis after = new VersionDiagnosis(calls.askPresent(EXPLAIN_NS));
            refuseIfBlocked(after);
            final Optional<String> failure =
                after.failedTrial().or(() -> Optional.ofNullable(leader).flatMap(VersionDiagnosis::failedTrialOf));
            if (failure.isPresent())
            {
                throw new SynodException(Reason.REJECTED, failure.get() + ". The active version keeps running: " +
                    AlarmKind.MIGRATION_FAILS.remedy());
            }
            throw new SynodException(Reason.TIMED_OUT, "the activation was not confirmed in time, and may still " +
                "happen: the log has no leader, or its leader does not reach all members. Run 'synod doctor'");
        }
        return activated(leader, pending);
    }

    private static void refuseIfBlocked(final VersionDiagnosis versions)
    {
        final Optional<String> obstacle = versions.obstacle();
        if (obstacle.isPresent())
        {
            throw new SynodException(
                Reason.REJECTED, obstacle.get() + ". Run the same code on all members, or remove those that are gone");
        }
    }

    private static List<MachineVersion> activated(final MemberStatus status, final Map<String, Integer> pending)
    {
        return status.versions.stream().filter(version -> version.log().isEmpty() &&
            version.active() >= pending.getOrDefault(version.machine(), Integer.MAX_VALUE)).toList();
    }
}
