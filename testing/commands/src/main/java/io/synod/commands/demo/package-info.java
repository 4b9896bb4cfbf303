// SPDX-License-Identifier: Apache-2.0
/**
 * The demo: a cluster on one machine whose leader is killed and started again.
 *
 * <pre>
 *   DemoCommand --&gt; Demo --&gt; DemoCluster (processes), Load (commands), FailOver, OrderCheck
 * </pre>
 *
 * May import: tools.cli, tools.data, commands.bank, the simulator, and the modules that tools depends on.
 */
@Internal
package io.synod.commands.demo;

import io.synod.annotation.Internal;
