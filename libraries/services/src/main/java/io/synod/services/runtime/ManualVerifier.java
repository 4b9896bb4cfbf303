// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;

import io.synod.ReplicatedStateMachine.Snapshot;
import io.synod.services.state.Isolation;
import io.synod.support.Causes;

/**
 * Restores each snapshot of a {@code ManualState} into a second instance, and compares the digests. It never calls the
 * application's factory, which may open files or return the live instance. Where a second instance could do harm, it
 * reports that the snapshots are not verified.
 */
public final class ManualVerifier
{
    /** Objects can take ten times the length of their encoding, and other logs need heap too. */
    private static final int FREE_HEAP_PER_BYTE = 20;

    private final Binding binding;
    private final Class<?> type;
    private final LongSupplier freeHeap;

    /** Null if there must be no second instance. */
    private final Function<Object, Object> instances;

    /** Why the last snapshot was not verified; null if it was. */
    private volatile String obstacle;

    /** {@code first} is as the factory has returned it for {@code context}. */
    public ManualVerifier(final Object first, final ReplicatedContext context, final LongSupplier freeHeap)
    {
        this.freeHeap = freeHeap;
        binding = context.binding;
        type = first.getClass();
        obstacle = Isolation.obstacleIn(type).orElseGet(() -> isReproducible(first, context) ? null :
            "a constructor that takes nothing or the ServiceContext does not create what its factory does");
        instances = obstacle == null ? constructor() : null;
    }

    private Function<Object, Object> constructor()
    {
        return Constructors.factoryOf(binding.manualType(), type, binding.contextType());
    }

    private boolean isReproducible(final Object first, final ReplicatedContext context)
    {
        try
        {
            return Isolation.areAlike(first, constructor().apply(context));
        }
        catch (final IllegalArgumentException needsArguments)
        {
            return false;
        }
    }

    static long freeHeap()
    {
        final Runtime runtime = Runtime.getRuntime();
        return runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
    }

    /** Creates second instances; null if those could do harm. */
    Function<Object, Object> instances()
    {
        return instances;
    }

    /** Empty if the snapshots are verified. */
    public String note()
    {
        final String reason = obstacle;
        return reason == null ? "" : "The service does not verify the snapshots of " + type.getName() + ", because " +
            reason + ". They need a trial restore (stateMachineFactory or allowsTrial): see needsTrialRestore.";
    }

    /** Returns a snapshot whose {@code writeTo} throws if its bytes do not restore. */
    public Snapshot snapshot(final Object state, final ReplicatedContext context) throws IOException
    {
        if (instances == null)
        {
            return take(state);
        }
        return new Verified(context.copy(), binding.digest(state), take(state));
    }

    private Snapshot take(final Object state)
    {
        return Objects.requireNonNull(binding.snapshot(state), "ManualState.snapshot must not return null");
    }

    private final class Verified implements Snapshot
    {
        private final ReplicatedContext context;
        private final long digest;
        private final Snapshot snapshot;

        Verified(final ReplicatedContext context, final long digest, final Snapshot snapshot)
        {
            this.context = context;
            this.digest = digest;
            this.snapshot = snapshot;
        }

        @Override
        public void writeTo(final OutputStream out) throws IOException
        {
            final Recording bytes = new Recording(out, freeHeap.getAsLong() / FREE_HEAP_PER_BYTE);
            snapshot.writeTo(bytes);
            if (bytes.isWhole() && tryVerify(bytes.replay()))
            {
                obstacle = null;
            }
            else
            {
                obstacle = "the heap has no space for a second copy of the state";
            }
        }

        /** Returns false if the heap is too small. */
        private boolean tryVerify(final Recording.Replay in) throws IOException
        {
            final long restoredDigest;
            try
            {
                final Object copy = binding.onLoaded(instances.apply(context));
                binding.restore(copy, in);
                binding.onLoaded(copy);
                restoredDigest = binding.digest(copy);
            }
            catch (final IOException | RuntimeException | OutOfMemoryError ex)
            {
                // Reflection wraps what a constructor throws.
                if (Causes.chainOf(ex).anyMatch(OutOfMemoryError.class::isInstance))
                {
                    return false;
                }
                throw failure("throws " + ex, ex);
            }
            if (in.isLeftUnread())
            {
                throw failure("does not read all of the snapshot", null);
            }
            if (restoredDigest != digest)
            {
                throw failure("gives another digest than the live state has", null);
            }
            return true;
        }

        private IOException failure(final String finding, final Throwable cause)
        {
            return new IOException(type.getSimpleName() + ".restore " + finding +
                ": fix snapshot() or restore(), and flush every stream that the snapshot is written to", cause);
        }

        @Override
        public boolean isFrozen()
        {
            return snapshot.isFrozen();
        }

        @Override
        public void close()
        {
            snapshot.close();
        }
    }
}
