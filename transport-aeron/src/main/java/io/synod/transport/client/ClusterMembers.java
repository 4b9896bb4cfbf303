// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * The cluster's membership, as one member knows it.
 *
 * @param epoch     the membership's version number. The highest epoch that any member reports is the most recent.
 * @param voters    a {@link io.synod.protocol.MemberSet}.
 * @param addresses the members' addresses, in the syntax of the option {@code members}.
 */
@Internal
public record ClusterMembers(int epoch, long voters, long learners, String addresses)
{
}
