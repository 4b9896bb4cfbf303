// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

/** A view of a log whose readers get only the commands that pass a {@link SubjectFilter}. */
public interface FilteredView
{
    /** Returns {@link SubjectFilter#shortId}. */
    int filterId();
}
