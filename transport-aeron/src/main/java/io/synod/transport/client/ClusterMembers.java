// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * Who the members are, as one of them knows it.
 *
 * @param epoch     number of the membership: the greatest counts.
 * @param voters    as in {@link io.synod.protocol.MemberSet}.
 * @param addresses as in the option {@code members}.
 */
@Internal
public record ClusterMembers(int epoch, long voters, long learners, String addresses)
{
}
