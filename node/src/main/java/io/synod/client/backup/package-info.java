// SPDX-License-Identifier: Apache-2.0
/**
 * Downloads backups for the tools. It writes the files of log-store, so no other client package may import it.
 * <p>
 * May import: client, client.aeron, and the modules below this one.
 */
@Internal
package io.synod.client.backup;

import io.synod.annotation.Internal;
