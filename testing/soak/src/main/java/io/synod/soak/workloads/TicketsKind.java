// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.synod.Caller;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.services.ChecksCaller;
import io.synod.services.Command;
import io.synod.services.Emits;
import io.synod.services.Query;
import io.synod.services.Service;
import io.synod.services.ServiceContext;

/** The service of {@link Tickets}. Members find it on {@code SYNOD_CLASSPATH}. */
public final class TicketsKind implements MachineKind
{
    /** Issues numbered tickets. */
    @Emits(Issued.class)
    interface Office
    {
        @Command
        void issue(String id);

        /** Returns the ids of all tickets, in order. */
        @Query
        List<String> ids();

        @Command
        @ChecksCaller
        Receipt issueChecked(String id);

        @Query
        @ChecksCaller
        String caller();
    }

    /** {@code copies} is the number of tickets with the same id. */
    record Receipt(String caller, int copies)
    {
    }

    record Issued(String id, int number)
    {
    }

    static final class State implements Office
    {
        private final List<String> ids = new ArrayList<>();
        private final ServiceContext context;

        State(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public void issue(final String id)
        {
            ids.add(id);
            context.emit(Tickets.LOG, new Issued(id, ids.size()));
        }

        @Override
        public List<String> ids()
        {
            return ids;
        }

        @Override
        public Receipt issueChecked(final String id)
        {
            issue(id);
            return new Receipt(caller(), Collections.frequency(ids(), id));
        }

        @Override
        public String caller()
        {
            return context.caller().map(Caller::name).orElse("");
        }
    }

    @Override
    public String name()
    {
        return Tickets.LOG;
    }

    @Override
    public ReplicatedStateMachine create(final MachineContext context)
    {
        return Service.of(Office.class, State::new);
    }
}
