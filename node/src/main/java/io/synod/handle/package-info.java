// SPDX-License-Identifier: Apache-2.0
/**
 * Shared by appenders and subscriptions: one thread polls them, and any thread may close them, also in a handler.
 *
 * <pre>
 *   OpenHandles ---&gt; Handle ---&gt; UseLock
 * </pre>
 *
 * May import: io.synod, failure, support.
 */
@Internal
package io.synod.handle;

import io.synod.annotation.Internal;
