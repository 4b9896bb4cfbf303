// SPDX-License-Identifier: Apache-2.0
/**
 * The encodings of the versions that releases before 1.1.0 have activated. A log keeps such a version until its next
 * activation, and a replay must give the same bytes, so these classes also write.
 *
 * <pre>
 *   format 1 (0.3.0)                  Format1State, Format1Collections, CollectionKind    the state as JSON
 *   formats 1 and 2, without shapes   UnshapedSchema, UnshapedClasses                     what such a version can have
 *   (0.3.0 and 1.0.0)                 JacksonMapping, UnknownParts, JsonTimers            calls and timers on a member
 *                                     JacksonCalls, JacksonForms                          calls in a client
 *   FormatMarks                       requests that the activation of a newer format overtakes
 * </pre>
 *
 * May import: any package of services except the API, {@code client} and {@code runtime}, Jackson, and
 * {@code io.synod}.
 */
@Internal
package io.synod.services.oldformats;

import io.synod.annotation.Internal;
