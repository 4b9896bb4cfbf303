// SPDX-License-Identifier: Apache-2.0
/** The transport between members and clients, over Aeron. */
module io.synod.transport
{
    requires transitive io.aeron.client;
    requires transitive io.aeron.driver;
    requires transitive io.synod.core;
    requires io.synod.codecs;

    exports io.synod.transport.aeron;
    exports io.synod.transport.client;

    exports io.synod.transport to io.synod.client, io.synod.node, io.synod.simulator, io.synod.tools;
    exports io.synod.transport.driver to io.synod.client, io.synod.node, io.synod.simulator;
    exports io.synod.transport.keys to io.synod.client, io.synod.node, io.synod.simulator, io.synod.tools,
        io.synod.zookeeper;
    exports io.synod.transport.upgrade to io.synod.client, io.synod.node;
}
