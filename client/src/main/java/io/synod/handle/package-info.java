// SPDX-License-Identifier: Apache-2.0
/**
 * Thread handling for appenders and subscriptions. One thread polls them, and any thread may close them, even from
 * within a handler.
 *
 * <pre>
 *   OpenHandles ---&gt; Handle ---&gt; UseLock, CloseWait
 * </pre>
 *
 * May import: io.synod, failure, support.
 */
@Internal
package io.synod.handle;

import io.synod.annotation.Internal;
