// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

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

    /** Whether the client may consume the topic with this Kafka name. True for an illegal name, which no topic has. */
    boolean mayConsume(final String topic)
    {
        return TopicStores.synodName(topic).map(name -> access.mayConsume(name, group)).orElse(true);
    }
}
