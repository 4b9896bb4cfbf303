// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.Optional;

import io.synod.recipes.LiveKeysUser;
import io.synod.recipes.LockUser;
import io.synod.simulation.Simulation;
import io.synod.store.KeyWatchUser;
import io.synod.store.RoomUser;
import io.synod.store.StoreMachine;
import io.synod.store.TenantCommands;
import io.synod.store.WatchUser;
import io.synod.store.WriteUser;

/** Runs of programs with a store, for {@link MutantRunner}. */
public final class StoreSeeds
{
    /** What a run found, and a word for the broken invariant; both null if it found nothing. */
    public record Result(String failure, String invariant)
    {
        static Result of(final Optional<String> failure)
        {
            return new Result(failure.orElse(null), failure.isEmpty() ? null : "programs");
        }
    }

    /** Programs that share a lock. */
    public static final class Locks
    {
        private Locks()
        {
        }

        public static Result run(final long seed)
        {
            return Result.of(locks().findFailure(seed));
        }
    }

    /** Programs that write, and others that watch. */
    public static final class Watches
    {
        private Watches()
        {
        }

        public static Result run(final long seed)
        {
            return Result.of(watches().findFailure(seed));
        }
    }

    /** Programs that fill the store, and make room again. */
    public static final class Rooms
    {
        private Rooms()
        {
        }

        public static Result run(final long seed)
        {
            return Result.of(rooms().findFailure(seed));
        }
    }

    /** Clients with prefixes that try to use each other's leases. */
    public static final class Owners
    {
        private Owners()
        {
        }

        public static Result run(final long seed)
        {
            return Result.of(owners().findFailure(seed));
        }
    }

    /** Programs that share a lock while their cluster is restored from backups. */
    public static final class RestoredLocks
    {
        private RestoredLocks()
        {
        }

        public static Result run(final long seed)
        {
            return Result.of(restoredLocks().findFailure(seed));
        }
    }

    /** Programs that write, and others that watch, while their cluster is restored from backups. */
    public static final class RestoredWatches
    {
        private RestoredWatches()
        {
        }

        public static Result run(final long seed)
        {
            return Result.of(restoredWatches().findFailure(seed));
        }
    }

    private StoreSeeds()
    {
    }

    static Simulation<StoreMachine> restoredLocks()
    {
        return locks().restores();
    }

    static Simulation<StoreMachine> restoredWatches()
    {
        return Simulation.of(StoreMachine::new).programs(2, WriteUser::new).programs(2, WatchUser::new)
            .programs(1, LiveKeysUser::new).restores();
    }

    static Simulation<StoreMachine> locks()
    {
        return Simulation.of(StoreMachine::new).programs(4, LockUser::new);
    }

    static Simulation<StoreMachine> owners()
    {
        return Simulation.of(StoreMachine::new).clients(3, TenantCommands::next).commands(200)
            .always("a lease has only keys of its owner", TenantCommands::hasOnlyKeysOfOwners);
    }

    static Simulation<StoreMachine> rooms()
    {
        return Simulation.of(RoomUser::newMachine).programs(3, RoomUser::new)
            .always("the store stays within its limit", RoomUser::isWithinLimit);
    }

    static Simulation<StoreMachine> watches()
    {
        return Simulation.of(StoreMachine::new).programs(2, WriteUser::new).programs(2, WatchUser::new)
            .programs(1, KeyWatchUser::new);
    }
}
