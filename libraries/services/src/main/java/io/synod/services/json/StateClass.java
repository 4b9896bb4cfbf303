// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.lang.reflect.Member;
import java.util.Map;

/**
 * The class that implements a service.
 *
 * @param contextType   its fields of this type are not part of the state.
 * @param initialValues the collections and maps that constructors put into the fields of the state.
 */
public record StateClass(Class<?> type, Class<?> contextType, Map<Member, Object> initialValues)
{
}
