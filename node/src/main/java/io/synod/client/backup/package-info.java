// SPDX-License-Identifier: Apache-2.0
/**
 * Downloads backups for the tools. No other client package may import this one, because it depends on the log-store
 * module.
 * <p>
 * May import: client, client.aeron, and the modules below this one.
 */
@Internal
package io.synod.client.backup;

import io.synod.annotation.Internal;
