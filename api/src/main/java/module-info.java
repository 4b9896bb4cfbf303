// SPDX-License-Identifier: Apache-2.0
/** The interfaces of logs and state machines, without an implementation. */
module io.synod.api
{
    requires transitive org.agrona;

    exports io.synod;
    exports io.synod.annotation;
    exports io.synod.failure;

    exports io.synod.spi to io.synod.client, io.synod.etcd, io.synod.jdbc, io.synod.kafka, io.synod.machines,
        io.synod.micrometer, io.synod.node, io.synod.partitions, io.synod.simulator, io.synod.spring, io.synod.tools,
        io.synod.transport, io.synod.zookeeper;
    exports io.synod.support to io.synod.client, io.synod.connections, io.synod.etcd, io.synod.jdbc, io.synod.journal,
        io.synod.kafka, io.synod.machines, io.synod.micrometer, io.synod.node, io.synod.partitions, io.synod.services,
        io.synod.simulator, io.synod.spring, io.synod.tools, io.synod.transport, io.synod.xa, io.synod.zookeeper;
    exports io.synod.support.upgrade to io.synod.node, io.synod.services;
    exports io.synod.system to io.synod.journal, io.synod.machines, io.synod.node, io.synod.partitions, io.synod.tools,
        io.synod.transport;

    uses io.synod.MachineKind;
}
