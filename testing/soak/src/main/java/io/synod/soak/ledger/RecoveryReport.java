// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The output of {@code synod recover}; see "The report" in docs/operating/recovery.md. */
public record RecoveryReport(String text)
{
    private static final Pattern KAFKA = Pattern.compile("(?m)^partial: Kafka transaction (\\d+) of .*");
    private static final Pattern ORPHANS = Pattern.compile(
        "(?m)^gap: \\d+ messages? from log \\S+ to log (\\S+) \\w+ applied from the target's sequence (\\d+) on, .*");

    /** A Kafka transaction that is committed, but may lack records. */
    public record Partial(long beganMs, String line)
    {
        /** The report cannot name a partition that has nothing left of the transaction's producer. */
        public boolean mayLack(final String log)
        {
            return line.contains("Nothing of it is left in") ||
                Pattern.compile("[\\[ ]" + Pattern.quote(log) + "[,\\]]").matcher(line).find();
        }
    }

    /** The lines of one kind, such as {@code gap}. */
    public List<String> findings(final String kind)
    {
        return text.lines().filter(line -> line.startsWith(kind + ": ")).toList();
    }

    public List<Partial> partialKafkaTransactions()
    {
        return KAFKA.matcher(text).results().map(line -> new Partial(Long.parseLong(line.group(1)), line.group()))
            .toList();
    }

    /** How many transactions of a partitioned store are applied only in part. */
    public long partialTransactionsOf(final String store)
    {
        return findings("partial").stream().filter(line -> line.contains(" of store " + store + " ")).count();
    }

    /** The targets of atomic appenders that have lost batches, each with the sequence at which these batches begin. */
    public Map<String, Long> repeatableFrom()
    {
        return ORPHANS.matcher(text).results()
            .collect(Collectors.toMap(line -> line.group(1), line -> Long.valueOf(line.group(2)), Math::min));
    }
}
