// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.transport.upgrade.PreviousClientSchema;

/** The versions of the client schema that this release speaks. */
@Internal
public final class ClientVersions
{
    public static final int CURRENT = ClientHeaderDecoder.SCHEMA_VERSION;

    /** Members refuse clients with a lower version, and clients refuse such members. */
    public static final int OLDEST = PreviousClientSchema.VERSION;

    /** The release that speaks {@link #OLDEST}. */
    public static final String OLDEST_RELEASE = "1.1.0";

    private ClientVersions()
    {
    }
}
