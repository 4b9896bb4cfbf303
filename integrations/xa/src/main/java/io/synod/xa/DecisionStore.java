// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.function.Supplier;

import com.arjuna.ats.arjuna.common.Uid;
import com.arjuna.ats.arjuna.coordinator.ActionManager;
import com.arjuna.ats.arjuna.coordinator.BasicAction;
import com.arjuna.ats.arjuna.exceptions.ObjectStoreException;
import com.arjuna.ats.arjuna.objectstore.ObjectStoreAPI;
import com.arjuna.ats.arjuna.state.InputObjectState;
import com.arjuna.ats.arjuna.state.OutputObjectState;

/**
 * Implements the object store in which Narayana, the JTA transaction manager, keeps its transaction log. Narayana's
 * first write for a transaction is its decision to commit, which this class logs in Synod. The bytes that Narayana
 * passes are not stored: only its recovery manager would read them, and {@link Recovery} replaces that manager.
 */
final class DecisionStore implements ObjectStoreAPI
{
    private static final String TRANSACTION = "/StateManager/BasicAction/TwoPhaseCoordinator/AtomicAction";

    private final Supplier<Coordinator> coordinator;

    DecisionStore(final Supplier<Coordinator> coordinator)
    {
        this.coordinator = coordinator;
    }

    /**
     * Logs the decision to commit. Narayana rolls back if this method throws. That would be wrong if the decision may
     * have been logged, so after an unknown outcome this method returns normally, and each branch's commit throws
     * instead.
     */
    @Override
    public boolean write_committed(final Uid uid, final String type, final OutputObjectState state)
        throws ObjectStoreException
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
                // Deferred throwables become the suppressed exceptions of the application's RollbackException.
                action.getDeferredThrowables().add(refusal);
            }
            throw refusal;
        }
        return true;
    }

    /** Does nothing, because each branch's record is deleted when that branch is known to have ended. */
    @Override
    public boolean remove_committed(final Uid uid, final String type)
    {
        return true;
    }

    @Override
    public String getStoreName()
    {
        return "Synod";
    }

    @Override
    public void start()
    {
    }

    @Override
    public void stop()
    {
    }

    @Override
    public void sync()
    {
    }

    @Override
    public boolean fullCommitNeeded()
    {
        return false;
    }

    @Override
    public InputObjectState read_committed(final Uid uid, final String type) throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public boolean allObjUids(final String type, final InputObjectState uids, final int state)
        throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public boolean allObjUids(final String type, final InputObjectState uids) throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public boolean allTypes(final InputObjectState types) throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public int currentState(final Uid uid, final String type) throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public boolean hide_state(final Uid uid, final String type) throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public boolean reveal_state(final Uid uid, final String type) throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public boolean isType(final Uid uid, final String type, final int state) throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public boolean commit_state(final Uid uid, final String type) throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public InputObjectState read_uncommitted(final Uid uid, final String type) throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public boolean remove_uncommitted(final Uid uid, final String type) throws ObjectStoreException
    {
        throw unsupported();
    }

    @Override
    public boolean write_uncommitted(final Uid uid, final String type, final OutputObjectState state)
        throws ObjectStoreException
    {
        throw unsupported();
    }

    private static ObjectStoreException unsupported()
    {
        return new ObjectStoreException("Synod logs only the decisions of top-level JTA transactions, and recovers " +
            "them itself: do not use Narayana's recovery manager, imported transactions or transactional objects");
    }
}
