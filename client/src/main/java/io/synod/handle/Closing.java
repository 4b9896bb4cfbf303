// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import org.agrona.CloseHelper;
import org.agrona.LangUtil;

import io.synod.SynodException;

/** Closes several resources, even if some of them fail. */
public final class Closing
{
    private Closing()
    {
    }

    /**
     * Closes all non-null parts in order, even if some throw. Unlike CloseHelper, it also catches {@link Error}s. It
     * then rethrows the first failure, to which it adds any later reports of Synod.
     */
    public static void closeAll(final AutoCloseable... parts)
    {
        Throwable first = null;
        for (final AutoCloseable part : parts)
        {
            try
            {
                CloseHelper.close(part);
            }
            catch (final Throwable ex)
            {
                if (first == null)
                {
                    first = ex;
                }
                else if (ex instanceof SynodException && !ex.equals(first))
                {
                    first.addSuppressed(ex);
                }
            }
        }
        if (first != null)
        {
            LangUtil.rethrowUnchecked(first);
        }
    }
}
