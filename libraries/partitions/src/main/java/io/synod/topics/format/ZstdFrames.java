// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;

/** Zstandard, through zstd-jni. */
final class ZstdFrames
{
    /** A window of 128 MiB, which covers all compression levels. Only as much of it is touched as is decompressed. */
    private static final int MAX_WINDOW_LOG = 27;
    /** Kafka's default. */
    private static final int LEVEL = 3;
    private static final NativeCode NATIVE = new NativeCode("zstd-jni", "ZstdTempFolder", Native::load);

    private ZstdFrames()
    {
    }

    static InputStream open(final InputStream data) throws IOException
    {
        NATIVE.require();
        return new ZstdInputStreamNoFinalizer(data, RecyclingBufferPool.INSTANCE).setLongMax(MAX_WINDOW_LOG);
    }

    static ByteBuffer compress(final byte[] bytes, final int length)
    {
        NATIVE.require();
        final byte[] out = new byte[(int)Zstd.compressBound(length)];
        return ByteBuffer.wrap(out, 0, (int)Zstd.compressByteArray(out, 0, out.length, bytes, 0, length, LEVEL));
    }
}
