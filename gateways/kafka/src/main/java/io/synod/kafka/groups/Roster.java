// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.apache.kafka.common.protocol.Errors;

/** The members of one group, oldest first, and the ids that were issued to clients that have not joined yet. */
final class Roster
{
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, Member> byInstance = new HashMap<>();
    /** The time at which each issued id expires. */
    private final Map<String, Long> issued = new HashMap<>();

    Collection<Member> all()
    {
        return members.values();
    }

    Stream<Member> stream()
    {
        return members.values().stream();
    }

    boolean isEmpty()
    {
        return members.isEmpty();
    }

    /** The number of members and issued ids. */
    int size()
    {
        return members.size() + issued.size();
    }

    long bytes()
    {
        return stream().mapToLong(Member::bytes).sum() + issued.keySet().stream().mapToLong(Profile::bytesOf).sum();
    }

    Optional<Member> find(final String id)
    {
        return Optional.ofNullable(members.get(id));
    }

    /** The instance id may be null. */
    Optional<Member> findStatic(final String instanceId)
    {
        return Optional.ofNullable(byInstance.get(instanceId));
    }

    /** Returns a request's sender, or throws if it is unknown or fenced. The instance id may be null. */
    Member identify(final String id, final String instanceId)
    {
        final Member member = instanceId == null ? members.get(id) : byInstance.get(instanceId);
        if (member == null)
        {
            throw Errors.UNKNOWN_MEMBER_ID.exception();
        }
        if (!member.id.equals(id))
        {
            throw Errors.FENCED_INSTANCE_ID.exception();
        }
        return member;
    }

    void add(final Member member)
    {
        issued.remove(member.id);
        members.put(member.id, member);
        if (member.profile().instanceId() != null)
        {
            byInstance.put(member.profile().instanceId(), member);
        }
    }

    /** Removes a member, and ends its pending request with the error. */
    void remove(final Member member, final Errors error)
    {
        members.remove(member.id);
        byInstance.remove(member.profile().instanceId());
        member.reject(error);
    }

    void issue(final String id, final long deadlineNs)
    {
        issued.put(id, deadlineNs);
    }

    boolean isIssued(final String id)
    {
        return issued.containsKey(id);
    }

    boolean withdraw(final String id)
    {
        return issued.remove(id) != null;
    }

    /** Returns whether any issued id has expired. */
    boolean withdrawExpired(final long nowNs)
    {
        return issued.values().removeIf(deadlineNs -> nowNs - deadlineNs >= 0);
    }

    /** Whether the profile has a protocol that all members support, ignoring {@code replaced}, which may be null. */
    boolean sharesProtocol(final Profile profile, final Member replaced)
    {
        return profile.protocols().keySet().stream().anyMatch(protocol ->
            stream().allMatch(each -> each == replaced || each.profile().protocols().containsKey(protocol)));
    }

    /**
     * Elects the group's protocol. Each member votes for its preferred protocol among those that all members support.
     * The roster must not be empty.
     */
    String electProtocol()
    {
        final List<String> common = stream().findFirst().orElseThrow().profile().protocols().keySet().stream()
            .filter(protocol -> stream().allMatch(each -> each.profile().protocols().containsKey(protocol))).toList();
        final Map<String, Long> votes = new HashMap<>();
        common.forEach(protocol -> votes.put(protocol, 0L));
        stream().forEach(each -> each.profile().protocols().keySet().stream().filter(votes::containsKey).limit(1)
            .forEach(protocol -> votes.merge(protocol, 1L, Long::sum)));
        return Collections.max(common, Comparator.comparing(votes::get));
    }

    int rebalanceTimeoutMs()
    {
        return stream().mapToInt(each -> each.profile().rebalanceTimeoutMs()).max().orElse(0);
    }
}
