// SPDX-License-Identifier: Apache-2.0
/**
 * {@code synod member}: lists and changes the members, and transfers leadership.
 * <p>
 * May import: tools.topics, tools.logs, tools.cli, and the modules that tools depends on.
 */
@Internal
package io.synod.tools.members;

import io.synod.annotation.Internal;
