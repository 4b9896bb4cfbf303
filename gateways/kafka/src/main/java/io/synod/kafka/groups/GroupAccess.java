// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.List;

import org.apache.kafka.common.protocol.Errors;

import io.synod.kafka.protocol.Access;
import io.synod.kafka.protocol.Request;

/**
 * A client's rights in one group.
 *
 * @param group the group's name in Synod, by which access grants refer to it.
 */
record GroupAccess(Access access, String group)
{
    /** Throws Kafka's exception unless the client may use the group. */
    static GroupAccess check(final Request<?> request, final String groupId)
    {
        final GroupAccess checked = new GroupAccess(request.session().access(), GroupNames.toSynod(groupId));
        if (!checked.access.mayUseGroup(checked.group))
        {
            throw Errors.GROUP_AUTHORIZATION_FAILED.exception();
        }
        return checked;
    }

    /**
     * Throws Kafka's exception if the group's members work on topics that have nothing to do with the client. A grant
     * for a group of the same name in another topic must not let a client see, remove or displace those members.
     */
    void checkMembers(final Group existing)
    {
        if (Access.ALL.equals(access))
        {
            return;
        }
        final List<String> consumed = existing.roster.stream().flatMap(member -> member.profile().topics().stream())
            .distinct().filter(topic -> TopicStores.synodName(topic).isPresent()).toList();
        if (!consumed.isEmpty() && consumed.stream().noneMatch(this::mayConsume) &&
            existing.topics().stream().noneMatch(this::mayConsume))
        {
            throw Errors.GROUP_AUTHORIZATION_FAILED.exception();
        }
    }

    /** Whether the client may consume the topic with this Kafka name. True for an illegal name, which no topic has. */
    boolean mayConsume(final String topic)
    {
        return TopicStores.synodName(topic).map(name -> access.mayConsume(name, group)).orElse(true);
    }
}
