// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

/** Random numbers from a seed: SplitMix64 (Steele, Lea, Flood: "Fast Splittable Pseudorandom Number Generators"). */
public final class Jitter
{
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    private long state;

    public Jitter(final long seed)
    {
        state = seed;
    }

    /** A number in {@code [0, bound)}, for a positive bound. Its bias is too small to matter for timeouts. */
    public long below(final long bound)
    {
        state += GOLDEN_GAMMA;
        final long a = (state ^ state >>> 30) * 0xbf58476d1ce4e5b9L;
        final long b = (a ^ a >>> 27) * 0x94d049bb133111ebL;
        return Long.remainderUnsigned(b ^ b >>> 31, bound);
    }
}
