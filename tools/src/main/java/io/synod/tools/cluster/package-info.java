// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the processes of a cluster: {@code synod node} and the gateways. {@code synod keys} creates their key files.
 *
 * <pre>
 *   NodeCommand, GatewayCommand --&gt; Server --&gt; SynodNode, MemberGateway (provided by the gateways' jars)
 * </pre>
 *
 * May import: tools.cli, and the modules that tools depends on.
 */
@Internal
package io.synod.tools.cluster;

import io.synod.annotation.Internal;
