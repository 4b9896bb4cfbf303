// SPDX-License-Identifier: Apache-2.0
/**
 * What clients and members both need from the JVM: checks of its flags and libraries, and events for JDK Flight
 * Recorder.
 * <p>
 * May import: the modules that this module depends on.
 */
@Internal
package io.synod.runtime;

import io.synod.annotation.Internal;
