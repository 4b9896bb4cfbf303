// SPDX-License-Identifier: Apache-2.0
/** Embedded members and remote clients. */
module io.synod.node
{
    requires transitive io.synod.client;
    requires transitive io.synod.journal;
    requires transitive io.synod.transport;
    requires jdk.httpserver;
    requires static jdk.jfr;

    exports io.synod.diagnosis;
    exports io.synod.node;

    exports io.synod.applier to io.synod.simulator;
    exports io.synod.catalog to io.synod.simulator, io.synod.tools;
    exports io.synod.clock to io.synod.simulator;
    exports io.synod.download to io.synod.tools;
    exports io.synod.environment to io.synod.simulator;
    exports io.synod.http to io.synod.tools, io.synod.zookeeper;
    exports io.synod.logs to io.synod.simulator, io.synod.tools;
    exports io.synod.logs.agent to io.synod.simulator;
    exports io.synod.machine to io.synod.simulator;
    exports io.synod.member to io.synod.simulator, io.synod.tools;
    exports io.synod.member.config to io.synod.simulator;
    exports io.synod.member.membership to io.synod.simulator, io.synod.tools;
    exports io.synod.member.metrics to io.synod.simulator;
    exports io.synod.member.peers to io.synod.simulator;
    exports io.synod.member.storage to io.synod.simulator;
    exports io.synod.options to io.synod.etcd, io.synod.kafka, io.synod.tools, io.synod.zookeeper;
    exports io.synod.process to io.synod.simulator;
    exports io.synod.retention to io.synod.simulator, io.synod.tools;
    exports io.synod.server to io.synod.simulator;
}
