// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;

import com.arjuna.ats.arjuna.common.Uid;
import com.arjuna.ats.arjuna.coordinator.ActionManager;
import com.arjuna.ats.arjuna.coordinator.BasicAction;
import com.arjuna.ats.arjuna.exceptions.ObjectStoreException;
import com.arjuna.ats.arjuna.objectstore.ObjectStoreAPI;

/**
 * Narayana's object store. Narayana's first write for a transaction is its decision to commit, which this class logs in
 * Synod. Narayana's own record is not stored, because only its recovery manager would read it, and {@link Recovery}
 * replaces that.
 */
record DecisionStore(Supplier<Coordinator> coordinator) implements InvocationHandler
{
    private static final String TRANSACTION = "/StateManager/BasicAction/TwoPhaseCoordinator/AtomicAction";

    /** Returns the store as a proxy, because it supports only a few of the interface's methods. */
    ObjectStoreAPI proxy()
    {
        return (ObjectStoreAPI)Proxy.newProxyInstance(
            ObjectStoreAPI.class.getClassLoader(), new Class<?>[]{ObjectStoreAPI.class}, this);
    }

    @Override
    public Object invoke(final Object proxy, final Method method, final Object[] args) throws ObjectStoreException
    {
        return switch (method.getName())
        {
            case "write_committed" -> logDecision((Uid)args[0], (String)args[1]);
            // Nothing is removed, because each branch's record is deleted when that branch is known to have ended.
            case "remove_committed" -> true;
            case "start", "stop", "sync" -> null;
            case "fullCommitNeeded" -> false;
            case "getStoreName", "toString" -> "Synod";
            case "equals" -> proxy == args[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> throw unsupported();
        };
    }

    /**
     * Logs the decision to commit. Narayana rolls back if this method throws. So if the outcome is unknown, it returns
     * normally, and each branch's commit throws instead.
     */
    private boolean logDecision(final Uid uid, final String type) throws ObjectStoreException
    {
        if (!TRANSACTION.equals(type))
        {
            throw unsupported();
        }
        final DecisionLog.Result result = coordinator.get().decide(Branch.serialOf(uid.getBytes()));
        if (result != null && result.outcome() == DecisionLog.Outcome.ROLLBACK)
        {
            final ObjectStoreException refusal = new ObjectStoreException(result.cause());
            final BasicAction action = ActionManager.manager().get(uid);
            if (action != null)
            {
                // These become the suppressed exceptions of the RollbackException.
                action.getDeferredThrowables().add(refusal);
            }
            throw refusal;
        }
        return true;
    }

    private static ObjectStoreException unsupported()
    {
        return new ObjectStoreException("Synod logs only the decisions of top-level JTA transactions, and recovers " +
            "them itself: do not use Narayana's recovery manager, imported transactions or transactional objects");
    }
}
