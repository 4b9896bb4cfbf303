// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.node.SynodClient;
import io.synod.services.ChecksCaller;
import io.synod.services.Command;
import io.synod.services.Query;
import io.synod.services.Service;
import io.synod.services.ServiceCallbacks;
import io.synod.services.ServiceClient;
import io.synod.services.ServiceContext;

/**
 * Wrote what is new in logs-1.0.0.zip, with release 1.0.0, after the other writers: a service whose state is a graph,
 * and a log with a skipped command, whose backup has format 3. The member also had the machine kinds that
 * {@link #apply} returns. The orders 1 to 10 are in a snapshot, and 11 to 20 only in the journal.
 */
public final class GraphsWriter implements Function<Path, List<MachineKind>>
{
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    public interface Shop
    {
        /** Returns the order's id. */
        @Command @ChecksCaller long order(int number);
        @Command void confirm(long id);
        @Command void rename(String customer, String name);
        @Query List<String> orders();
    }

    static final class Customer
    {
        String name;
        final List<Order> orders = new ArrayList<>();
    }

    static final class Order
    {
        long id;
        boolean isConfirmed;
        Customer customer;
        Optional<LocalDate> due;
    }

    /** Orders share their customers, which refer back to them. */
    public static final class ShopState implements Shop, ServiceCallbacks<Integer>
    {
        private final ServiceContext context;
        private final Map<String, Customer> customers = new TreeMap<>();
        private final Map<Integer, Order> orders = new TreeMap<>(Comparator.reverseOrder());

        public ShopState(final ServiceContext context)
        {
            this.context = context;
        }

        public long order(final int number)
        {
            final Order order = new Order();
            order.id = context.newId();
            order.customer = customers.computeIfAbsent(number % 2 == 0 ? "even" : "odd", name -> new Customer());
            order.customer.orders.add(order);
            order.due = number % 5 == 0 ? Optional.empty() : Optional.of(LocalDate.ofEpochDay(number));
            orders.put(number, order);
            context.schedule("order " + number, context.now().plus(Duration.ofDays(36_500)), number);
            return order.id;
        }

        public void confirm(final long id)
        {
            customers.values().forEach(each -> each.orders.forEach(order -> order.isConfirmed |= order.id == id));
        }

        public void rename(final String customer, final String name)
        {
            customers.get(customer).name = name;
        }

        public List<String> orders()
        {
            final List<String> lines = new ArrayList<>();
            orders.forEach((number, order) -> lines.add(number + " " + order.isConfirmed + " " + order.due + " " +
                order.customer.name + " " + order.customer.orders.indexOf(order)));
            return lines;
        }

        public void onTimer(final Integer number)
        {
            orders.remove(number);
        }
    }

    /** Adds numbers, and throws at any other command. It has no snapshots, so each startup replays all commands. */
    static final class Adder implements ReplicatedStateMachine
    {
        private int sum;

        public void onCommand(final Command command, final Reply reply)
        {
            sum += Integer.parseInt(command.buffer().getStringWithoutLengthUtf8(command.offset(), command.length()));
            final byte[] answer = bytes(Integer.toString(sum));
            reply.reply(new UnsafeBuffer(answer), 0, answer.length);
        }
    }

    record Kind(String name, Function<MachineContext, ReplicatedStateMachine> factory) implements MachineKind
    {
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return factory.apply(context);
        }
    }

    public List<MachineKind> apply(final Path directory)
    {
        return List.of(new Kind("shop", context -> Service.of(Shop.class, ShopState::new)),
            new Kind("adder", context -> new Adder()));
    }

    public static void main(final String[] args) throws Exception
    {
        try (SynodClient client = SynodClient.builder(args[0]).connect())
        {
            client.logs().create("shop", LogOptions.defaults().withMachine("shop")).get();
            final ServiceClient<Shop> shop = ServiceClient.of(Shop.class, client.log("shop")).withTimeout(TIMEOUT);
            for (int i = 1; i <= 20; i++)
            {
                shop.blocking().confirm(shop.withIdempotencyKey("order-" + i, Duration.ofDays(7)).blocking().order(i));
                if (i == 10)
                {
                    System.out.println("shop: " + client.admin("shop").takeSnapshot(0, TIMEOUT));
                }
            }

            client.logs().create("sum", LogOptions.defaults().withMachine("adder")).get();
            final OrderedLog sum = client.log("sum");
            sum.submit(bytes("1")).get();
            skip(args[0], sum.append(bytes("no number")).get());
            sum.submit(bytes("2")).get();
        }
    }

    private static void skip(final String members, final long sequence) throws IOException, InterruptedException
    {
        final Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
            "io.synod.tools.SynodCommand", "skip", Long.toString(sequence), "--log", "sum", "--timeout", "2m",
            "--members", members).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0)
        {
            throw new IllegalStateException(output);
        }
    }

    private static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
