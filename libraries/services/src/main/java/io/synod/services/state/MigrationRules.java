// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * What an application has said about a migration. A name is that of a type, of a part such as {@code Order.price}, or
 * of a field of the service's class.
 *
 * @param renamed  the new simple names, by old name.
 * @param removed  old names.
 * @param computed by new name, functions from the old owner to the field's value.
 * @param timers   converts a timer's payload; null if the other rules do that.
 */
public record MigrationRules(
    Map<String, String> renamed,
    Set<String> removed,
    Map<String, UnaryOperator<Object>> computed,
    UnaryOperator<Object> timers)
{
}
