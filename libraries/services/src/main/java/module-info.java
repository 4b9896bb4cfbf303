// SPDX-License-Identifier: Apache-2.0
/** Replicated services as plain Java classes. */
module io.synod.services
{
    requires transitive com.fasterxml.jackson.databind;
    requires transitive io.synod.node;

    exports io.synod.services;
}
