// SPDX-License-Identifier: Apache-2.0
/**
 * Memberships, quorum sizes, and the acknowledgements that count toward a quorum.
 *
 * <pre>
 *   Membership  the voters and learners, and a Quorum: the number of voters that each Paxos phase needs
 *   AckTable    the last slot that each voter has acknowledged, and from these the last slot that a quorum has
 * </pre>
 *
 * May import: protocol.
 */
@Internal
package io.synod.quorum;

import io.synod.annotation.Internal;
