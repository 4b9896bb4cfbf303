// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Objects;
import java.util.function.Supplier;

/**
 * Protects a resource from processes that have lost their lock and do not know it yet. A process may be paused for a
 * minute in the middle of its work, while another one acquires the lock; when the first process resumes, this class
 * rejects its requests.
 * <p>
 * This class remembers the highest {@link HeldLock#fencingToken} it has seen, and rejects lower ones. Use it where the
 * resource is, for instance in the server that writes the files, not in the process that holds the lock. Store {@link
 * #greatest} with the data, and pass it to the constructor after a restart.
 */
public final class FencedResource
{
    private long greatest;

    /**
     * @param greatestSeen the highest token that the resource has seen so far; 0 for a new resource.
     */
    public FencedResource(final long greatestSeen)
    {
        greatest = greatestSeen;
    }

    /**
     * Runs an action on the resource, one call at a time.
     *
     * @param fencingToken the token of the lock that the caller holds.
     * @param <T>          type of the result.
     * @return the result of the action.
     * @throws StaleTokenException if this resource has already seen a higher token. The action was not run.
     */
    public synchronized <T> T use(final long fencingToken, final Supplier<T> work)
    {
        Objects.requireNonNull(work, "work must not be null");
        check(fencingToken);
        return work.get();
    }

    /**
     * As {@link #use}, for an action without a result.
     *
     * @throws StaleTokenException if this resource has already seen a higher token. The action was not run.
     */
    public synchronized void run(final long fencingToken, final Runnable work)
    {
        Objects.requireNonNull(work, "work must not be null");
        check(fencingToken);
        work.run();
    }

    /**
     * Checks a token without running an action, for resources that do their own locking.
     *
     * @throws StaleTokenException if this resource has already seen a higher token.
     */
    public synchronized void check(final long fencingToken)
    {
        if (fencingToken < greatest)
        {
            throw new StaleTokenException(fencingToken, greatest);
        }
        greatest = fencingToken;
    }

    /** The highest token seen so far. Store it with the data. */
    public synchronized long greatest()
    {
        return greatest;
    }
}
