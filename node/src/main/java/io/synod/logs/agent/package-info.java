// SPDX-License-Identifier: Apache-2.0
/**
 * Carries out the catalog's decisions on a node: runs its agent, and creates, restores and repairs replicas for it.
 *
 * <pre>
 *   NodeCatalog ---&gt; CatalogAgent ---&gt; LocalReplicas ---&gt; ReplicaManager
 *           \---&gt; NamedMachines              \---&gt; ReplicaImports ---&gt; UploadChannel
 * </pre>
 *
 * May import: logs and everything below it, catalog, client.logs, diagnosis.
 */
@Internal
package io.synod.logs.agent;

import io.synod.annotation.Internal;
