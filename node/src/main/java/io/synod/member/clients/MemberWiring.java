// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.function.Consumer;

import io.synod.clock.ClusterClock;
import io.synod.member.peers.FeatureLevel;
import io.synod.member.peers.NodeRecords;
import io.synod.member.peers.PeerGate;
import io.synod.member.storage.SnapshotThreads;
import io.synod.server.LogScope;
import io.synod.transport.FrameSink;
import io.synod.transport.aeron.Sleeper;

/**
 * Connects a member to the node that runs it.
 *
 * @param peers      receives the frames for other members.
 * @param syncer     woken when there are records to sync.
 * @param feeder     woken when there is something to send to subscribers or peers.
 * @param writers    writes the snapshots.
 * @param reports    receives errors that do not stop the member.
 * @param scope      determines which credentials grant access to the log.
 * @param gate       filters the node's frames from peers, and has the feature level.
 * @param clock      the node's time, for the replica thread.
 */
public record MemberWiring(
    NodeStreams streams,
    FrameSink peers,
    Sleeper syncer,
    Sleeper feeder,
    SnapshotThreads writers,
    Consumer<Throwable> reports,
    LogScope scope,
    PeerGate gate,
    ClusterClock clock)
{
    /** What the node remembers about itself and its peers. */
    public NodeRecords records()
    {
        return gate.records();
    }

    public FeatureLevel level()
    {
        return records().level();
    }
}
