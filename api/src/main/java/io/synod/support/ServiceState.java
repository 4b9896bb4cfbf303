// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

/** The state of a service, which consists of plain objects. Commands must wait while a member reads all of it. */
public interface ServiceState
{
    /** Whether reading the whole state may take long enough for clients to notice. Any thread may call this. */
    boolean isLarge();
}
