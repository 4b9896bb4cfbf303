// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.synod.annotation.Internal;

/** The threads on which the media driver sends and receives datagrams. */
@Internal
public enum DriverMode
{
    /**
     * On the thread that calls {@link TransportDriver#doWork()}. This is the fastest mode on machines with few cores,
     * because no other thread must be woken. The drawback is garbage on the calling thread: the JDK allocates 144 bytes
     * whenever two consecutive datagrams have different senders.
     */
    INVOKER,

    /** On one separate thread. */
    SHARED,

    /** On three threads: one sends, one receives, and one does the rest. For machines with many cores. */
    DEDICATED,

    /** In an external Aeron media driver, which must already be running. */
    EXTERNAL
}
