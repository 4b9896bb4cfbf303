// SPDX-License-Identifier: Apache-2.0
/**
 * Downloads backups for the tools. It is not in the module {@code client}, because it writes the files of log-store.
 * <p>
 * May import: the modules below this one.
 */
@Internal
package io.synod.download;

import io.synod.annotation.Internal;
