// SPDX-License-Identifier: Apache-2.0
/**
 * Rebuilds a cluster, a log or a topic from a backup or from surviving data directories.
 *
 * <pre>
 *   RestoreCommand --&gt; SetRestore                               into a new data directory
 *   LogRestoreCommand, TopicRestoreCommand --&gt; LogImport        into a running cluster
 *   TopicCompactCommand --&gt; ConversionFiles, OriginalTopic      in place of a topic, with other options
 *   RecoverCommand --&gt; SurvivingLogs                            after the loss of a majority
 * </pre>
 *
 * May import: tools.backup, tools.cluster, tools.cli, tools.oldformats, and the modules that tools depends on.
 */
@Internal
package io.synod.tools.restore;

import io.synod.annotation.Internal;
