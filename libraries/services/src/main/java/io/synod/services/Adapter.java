// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

/**
 * Says how a service keeps a class that Synod refuses, in its state and in its calls. List it in {@link Adapters}.
 * <pre>{@code
 * class Bits implements Adapter<BitSet, long[]>
 * {
 *     public long[] store(BitSet bits) { return bits.toLongArray(); }
 *     public BitSet restore(long[] words) { return BitSet.valueOf(words); }
 * }
 * }</pre>
 * It needs a constructor without parameters. Several threads call it, never with null. Its methods must be
 * deterministic, and must not change their argument. Changing what they store is a change of the service's types.
 *
 * @param <T> the class that it keeps. It applies wherever exactly this class is declared.
 * @param <S> a type that Synod supports.
 */
public interface Adapter<T, S>
{
    /** Returns all that a value holds. Values that behave alike must give equal results. */
    S store(T value);

    /** Returns a value that behaves like the one that was stored. */
    T restore(S stored);
}
