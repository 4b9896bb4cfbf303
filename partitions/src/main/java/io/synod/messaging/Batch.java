// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.List;

import io.synod.messaging.codec.FieldReader;

/** The fields of the command {@link Envelope#DELIVER}. */
record Batch(int senderId, String sender, long acknowledged, long firstNumber, List<byte[]> messages)
{
    static Batch read(final FieldReader in)
    {
        return new Batch(in.readInt(), in.readText(), in.readLong(), in.readLong(), in.readAll(FieldReader::readBytes));
    }
}
