// SPDX-License-Identifier: Apache-2.0
/**
 * What differs between Linux, macOS and Windows. No other package tests the system's name: it asks
 * {@link OperatingSystem} for an ability, or leaves the operation to {@link PortableFiles}.
 * <p>
 * May import: annotation.
 */
@Internal
package io.synod.system;

import io.synod.annotation.Internal;
