// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

import io.synod.ReplicatedStateMachine;
import io.synod.services.contract.Annotations;
import io.synod.services.state.StateTypes;

/**
 * Calls an application through the interfaces of the API package, which this package must not import. An {@code
 * instance} is one of the class that implements a service.
 */
public interface Binding extends Annotations
{
    /** {@code ServiceContext}, which {@link #newContext} implements. */
    Class<?> contextType();

    /** {@code ServiceCallbacks}. */
    Class<?> callbacksType();

    /** {@code ManualState}. */
    Class<?> manualType();

    ReplicatedContext newContext(Consumer<String> onPresenceEnded);

    /** This and the following callbacks take any instance. One that has no callbacks gets their defaults. */
    void onTimer(Object instance, Object payload);

    void onPresenceEnded(Object instance, String name);

    void onUpgrade(Object instance, int version);

    void onRestored(Object instance);

    /** Returns the instance. */
    Object onLoaded(Object instance);

    /** This and the following methods take only an instance of {@link #manualType}. */
    ReplicatedStateMachine.Snapshot snapshot(Object instance);

    void restore(Object instance, InputStream in) throws IOException;

    void adopt(Object instance, Object previous, StateTypes previousTypes) throws IOException;

    boolean needsTrialRestore(Object instance);

    long digest(Object instance);
}
