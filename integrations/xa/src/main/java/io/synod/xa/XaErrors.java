// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.sql.SQLException;
import java.util.concurrent.ExecutionException;

import javax.transaction.xa.XAException;

import io.synod.SynodException;
import io.synod.branches.BranchRecord.Verdict;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/** Creates and classifies XA errors. Drivers use different error codes for the same condition. */
final class XaErrors
{
    /**
     * The SQL state with which PostgreSQL reports an unknown prepared transaction (undefined_object). On the connection
     * that prepared the branch, the driver maps it to XAER_RMERR instead of XAER_NOTA.
     */
    private static final String NO_PREPARED_TRANSACTION = "42704";

    private XaErrors()
    {
    }

    static XAException of(final int code, final String message)
    {
        final XAException ex = new XAException(message);
        ex.errorCode = code;
        return ex;
    }

    /**
     * Converts an exception to a standard XA error. MariaDB's driver reports a broken connection with the code 0, which
     * Narayana would interpret as a heuristic outcome of a prepare, or as the success of a one-phase commit.
     */
    static XAException standard(final Exception ex)
    {
        if (codeOf(ex) != 0)
        {
            return (XAException)ex;
        }
        final XAException failure = of(XAException.XAER_RMFAIL, describe(ex));
        failure.initCause(ex);
        return failure;
    }

    /**
     * Whether the database reports that it does not know the branch. MariaDB may report that for a branch that it still
     * lists as prepared.
     */
    static boolean isUnknownBranch(final Exception ex)
    {
        return codeOf(ex) == XAException.XAER_NOTA ||
            ex.getCause() instanceof SQLException sql && NO_PREPARED_TRANSACTION.equals(sql.getSQLState());
    }

    static boolean isHeuristic(final Exception ex)
    {
        return codeOf(ex) >= XAException.XA_HEURMIX && codeOf(ex) <= XAException.XA_HEURHAZ;
    }

    /** Whether a heuristic outcome may differ from the verdict. */
    static boolean contradicts(final Exception ex, final Verdict verdict)
    {
        return isHeuristic(ex) &&
            codeOf(ex) != (verdict == Verdict.COMMIT ? XAException.XA_HEURCOM : XAException.XA_HEURRB);
    }

    static String describe(final Throwable ex)
    {
        final String name = switch (codeOf(ex))
        {
            case XAException.XA_HEURCOM -> "heuristic commit: ";
            case XAException.XA_HEURRB -> "heuristic rollback: ";
            case XAException.XA_HEURMIX -> "partly committed, partly rolled back: ";
            case XAException.XA_HEURHAZ -> "possibly ended heuristically: ";
            default -> "";
        };
        final Throwable cause = ex.getCause() instanceof SQLException || ex instanceof ExecutionException ?
            ex.getCause() : ex;
        return name + (cause.getMessage() == null ? cause.toString() : cause.getMessage()) + advice(reasonOf(ex));
    }

    /** Returns the reason of a failure that Synod has reported; null for any other exception. */
    static Reason reasonOf(final Throwable ex)
    {
        return SynodException.failureOf(ex).map(SynodFailure::reason).orElse(null);
    }

    /** Returns advice for the error message if a restore or a drop has invalidated the handle of a named log. */
    private static String advice(final Reason reason)
    {
        return reason == Reason.CLUSTER_REPLACED || reason == Reason.NO_SUCH_LOG ?
            ". Close this SynodXa, open its store and its logs again, and start a new SynodXa" : "";
    }

    private static int codeOf(final Throwable ex)
    {
        return ex instanceof XAException xa ? xa.errorCode : 0;
    }
}
