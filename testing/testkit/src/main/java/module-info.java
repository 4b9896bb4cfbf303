// SPDX-License-Identifier: Apache-2.0
/** Internal: child JVMs and free ports. */
module io.synod.testkit
{
    requires java.management;
    requires static java.sql;

    exports io.synod.testkit to io.synod.simulator;
}
