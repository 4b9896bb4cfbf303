// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.json.CustomJson;

/**
 * Where a restored value goes. A restore fills what a constructor has put there, if it can. That keeps comparators, and
 * leaves final fields alone.
 *
 * @param type    the declared type.
 * @param initial what the constructor has put there; may be null.
 * @param twin    the same in another instance. An object that both have is shared, and must not be filled.
 * @param json    the custom encoding of the field; usually null.
 */
record Place(JavaType type, Object initial, Object twin, CustomJson json)
{
    Place(final JavaType type)
    {
        this(type, null, null, null);
    }
}
