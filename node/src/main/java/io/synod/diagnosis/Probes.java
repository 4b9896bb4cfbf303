// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.synod.annotation.Internal;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.Probe;
import io.synod.transport.client.Alarm;
import io.synod.transport.keys.Keys;

/**
 * The results of probing the members that sent no status. A probe is a plain UDP datagram, which needs no stream.
 *
 * @param clusterName the cluster name that was given to the tool that probes.
 * @param results     by member id.
 * @param stalledIds  the members that are silent although their hosts are reachable.
 */
@Internal
public record Probes(String clusterName, Map<Integer, Probe.Result> results, Set<Integer> stalledIds)
{
    public static final Probes NONE = new Probes("", Map.of(), Set.of());

    private static final int MAX_TIMEOUT_MS = 300;


    /** Probes all members that gave no status, concurrently. */
    public static Probes ask(
        final String clusterName, final Keys keys, final List<? extends MemberAnswer> answers, final long timeoutNs)
    {
        final int waitMs = (int)Math.max(1, Math.min(MAX_TIMEOUT_MS, TimeUnit.NANOSECONDS.toMillis(timeoutNs)));
        final Map<Integer, Probe.Result> results = probe(
            answers.stream().filter(answer -> answer.status() == null).map(MemberAnswer::address).toList(),
            keys, waitMs);
        return new Probes(clusterName, results, answers.parallelStream()
            .filter(answer -> answer.status() == null)
            .filter(answer -> results.get(answer.address().memberId()).reach() == Probe.Reach.SILENT)
            .filter(answer -> isHostReachable(answer.address().host(), waitMs))
            .map(answer -> answer.address().memberId()).collect(Collectors.toSet()));
    }

    /** Probes these members, without checking whether the hosts of silent ones are up. */
    public static Probes ask(final String clusterName, final Keys keys, final List<MemberAddress> members)
    {
        return new Probes(clusterName, probe(members, keys, MAX_TIMEOUT_MS), Set.of());
    }

    private static Map<Integer, Probe.Result> probe(
        final List<MemberAddress> members, final Keys keys, final int waitMs)
    {
        return members.parallelStream().collect(
            Collectors.toMap(MemberAddress::memberId, address -> Probe.ask(address, keys, Probe.NOBODY, waitMs)));
    }

    private static boolean isHostReachable(final String host, final int waitMs)
    {
        try
        {
            return InetAddress.getByName(host).isReachable(waitMs);
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    static Symptom stalled(final String who)
    {
        return new Symptom(
            who + " does not answer, but its machine does",
            "its process is paused or stalled by its disk, a firewall drops UDP, or its key file shares no secret " +
                "with this command's",
            "on its machine, check its log, 'dmesg', and 'ps -eLo pid,stat,comm | grep synod', where D marks a " +
                "thread that is waiting for the disk. The member resumes automatically when the disk responds");
    }

    /** Whether a member is silent, although its host is reachable and does not report the port as closed. */
    boolean isStalled(final MemberAnswer answer)
    {
        return stalledIds.contains(answer.address().memberId());
    }

    /** The members of this cluster that reply, but have no membership yet: their data directories are empty. */
    long waiting()
    {
        return results.entrySet().stream()
            .filter(result -> result.getValue().reply() != null)
            .filter(result -> result.getValue().reply().isOf(clusterName) &&
                result.getValue().reply().memberId() == result.getKey() &&
                result.getValue().reply().notMet() != MemberSet.EMPTY)
            .mapToLong(result -> MemberSet.of(result.getKey())).reduce(MemberSet.EMPTY, (a, b) -> a | b);
    }

    public boolean areAnyAnswered()
    {
        return results.values().stream().anyMatch(result -> result.reach() == Probe.Reach.ANSWERED);
    }

    /** Whether the member's host reports that no process listens on its port. */
    public boolean isRefused(final MemberAddress member)
    {
        return results.getOrDefault(member.memberId(), Probe.Result.SILENT).reach() == Probe.Reach.REFUSED;
    }

    /**
     * The finding that the members belong to another cluster. Returns null if none replied, or if any of them has the
     * expected cluster name.
     */
    public Symptom otherCluster()
    {
        final List<Probe.Reply> replies = results.values().stream().map(Probe.Result::reply)
            .filter(Objects::nonNull).toList();
        return replies.stream().anyMatch(reply -> reply.isOf(clusterName)) ? null :
            replies.stream().findFirst()
            .map(reply -> new Symptom(
                "the members at these addresses belong to cluster '" + reply.clusterName() +
                    "', and this command asks for '" + clusterName + "'",
                "members answer only clients that use their cluster name, so their state is unknown",
                "add --cluster-name " + reply.clusterName() +
                    ", if that is the cluster you mean; otherwise correct --members"))
            .orElse(null);
    }

    /**
     * Explains why a member gives no status; null if the probe was inconclusive. {@code who} names the member with its
     * address, and {@code start} is the advice for restarting it.
     */
    Symptom of(final MemberAnswer answer, final String who, final String start)
    {
        final Probe.Result result = results.getOrDefault(answer.address().memberId(), Probe.Result.SILENT);
        return switch (result.reach())
        {
            case REFUSED -> new Symptom(
                who + " does not answer: no process is listening there",
                "it has stopped, or listens on another address; the others continue while they are a majority",
                start);
            case ANSWERED -> of(answer.address().memberId(), who, result.reply());
            default -> null;
        };
    }

    private Symptom of(final int memberId, final String who, final Probe.Reply reply)
    {
        if (!reply.isOf(clusterName))
        {
            return new Symptom(
                who + " belongs to cluster '" + reply.clusterName() + "', and not to '" + clusterName + "'",
                "it and the members of '" + clusterName + "' reject each other",
                "if it should belong to this cluster, start it with --cluster-name " + clusterName + " and an empty " +
                    "--dir; otherwise correct --members");
        }
        if (reply.memberId() != memberId)
        {
            return new Symptom(who + " is member " + reply.memberId(), "--members has a wrong id or address",
                "use the same --members as the members do");
        }
        final Alarm alarm = reply.alarm();
        if (alarm != null)
        {
            return MemberDiagnosis.symptom("member " + memberId, alarm, 0);
        }
        if (reply.notMet() != MemberSet.EMPTY)
        {
            return new Symptom(
                who + " is waiting for members " + MemberSet.toString(reply.notMet()),
                "it becomes active once it has reached them, or has been admitted",
                "start them with the same --members. If it was started with --join, run 'synod member replace " +
                    memberId + " --members ...' to replace a lost member, or 'synod member add'");
        }
        return new Symptom(
            who + " is running, but sends no status",
            "it answers probes, but it cannot open a stream to this command, or it has too many clients",
            "check that it has free space in /dev/shm; 'synod status --dir DIR' on its machine shows its errors");
    }
}
