// SPDX-License-Identifier: Apache-2.0
/**
 * Memberships, quorum sizes, and the acknowledgements that count toward a quorum.
 *
 * <pre>
 *   Membership  who votes, who learns        Quorum  q1 + q2 &gt; n
 *   AckTable    watermark per member   ---&gt;  quorumThrough()
 * </pre>
 *
 * May import: protocol.
 */
package io.synod.quorum;
