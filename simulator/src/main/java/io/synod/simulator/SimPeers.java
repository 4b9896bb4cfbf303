// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import io.synod.quorum.Group;
import io.synod.transport.PeerIdentity;

/** A member's view of its peers, created at each start. */
record SimPeers(PeerIdentity identity, SimWire wire, Group group)
{
}
