// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import io.synod.messaging.codec.FieldReader;
import io.synod.store.Store;
import io.synod.support.FieldWriter;

/** Sets a key, or deletes it if the value is null. */
@SuppressWarnings("ArrayRecordComponent")
public record KeyWrite(byte[] key, byte[] value)
{
    public int length()
    {
        return 2 * Integer.BYTES + key.length + (value == null ? 0 : value.length);
    }

    public void write(final FieldWriter out)
    {
        out.writeBytes(key).writeBytes(value);
    }

    public static KeyWrite read(final FieldReader in)
    {
        final KeyWrite write = new KeyWrite(in.readBytes(), in.readBytesOrNull());
        FieldReader.require(write.key.length > 0 && write.key.length <= Store.MAX_KEY_LENGTH, "a key's length is bad");
        return write;
    }
}
