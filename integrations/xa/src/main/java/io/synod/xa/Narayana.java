// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.List;

import javax.transaction.xa.XAResource;

import com.arjuna.ats.arjuna.common.CoreEnvironmentBeanException;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.arjuna.common.recoveryPropertyManager;
import com.arjuna.ats.arjuna.coordinator.TxControl;
import com.arjuna.ats.arjuna.exceptions.ObjectStoreException;
import com.arjuna.ats.arjuna.objectstore.StoreManager;
import com.arjuna.ats.internal.arjuna.utils.UuidProcessId;
import com.arjuna.ats.internal.jta.resources.arjunacore.XAResourceRecord;
import com.arjuna.ats.internal.jta.resources.arjunacore.XAResourceRecordWrappingPlugin;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;

/**
 * Connects Narayana, the JTA transaction manager, to the open {@link SynodXa}. Narayana's configuration is static, so
 * only one {@code SynodXa} can be open in a class loader.
 */
final class Narayana
{
    private static final Gate GATE = new Gate();
    /** This field and {@code isTaken} are guarded by the class's lock. */
    private static boolean isConfigured;
    private static boolean isTaken;
    /** The coordinator of the latest {@link SynodXa}. It is kept after a close, for transactions still in flight. */
    private static volatile Coordinator current;

    /** Rejects a resource that is enlisted without {@link SynodXa}, as it could not be recovered after a crash. */
    private static final class Gate implements XAResourceRecordWrappingPlugin
    {
        private volatile boolean isActive;

        @Override
        public Integer getEISName(final XAResource resource) throws ObjectStoreException
        {
            if (!(resource instanceof GuardedResource || resource instanceof StoreResource))
            {
                throw new ObjectStoreException(resource + " could not be recovered after a crash: register it with " +
                    "SynodXa.Builder, and use SynodXa.dataSource or SynodXa.enlist");
            }
            if (!isActive)
            {
                isActive = true;
            }
            return 0;
        }

        @Override
        public String getEISName(final Integer number)
        {
            return "synod";
        }

        @Override
        public void transcribeWrapperData(final XAResourceRecord record)
        {
        }
    }

    private Narayana()
    {
    }

    static synchronized void take()
    {
        if (isTaken)
        {
            throw new IllegalStateException(
                "another SynodXa is open, and Narayana has one transaction manager: share that one, or close it first");
        }
        isTaken = true;
    }

    static synchronized void release()
    {
        isTaken = false;
    }

    static synchronized void connect(final Coordinator coordinator)
    {
        current = coordinator;
        try
        {
            if (!isConfigured)
            {
                configure(coordinator.owner().name());
                isConfigured = true;
            }
            rename(coordinator.owner().name());
            if (!GATE.isActive)
            {
                probe(coordinator);
            }
        }
        catch (final CoreEnvironmentBeanException | NotSupportedException | RollbackException | SystemException ex)
        {
            throw usedBefore(ex);
        }
    }

    private static void configure(final String name) throws CoreEnvironmentBeanException
    {
        final DecisionStore store = new DecisionStore(() -> current);
        try
        {
            final StoreManager unused = new StoreManager(store, store, store);
        }
        catch (final IllegalStateException ex)
        {
            throw usedBefore(ex);
        }
        arjPropertyManager.getCoreEnvironmentBean().setNodeIdentifier(name);
        // The default values of these two settings would make Narayana listen on ports.
        arjPropertyManager.getCoreEnvironmentBean().setProcessImplementation(new UuidProcessId());
        arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
        // The coordinator expects the calls of a transaction one at a time, and none after a read-only vote.
        arjPropertyManager.getCoordinatorEnvironmentBean().setAsyncPrepare(false);
        arjPropertyManager.getCoordinatorEnvironmentBean().setAsyncCommit(false);
        arjPropertyManager.getCoordinatorEnvironmentBean().setAsyncRollback(false);
        arjPropertyManager.getCoordinatorEnvironmentBean().setReadonlyOptimisation(true);
        // If a framework starts the recovery manager, it must not roll back any branch.
        jtaPropertyManager.getJTAEnvironmentBean().setXaResourceOrphanFilterClassNames(List.of());
        recoveryPropertyManager.getRecoveryEnvironmentBean().setRecoveryModuleClassNames(List.of());
        recoveryPropertyManager.getRecoveryEnvironmentBean().setExpiryScannerClassNames(List.of());
        jtaPropertyManager.getJTAEnvironmentBean().setXAResourceRecordWrappingPlugin(GATE);
    }

    /**
     * Checks that Narayana uses the settings from {@link #configure}. Narayana reads its configuration only once, when
     * its classes are loaded, which may have happened before those settings were made.
     */
    private static void probe(final Coordinator coordinator)
        throws NotSupportedException, RollbackException, SystemException
    {
        manager().begin();
        try
        {
            manager().getTransaction().enlistResource(new StoreResource(coordinator));
        }
        finally
        {
            manager().rollback();
        }
        if (!GATE.isActive)
        {
            throw usedBefore(null);
        }
    }

    private static IllegalStateException usedBefore(final Exception cause)
    {
        return new IllegalStateException("Narayana is already configured: start SynodXa before anything else uses " +
            "Narayana, and remove other Narayana starters", cause);
    }

    static void rename(final String name)
    {
        TxControl.setXANodeName(name);
    }

    static TransactionManager manager()
    {
        return jtaPropertyManager.getJTAEnvironmentBean().getTransactionManager();
    }

    static UserTransaction userTransaction()
    {
        return jtaPropertyManager.getJTAEnvironmentBean().getUserTransaction();
    }

    static TransactionSynchronizationRegistry registry()
    {
        return jtaPropertyManager.getJTAEnvironmentBean().getTransactionSynchronizationRegistry();
    }
}
