// SPDX-License-Identifier: Apache-2.0
/**
 * Events for JDK Flight Recorder.
 *
 * May import: nothing of Synod.
 */
@Internal
package io.synod.flight;

import io.synod.annotation.Internal;
