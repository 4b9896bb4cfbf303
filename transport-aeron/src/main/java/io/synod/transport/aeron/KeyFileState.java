// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.synod.annotation.Internal;
import io.synod.transport.keys.Keys;

/**
 * The result of the last attempt to load a key file.
 *
 * @param keys    the contents in use; a new object after each reload.
 * @param problem why the file was rejected; null if it was loaded.
 */
@Internal
public record KeyFileState(Keys keys, String problem)
{
}
