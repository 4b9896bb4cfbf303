// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.net.InetSocketAddress;

import io.synod.protocol.ConfigException;

/** Parses the address on which a server listens. */
public final class Addresses
{
    private static final int MAX_PORT = 65_535;

    private Addresses()
    {
    }

    /**
     * Parses and resolves an address. {@code example} appears in the error message if the text is malformed.
     *
     * @throws ConfigException if the text is not an address with a port, or the host name cannot be resolved.
     */
    public static InetSocketAddress parse(final String option, final String text, final String example)
    {
        final int colon = text.lastIndexOf(':');
        final String port = text.substring(colon + 1);
        if (colon < 1 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MAX_PORT)
        {
            throw new ConfigException(option + "=" + text + " must be an address and a port, as in " + example);
        }
        final InetSocketAddress address = new InetSocketAddress(text.substring(0, colon), Integer.parseInt(port));
        if (address.isUnresolved())
        {
            throw new ConfigException(option + "=" + text + " has a host name that this machine cannot resolve");
        }
        return address;
    }
}
