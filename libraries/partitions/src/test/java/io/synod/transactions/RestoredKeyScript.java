// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

/** Runs one scripted case of {@link PartitionedStoreTest} in this class's loader, so that it meets a mutant. */
public final class RestoredKeyScript
{
    /** Both are null if the case has passed. */
    public record Result(String failure, String invariant)
    {
    }

    private RestoredKeyScript()
    {
    }

    public static Result run(final long seed)
    {
        try
        {
            new PartitionedStoreTest().aCheckWithoutLocksDoesNotTrustAKeyThatARestoreHasTakenBack();
            return new Result(null, null);
        }
        catch (final AssertionError e)
        {
            return new Result(e.toString(), "script");
        }
    }
}
