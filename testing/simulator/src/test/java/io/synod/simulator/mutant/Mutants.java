// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.Stream;

/**
 * All the mistakes that the simulator must find.
 * <p>
 * Not here, because nothing that it can do tells them from the unchanged core: a recovery end that is not lifted to
 * what the candidate knows decided (the source reaches that far by induction, as long as logs are not cut off); void
 * entries that are kept (no later recovery end covers them at their ballot); the restarted member that vouches for
 * filled slots with a chain that was overtaken (nobody may ask it to); timeouts that only take longer; a damaged slot
 * that is no hole (it is filled in all the same, later). Nor, of clients: a frame that is dropped for want of room
 * instead of being given again, and a leader of an older ballot that is followed (both are made good by what is sent
 * again; {@code ClientCoreTest}).
 * <p>
 * Not here, because chance needs more than 2,000 seeds: a late promise of another ballot that is just the one missing
 * (about 3,000), values of half a promise ({@code PartialPromiseTest}), a filled entry that keeps its lower ballot
 * ({@code DecidedEntryTest}), a damaged entry of which a promise does not say at which ballot it was accepted, or says
 * that it could be given ({@code CampaignTest}), a filled slot that is vouched for with a chain that was overtaken
 * ({@code ReplicaFollowerTest}), acknowledgements of an earlier session that are taken and a part behind a lost one
 * ({@code ClientCoreTest}, {@code SubscriberCoreTest}), damaged staged slots that are adopted
 * ({@code SimulatorTest}'s seeds that once failed).
 * <p>
 * {@link RetentionMutants} need other seeds.
 */
final class Mutants
{
    static final List<Mutant> ALL = Stream
        .of(AcceptorMutants.ALL, CampaignMutants.ALL, ReplicationMutants.ALL, OrderMutants.ALL,
            ClientMutants.ALL, SubscriptionMutants.ALL, ReleaseMutants.ALL)
        .flatMap(List::stream)
        .toList();

    private Mutants()
    {
    }
}
