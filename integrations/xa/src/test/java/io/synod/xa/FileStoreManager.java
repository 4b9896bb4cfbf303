// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.arjuna.common.recoveryPropertyManager;
import com.arjuna.ats.arjuna.recovery.RecoveryManager;
import com.arjuna.ats.internal.arjuna.utils.UuidProcessId;
import com.arjuna.ats.internal.jta.recovery.arjunacore.XARecoveryModule;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import com.arjuna.ats.jta.recovery.XAResourceRecoveryHelper;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import jakarta.transaction.TransactionManager;

/** Plain Narayana with its file store, for comparison. Each thread keeps its connections. */
final class FileStoreManager implements Bank.Connections
{
    private final Map<String, XADataSource> sources;
    private final ThreadLocal<Map<String, Open>> connections = ThreadLocal.withInitial(HashMap::new);

    private record Open(XAResource resource, Connection connection)
    {
    }

    FileStoreManager(final String directory, final Map<String, XADataSource> sources)
    {
        this.sources = sources;
        BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class).setObjectStoreDir(directory);
        for (final String store : List.of("communicationStore", "stateStore"))
        {
            BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, store).setObjectStoreDir(directory);
        }
        arjPropertyManager.getCoreEnvironmentBean().setProcessImplementation(new UuidProcessId());
        arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
        recoveryPropertyManager.getRecoveryEnvironmentBean().setRecoveryBackoffPeriod(1);
        jtaPropertyManager.getJTAEnvironmentBean().setOrphanSafetyInterval(0);
    }

    TransactionManager manager()
    {
        return jtaPropertyManager.getJTAEnvironmentBean().getTransactionManager();
    }

    @Override
    public Connection to(final String database) throws Exception
    {
        if (!connections.get().containsKey(database))
        {
            final XAConnection physical = sources.get(database).getXAConnection();
            connections.get().put(database, new Open(physical.getXAResource(), Taps.tap(Connection.class,
                physical.getConnection(), (method, call) -> "close".equals(method) ? null : call.call())));
        }
        final Open open = connections.get().get(database);
        manager().getTransaction().enlistResource(open.resource());
        return open.connection();
    }

    /** Runs Narayana's recovery once, under the same node identifier as the process before. */
    void recover() throws SQLException
    {
        final List<XAResource> resources = new ArrayList<>();
        for (final XADataSource source : sources.values())
        {
            resources.add(source.getXAConnection().getXAResource());
        }
        final RecoveryManager manager = RecoveryManager.manager(RecoveryManager.DIRECT_MANAGEMENT);
        XARecoveryModule.getRegisteredXARecoveryModule().addXAResourceRecoveryHelper(new XAResourceRecoveryHelper()
        {
            @Override
            public boolean initialise(final String parameter)
            {
                return true;
            }

            @Override
            public XAResource[] getXAResources()
            {
                return resources.toArray(XAResource[]::new);
            }
        });
        manager.scan();
    }
}
