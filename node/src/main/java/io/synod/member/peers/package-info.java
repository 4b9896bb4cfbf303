// SPDX-License-Identifier: Apache-2.0
/**
 * Decides which peers a node talks to, for all its logs. See {@code docs/internals/peer-gate.md}.
 *
 * <pre>
 *   PeerGate ---&gt; NodeRecords ---&gt; StartHistory, FeatureLevel, RecordedJournal, NodeFile
 * </pre>
 *
 * May import: member.membership, clock, oldformats, and the modules that this module depends on.
 */
@Internal
package io.synod.member.peers;

import io.synod.annotation.Internal;
