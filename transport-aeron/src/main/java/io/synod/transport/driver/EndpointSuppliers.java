// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.SendChannelEndpointSupplier;

/**
 * Creates the sockets of Synod's media drivers. Tests substitute sockets that drop datagrams. Aeron has system
 * properties for that, but they would also apply to the application's own driver.
 */
public record EndpointSuppliers(SendChannelEndpointSupplier senders, ReceiveChannelEndpointSupplier receivers)
{
    public static final EndpointSuppliers DEFAULT = new EndpointSuppliers(SendEndpoint::new, ReceiveEndpoint::new);

    private static volatile EndpointSuppliers installed = DEFAULT;

    static EndpointSuppliers installed()
    {
        return installed;
    }

    /** Applies to the drivers that Synod starts in this process from now on. */
    public void install()
    {
        installed = this;
    }
}
