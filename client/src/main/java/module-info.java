// SPDX-License-Identifier: Apache-2.0
/** Internal: the client of a cluster. It cannot see a member's code. */
module io.synod.client
{
    requires transitive io.synod.transport;
    // For synod-transport-relocated, an automatic module that cannot require it.
    requires io.synod.codecs;

    exports io.synod.client to io.synod.node, io.synod.simulator, io.synod.tools;
    exports io.synod.client.aeron to io.synod.node;
    exports io.synod.client.catalog to io.synod.node, io.synod.simulator, io.synod.tools;
    exports io.synod.client.futures to io.synod.node, io.synod.simulator;
    exports io.synod.client.logs to io.synod.node, io.synod.simulator, io.synod.tools;
    exports io.synod.client.loop to io.synod.node, io.synod.simulator, io.synod.tools;
    exports io.synod.client.sharing to io.synod.simulator;
    exports io.synod.handle to io.synod.node, io.synod.simulator, io.synod.tools;
}
