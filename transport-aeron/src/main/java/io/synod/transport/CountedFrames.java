// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

/**
 * Base class of the adapters that decode received frames. It counts accepted frames, and rejected frames by {@link
 * FrameError}. Adapters need buffers that wrap an array or a {@link java.nio.ByteBuffer}. Not thread-safe.
 */
public abstract class CountedFrames
{
    private final long[] counts = new long[FrameError.COUNT];

    /** Counts a frame, and returns whether it was accepted. */
    protected final boolean counted(final FrameError refusal)
    {
        counts[refusal.id()]++;
        return refusal == FrameError.NONE;
    }

    /** Returns how many frames were rejected for a reason, or accepted for {@link FrameError#NONE}. */
    public final long count(final FrameError refusal)
    {
        return counts[refusal.id()];
    }

    /** Returns how many frames were rejected for any reason. */
    public final long refused()
    {
        long sum = 0;
        for (int id = FrameError.NONE.id() + 1; id < counts.length; id++)
        {
            sum += counts[id];
        }
        return sum;
    }
}
