// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A gateway, with the id of its member and the address at which clients reach it. */
public record Broker(int id, String host, int port)
{
    byte[] address()
    {
        return (host + ":" + port).getBytes(StandardCharsets.UTF_8);
    }

    /** Parses a broker id and a {@code host:port} address. Returns empty if either is malformed. */
    static Optional<Broker> parse(final String id, final String address)
    {
        final int colon = address.lastIndexOf(':');
        final String port = address.substring(colon + 1);
        return colon > 0 && id.matches("[0-9]{1,2}") && port.matches("[0-9]{1,5}") ?
            Optional.of(new Broker(Integer.parseInt(id), address.substring(0, colon), Integer.parseInt(port))) :
            Optional.empty();
    }
}
