// SPDX-License-Identifier: Apache-2.0
/** The Multi-Paxos protocol. */
module io.synod.core
{
    requires transitive io.synod.api;

    exports io.synod.protocol;

    exports io.synod.port to io.synod.journal, io.synod.node, io.synod.simulator, io.synod.transport;
    exports io.synod.quorum to io.synod.node, io.synod.simulator, io.synod.transport;
    exports io.synod.replica to io.synod.node, io.synod.simulator;
    exports io.synod.role to io.synod.client, io.synod.journal, io.synod.kafka, io.synod.node, io.synod.simulator;
    exports io.synod.session to io.synod.client, io.synod.node, io.synod.simulator, io.synod.transport;
}
