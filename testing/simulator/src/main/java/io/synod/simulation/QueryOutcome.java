// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.nio.ByteBuffer;

/**
 * The outcome of a query: the answer (or null), the exception (or null), and whether the state machine asked to defer
 * the answer.
 */
record QueryOutcome(ByteBuffer answer, RuntimeException thrown, WatchedQuery.Delay delay)
{
    boolean isLater()
    {
        return answer == null && thrown == null;
    }

    /** Compares two outcomes. Any two exceptions count as equal, because a client learns only that the query failed. */
    boolean isSame(final QueryOutcome other)
    {
        return answer == null ? other.answer == null && isLater() == other.isLater() : answer.equals(other.answer);
    }

    String text()
    {
        return isLater() ? "later" : answer == null ? "throws " + thrown : Texts.ofAnswer(answer);
    }
}
