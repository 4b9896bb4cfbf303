// SPDX-License-Identifier: Apache-2.0
/**
 * Decides for each class whether and how Synod keeps its instances, in the state and in calls.
 *
 * <pre>
 *   Shapes --&gt; Shape                  one class: known, transparent or refused
 *          --&gt; Conventions --&gt; Rule   what the public methods of a library's class say about its contents
 *          --&gt; Origin                 whether a transient field is the application's or a library's
 *   Instances, IterationOrder         new objects, and whether members agree on a collection's order
 *   ClassCache                        what is known about each class
 * </pre>
 *
 * May import: Jackson's descriptions of types, and Agrona.
 */
@Internal
package io.synod.services.types;

import io.synod.annotation.Internal;
