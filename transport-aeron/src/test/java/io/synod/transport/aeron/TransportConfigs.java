// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

/** Changes the options of a {@link TransportConfig} that the product sets only through its constructor. */
final class TransportConfigs
{
    private TransportConfigs()
    {
    }

    static TransportConfig withPeerTermLength(final TransportConfig old, final int length)
    {
        return new TransportConfig(old.driverMode(), old.driverDirectory(), length,
            old.requestTermLength(), old.answersTermLength(), old.commandsTermLength(), old.mtuLength(),
            old.loopbackMtuLength(), old.socketBufferLength(), old.receiverWindowLength(),
            old.keys(), old.secret());
    }

    static TransportConfig withAnswersTermLength(final TransportConfig old, final int length)
    {
        return new TransportConfig(old.driverMode(), old.driverDirectory(), old.peerTermLength(),
            old.requestTermLength(), length, old.commandsTermLength(), old.mtuLength(),
            old.loopbackMtuLength(), old.socketBufferLength(), old.receiverWindowLength(),
            old.keys(), old.secret());
    }

    static TransportConfig withMtuLength(final TransportConfig old, final int length)
    {
        return new TransportConfig(old.driverMode(), old.driverDirectory(), old.peerTermLength(),
            old.requestTermLength(), old.answersTermLength(), old.commandsTermLength(), length,
            old.loopbackMtuLength(), old.socketBufferLength(), old.receiverWindowLength(),
            old.keys(), old.secret());
    }

    static TransportConfig withSocketBufferLength(final TransportConfig old, final int length)
    {
        return new TransportConfig(old.driverMode(), old.driverDirectory(), old.peerTermLength(),
            old.requestTermLength(), old.answersTermLength(), old.commandsTermLength(), old.mtuLength(),
            old.loopbackMtuLength(), length, old.receiverWindowLength(),
            old.keys(), old.secret());
    }

    static TransportConfig withReceiverWindowLength(final TransportConfig old, final int length)
    {
        return new TransportConfig(old.driverMode(), old.driverDirectory(), old.peerTermLength(),
            old.requestTermLength(), old.answersTermLength(), old.commandsTermLength(), old.mtuLength(),
            old.loopbackMtuLength(), old.socketBufferLength(), length,
            old.keys(), old.secret());
    }

    static TransportConfig withExternalDriver(final TransportConfig old, final String directory)
    {
        return old.withDriverDirectory(directory).withDriverMode(DriverMode.EXTERNAL);
    }

    /** Connects to a running media driver, and ignores its errors. */
    static TransportDriver connectTo(final String directory)
    {
        return TransportDriver.launch(withExternalDriver(TransportConfig.defaults(), directory), error -> {});
    }
}
