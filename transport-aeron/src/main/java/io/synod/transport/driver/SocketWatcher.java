// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.nio.channels.DatagramChannel;

/** Watches the sockets of a media driver that has no threads, so that the thread that runs it can sleep. */
public interface SocketWatcher
{
    /** Registers a non-blocking socket, and returns its readiness flag. */
    ReadyFlag register(DatagramChannel socket);

    /** Deregisters closed sockets, which keep their ports until this is called. */
    void forgetClosed();
}
