// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

/** Encrypts the frames that a {@link SimNetwork} carries between members. */
public interface FrameCipher
{
    void onStartOrCrash(int memberId, boolean isAlive);

    /** Encrypts and sends a frame, or drops it if the handshake with the receiver is not complete. */
    void send(int from, int to, byte[] frame);

    /** Decrypts a datagram, and returns its frame; null if it contains none. */
    byte[] open(int from, int to, byte[] datagram);
}
