// SPDX-License-Identifier: Apache-2.0
/**
 * Forms a cluster, joins one, and changes its membership.
 *
 * <pre>
 *   FirstStart ---&gt; Formation, Joining ---&gt; KnownMembers      until the member participates
 *   MembershipManager ---&gt; Applicants, MemberStreams          from then on
 *   MembersFile, MembershipFile                               what it stores
 * </pre>
 *
 * May import: member.config, member.metrics, and the modules that this module depends on.
 */
@Internal
package io.synod.member.membership;

import io.synod.annotation.Internal;
