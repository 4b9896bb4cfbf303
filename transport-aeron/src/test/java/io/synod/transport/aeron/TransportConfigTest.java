// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.junit.jupiter.api.Test;

import io.synod.protocol.ConfigException;

import static io.synod.transport.aeron.TransportConfigs.withAnswersTermLength;
import static io.synod.transport.aeron.TransportConfigs.withExternalDriver;
import static io.synod.transport.aeron.TransportConfigs.withMtuLength;
import static io.synod.transport.aeron.TransportConfigs.withPeerTermLength;
import static io.synod.transport.aeron.TransportConfigs.withReceiverWindowLength;
import static io.synod.transport.aeron.TransportConfigs.withSocketBufferLength;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class TransportConfigTest
{
    private final TransportConfig config = TransportConfig.defaults();

    private static void refuses(final String message, final Runnable construction)
    {
        assertEquals(message, assertThrows(ConfigException.class, construction::run).getMessage());
    }

    @Test
    void changesOneOptionAtATime()
    {
        final TransportConfig changed = config
            .withDriverMode(DriverMode.SHARED)
            .withDriverDirectory("d")
            .withRequestTermLength(1 << 22)
            .withCommandsTermLength(1 << 24)
            .withLoopbackMtuLength(2048);

        assertEquals(new TransportConfig(DriverMode.SHARED, "d", 16 << 20, 1 << 22, 256 << 10, 1 << 24, 1408, 2048,
            2 << 20, 512 << 10, "", ""), changed);
        assertEquals(2 << 20, TransportConfig.maxFrameLength(config.peerTermLength()));
    }

    @Test
    void refusesTermsThatAeronDoesNotHave()
    {
        refuses("transport.peerTermLength=65537 must be a power of two in [65536, 1073741824]",
            () -> withPeerTermLength(config, 65537));
        refuses("transport.requestTermLength=32768 must be a power of two in [65536, 1073741824]",
            () -> config.withRequestTermLength(32768));
        refuses("transport.answersTermLength=0 must be a power of two in [65536, 1073741824]",
            () -> withAnswersTermLength(config, 0));
        refuses("transport.commandsTermLength=-2147483648 must be a power of two in [65536, 1073741824]",
            () -> config.withCommandsTermLength(1 << 31));
    }

    @Test
    void refusesDatagramsThatNobodyCarries()
    {
        refuses("transport.mtuLength=1400 must be a multiple of 32 in [512, 65504]", () -> withMtuLength(config, 1400));
        refuses("transport.mtuLength=480 must be a multiple of 32 in [512, 65504]", () -> withMtuLength(config, 480));
        refuses("transport.loopbackMtuLength=65536 must be a multiple of 32 in [512, 65504]",
            () -> config.withLoopbackMtuLength(65536));
    }

    @Test
    void refusesOptionsThatContradictEachOther()
    {
        refuses("transport.driverDirectory is not set, must be the running driver's directory if driverMode=EXTERNAL",
            () -> config.withDriverMode(DriverMode.EXTERNAL));
        refuses("transport.keys=a.keys is not possible with driverMode=EXTERNAL, where another process owns the " +
            "sockets: remove one of the two options", () -> withExternalDriver(config.withKeys("a.keys"), "d"));
        refuses("transport.receiverWindowLength=3000000 must be <= socketBufferLength=2097152",
            () -> withReceiverWindowLength(config, 3_000_000));
        refuses("transport.receiverWindowLength=524288 must be <= peerTermLength/2=262144",
            () -> withPeerTermLength(config, 512 << 10));
        refuses("transport.mtuLength=1408 must be <= receiverWindowLength=1000",
            () -> withReceiverWindowLength(config, 1000));
        refuses("transport.loopbackMtuLength=8192 must be <= receiverWindowLength=2000",
            () -> withReceiverWindowLength(config.withLoopbackMtuLength(8192), 2000));
        refuses("transport.socketBufferLength=1073741825 must be <= limit=1073741824",
            () -> withSocketBufferLength(config, (1 << 30) + 1));
    }
}
