// SPDX-License-Identifier: Apache-2.0
/**
 * The commands that run a member, use a cluster, or show its state.
 *
 * <pre>
 *   NodeCommand, GatewayCommand --&gt; Server --&gt; SynodNode, MemberGateway (provided by the gateways' jars)
 *   AppendCommand, TailCommand --&gt; SynodClient
 *   StatusCommand, DoctorCommand --&gt; ClusterAdmin, NodeReport
 *   BackupCommand --&gt; ClusterBackup --&gt; SourceCatalog, SourceSurvey, BackupCut, LogCopier --&gt; BackupClient
 *   RestoreCommand --&gt; StoredBackup, RestorePoints, SetRestore --&gt; io.synod.backup
 *   RecoverCommand --&gt; SurvivingLogs, Survivor, Resolution
 *   SnapshotCommand --&gt; ClusterAdmin, SnapshotStore
 * </pre>
 *
 * May import: everything below tools.
 */
@Internal
package io.synod.tools.cluster;

import io.synod.annotation.Internal;
