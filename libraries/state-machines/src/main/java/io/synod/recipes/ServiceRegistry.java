// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.synod.Consistency;
import io.synod.store.Change;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.support.Uncaught;

/**
 * The addresses at which a service can be reached:
 * <pre>{@code
 * ServiceRegistry payments = ServiceRegistry.of(store, "payments");
 * try (Registration here = payments.register("10.0.0.7:8080"))
 * {
 *     serve();
 * }
 * List<String> addresses = payments.list();                        // elsewhere
 * LiveKeys live = payments.listen(balancer::add, balancer::remove);
 * }</pre>
 */
public final class ServiceRegistry extends StoreUser
{

    private ServiceRegistry(final Store store, final String prefix)
    {
        super(store, prefix);
    }

    /**
     * Returns the registry of a service. Any thread may use it.
     *
     * @param store   contains the registry, in the keys {@code services/NAME//...}.
     * @param service name of the service.
     */
    public static ServiceRegistry of(final Store store, final String service)
    {
        return new ServiceRegistry(store, KeyPrefixes.of("services", service));
    }

    /**
     * Publishes an address for as long as this process lives. If the process dies, the address disappears when the
     * process's lease expires ({@link Store#sharedLeaseTtl}).
     *
     * @param address any text. If several processes register the same one, it stays as long as one of them lives. It
     *                may be missing for a moment when one of them leaves.
     * @return the registration; close it to remove the address.
     * @throws InterruptedException if this thread is interrupted while it waits. Nothing is registered then.
     */
    public Registration register(final String address) throws InterruptedException
    {
        return Outcomes.await(registerAsync(address), unwanted -> Outcomes.ignore(unwanted.unregister()));
    }

    /** As {@link #register}, without blocking. Completes when others can see the address. */
    public CompletableFuture<Registration> registerAsync(final String address)
    {
        return new Registration(store, prefix + Objects.requireNonNull(address, "address must not be null")).begin();
    }

    /**
     * Lists the addresses of the service, in byte order.
     *
     * @throws InterruptedException if this thread is interrupted while it waits.
     */
    public List<String> list() throws InterruptedException
    {
        return Outcomes.await(listAsync());
    }

    /** As {@link #list}, without blocking. */
    public CompletableFuture<List<String>> listAsync()
    {
        return store.read(Op.list(KeyRange.prefix(prefix)).withoutValues(), Consistency.LINEARIZABLE)
            .thenApply(found -> found.keys().stream().map(key -> addressIn(key.key())).toList());
    }

    private String addressIn(final String key)
    {
        return key.substring(prefix.length());
    }

    /**
     * Reports the current addresses, and then each one that is added or removed. Calls are made one at a time, and may
     * block. If a listener throws, the exception is printed.
     *
     * @param onCome called with each new address.
     * @param onGo   called with each address that has disappeared.
     * @return a handle; close it to stop listening.
     */
    public LiveKeys listen(final Consumer<String> onCome, final Consumer<String> onGo)
    {
        Objects.requireNonNull(onCome, "onCome must not be null");
        Objects.requireNonNull(onGo, "onGo must not be null");
        return LiveKeys.of(store, KeyRange.prefix(prefix), changes ->
        {
            for (final Change change : changes)
            {
                if (change.isDeleted())
                {
                    Uncaught.runAndReport(() -> onGo.accept(addressIn(change.key())));
                }
                else if (change.before().isEmpty())
                {
                    Uncaught.runAndReport(() -> onCome.accept(addressIn(change.key())));
                }
            }
        });
    }
}
