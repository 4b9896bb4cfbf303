// SPDX-License-Identifier: Apache-2.0
package io.synod;

/** Finds out, once for each class of state machine, whether it lacks {@link ReplicatedStateMachine#digest}. */
final class MissingDigests extends ClassValue<Boolean>
{
    static final MissingDigests BY_CLASS = new MissingDigests();

    @Override
    protected Boolean computeValue(final Class<?> type)
    {
        try
        {
            return type.getMethod("digest").getDeclaringClass() == ReplicatedStateMachine.class;
        }
        catch (final NoSuchMethodException | LinkageError ex)
        {
            // Another method of the class names a missing class, which must not stop a command.
            return false;
        }
    }
}
