// SPDX-License-Identifier: Apache-2.0
/**
 * Writes arguments, results, events and exceptions as JSON, by the same shapes as the state. Jackson only reads and
 * writes tokens, except for custom encodings. Input never selects a class by its name.
 *
 * <pre>
 *   Codecs --&gt; Codec                       one for each declared type, with the parts of one version
 *   ObjectCodec --&gt; Creator, JsonNames     runs constructors, and keeps the names from annotations
 *               --&gt; KotlinClass            nullable types and default values
 *   RuleCodec, CustomCodec --&gt; ValueEquality    checks a value that other code rebuilds, before it is sent
 * </pre>
 *
 * May import: {@code io.synod.services.json}, {@code io.synod.services.state}, {@code io.synod.services.types},
 * Jackson, Agrona, and {@code io.synod}.
 */
@Internal
package io.synod.services.calls;

import io.synod.annotation.Internal;
