// SPDX-License-Identifier: Apache-2.0
/**
 * Internal. Declarations of options, from which parsing, reloading and the manual's tables are derived.
 *
 * <pre>
 *   OptionValues --&gt; Option --&gt; OptionType --&gt; OptionText
 * </pre>
 *
 * May import: protocol.
 */
@Internal
package io.synod.options;

import io.synod.annotation.Internal;
