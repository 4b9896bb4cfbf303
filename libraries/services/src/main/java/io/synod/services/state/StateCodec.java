// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.synod.ReplicatedStateMachine;
import io.synod.services.json.Schema;

/**
 * Writes, reads and verifies the fields of a service while one version is active. {@code instances} always returns a
 * new instance of the service's class.
 */
public interface StateCodec
{
    /** Returns the codec of a version in format 2. */
    static StateCodec of(final StateTypes types, final Schema active)
    {
        return new GraphCodec(types, Layout.of(types, active));
    }

    /** Streams bytes that are equal on all members. Returns an estimate of the state's heap; 0 in format 1. */
    long write(Object state, OutputStream out) throws IOException;

    /** Reads the rest of a stream. */
    Object read(InputStream in, Supplier<?> instances) throws IOException;

    /**
     * Returns a snapshot that verifies itself: its bytes are restored, and the copy is compared with the state. If they
     * differ, this method or {@code writeTo} throws.
     *
     * @param onLoaded completes the copy.
     */
    ReplicatedStateMachine.Snapshot snapshot(Object state, Supplier<?> instances, Consumer<Object> onLoaded)
        throws IOException;

    /** Returns a copy for the next version in format 2, in which its new fields have their initial values. */
    Object copy(Object state, Supplier<?> instances) throws IOException;

    /** Likewise, if the next version has format 1. */
    default Object copyForFormat1(final Object state, final Supplier<?> instances) throws IOException
    {
        return copy(state, instances);
    }
}
