// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.net.InetSocketAddress;

import io.synod.protocol.ConfigException;

/** Reads where a server is to listen. */
public final class Addresses
{
    private static final int MAX_PORT = 65_535;

    private Addresses()
    {
    }

    /**
     * Parses and resolves an address. The example goes into the message if the text has another form.
     *
     * @throws ConfigException if the text is no address and port, or the name is not known here.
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
