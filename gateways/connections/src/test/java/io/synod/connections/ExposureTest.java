// SPDX-License-Identifier: Apache-2.0
package io.synod.connections;

import java.net.InetSocketAddress;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class ExposureTest
{
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, false, false, false, false",
        "::1,       false, false, false, false",
        "0.0.0.0,   false, false, false, true",
        "10.0.0.1,  false, false, false, true",
        "10.0.0.1,  false, true,  false, false",
        "10.0.0.1,  false, false, true,  false",
        "127.0.0.1, true,  false, false, true",
        "10.0.0.1,  true,  true,  false, true",
        "10.0.0.1,  true,  false, true,  false"})
    void onlyAnOpenGatewayServesAnonymousClientsOfAClusterWithCredentials(
        final String host, final boolean hasCredentials, final boolean isMemberOpen, final boolean isGatewayOpen,
        final boolean mustAuthenticate)
    {
        assertEquals(mustAuthenticate, new Exposure(hasCredentials, isMemberOpen, isGatewayOpen)
            .reasonToAuthenticate(new InetSocketAddress(host, 0)).isPresent());
    }
}
