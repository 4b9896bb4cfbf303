// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

import io.synod.transport.keys.SessionPair;

/**
 * Measures the cost of encrypting (sealing) and decrypting (opening) one datagram between direct buffers. That includes
 * the session lookup, AES-GCM and replay protection. A datagram can be opened only once, so opening cannot be measured
 * alone. Its cost is the result of {@link #sealAndOpen} minus that of {@link #seal}.
 */
public class EncryptionBenchmark extends AverageTimeBenchmark
{
    /** The datagram's content, in bytes. */
    @Param({"100", "1408", "8192"})
    private int length;

    private SessionPair pair;

    @Setup
    public void connect()
    {
        pair = new SessionPair(length);
    }

    /** The sender's work. */
    @Benchmark
    public int seal()
    {
        return pair.seal(length);
    }

    /** The work of the sender and the receiver. */
    @Benchmark
    public int sealAndOpen()
    {
        pair.seal(length);
        return pair.open();
    }
}
