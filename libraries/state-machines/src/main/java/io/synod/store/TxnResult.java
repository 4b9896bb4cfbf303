// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;

/**
 * The result of a {@link Txn}.
 *
 * @param revision  of the changes that it made; if it made none, the revision of the store.
 * @param succeeded whether the conditions were true, so that the steps of {@link Txn#then} ran.
 * @param results   of the steps that ran, in order.
 */
public record TxnResult(long revision, boolean succeeded, List<OpResult> results)
{
    static TxnResult read(final long revision, final MessageReader in)
    {
        final OpResult result = new OpResult(in);
        return new TxnResult(revision, result.succeeded(), result.results());
    }
}
