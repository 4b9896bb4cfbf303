// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.services.LossyEncoderScripts;
import io.synod.services.ReplayScripts;
import io.synod.services.ServiceScripts;
import io.synod.services.StateScripts;

/** Breaks the rules of callers, idempotency keys, bursts of events, verification, replays and large states. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
final class ServiceMutantTest
{
    private static final String RULE = "services.md";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A client may name its caller", RULE, "services/runtime/ServiceRights.java",
            "CallerStamps.isStamped(request, offset, length) || ", ""),
        Mutant.of("Whitespace hides the caller", RULE, "services/runtime/CallerStamps.java",
            "return !hasPlainName(", "return false && !hasPlainName("),
        Mutant.of("Format 1 gets callers", RULE, "services/runtime/CallerStamps.java",
            "!hasKey && isFormat1.getAsBoolean()", "false"),
        Mutant.of("Format 1 opens envelopes", RULE, "services/runtime/RequestRunner.java",
            " || !context.isFormat2())", ")"),
        Mutant.of("A withheld caller passes for none", RULE, "services/runtime/RequestRunner.java",
            "FormatMarks.isCallerWithheld(bytes, length)", "false"),
        Mutant.of("An envelope opens every method to a prefix", RULE, "services/runtime/RequestRunner.java",
            "caller != null && !caller.prefix().isEmpty()", "false"),
        Mutant.of("Callers share their keys", RULE, "services/runtime/KeyedOutcomes.java",
            "envelope.caller().name().intern()", "\"\""),
        Mutant.of("A key serves other arguments", RULE, "services/runtime/KeyedOutcomes.java",
            "earlier.fingerprint != attempt.fingerprint", "false"),
        Mutant.of("A snapshot forgets the keys", RULE, "services/runtime/ReplicatedContext.java",
            "outcomes.writeTo(out);", "out.writeInt(0);"),
        Mutant.of("Deleted events are skipped silently", RULE, "services/events/EventOverflow.java",
            "lost.addAll(oldest.keys);", ""),
        Mutant.of("Events expire while they are read", RULE, "services/events/EventBuffer.java",
            "overflow.onListenerBehind();", ""),
        Mutant.of("A key's loss counts for its whole bucket", RULE, "services/events/KeyPositions.java",
            "hashes[bucket] == hash ? newest[bucket] : others[bucket]", "newest[bucket]"));

    private static final String STATE = "service-state.md";
    private static final String COMPARISON = "services/state/Comparison.java";
    private static final String MANUAL = "services/runtime/ManualVerifier.java";
    private static final String WHOLE = "services/runtime/WholeState.java";
    private static final List<Mutant> OF_STATES = List.of(
        Mutant.of("A snapshot is not compared", STATE, "services/state/GraphCodec.java",
            "reserve.onProgress(out)).check(state, copy);", "reserve.onProgress(out));"),
        Mutant.of("A snapshot of format 1 is not compared", STATE, "services/oldformats/Format1State.java",
            "reserve::check).check(state, copy);", "reserve::check);"),
        Mutant.of("Verification ignores values", STATE, COMPARISON,
            "require(Objects.equals(live, restored),", "require(true,"),
        Mutant.of("Verification ignores what is shared", STATE, COMPARISON,
            "number == restoredNumbers.meet(restored)", "true"),
        Mutant.of("Verification ignores changed keys", STATE, COMPARISON, "if (isHashed && ", "if (false && "),
        Mutant.of("A snapshot copies a shared custom object", STATE, "services/state/GraphCodec.java",
            "GraphWriter.forSnapshot(", "GraphWriter.forHash("),
        Mutant.of("A migration copies a shared custom object", STATE, "services/state/GraphWriter.java",
            " || purpose == Purpose.MIGRATION ? new", " ? new"),
        Mutant.of("An immutable custom object has an identity", STATE, "services/state/GraphWriter.java",
            " && CustomObjects.mayChange(value)", ""),
        Mutant.of("A custom encoding may share its contents", STATE, COMPARISON, "checkNotPartlyEncoded(live);", ""),
        Mutant.of("A static field may change", STATE, "services/runtime/LiveState.java",
            "running.checkConstants();", ""),
        Mutant.of("Constants of other classes may be shared", STATE, "services/state/Constants.java",
            "field : foreign)", "field : List.<Field>of())").and("statics.checkUnshared(isInState);", ""),
        Mutant.of("A value class has an identity in a payload", STATE, "services/state/PayloadCodec.java",
            " && !search.isValueObject(value)", ""),
        Mutant.of("A manual snapshot may change the digest", STATE, MANUAL, "restoredDigest != digest", "false"),
        Mutant.of("A manual snapshot may be left unread", STATE, MANUAL, "in.isLeftUnread()", "false"),
        Mutant.of("A class with files gets a second instance", STATE, "services/state/Isolation.java",
            "!isOwn.test(each) || ", ""),
        Mutant.of("Every payload without annotations is JSON", STATE, "services/oldformats/JsonTimers.java",
            "? writeUnlessJson(payload)", "? null"),
        Mutant.of("All members hash a large state", STATE, WHOLE,
            "isFormat2 ? MAX_SMALL_LENGTH : Long.MAX_VALUE", "Long.MAX_VALUE"),
        Mutant.of("Format 1 omits a large state from its digest", STATE, WHOLE,
            "isFormat2 ? MAX_SMALL_LENGTH : Long.MAX_VALUE", "MAX_SMALL_LENGTH"),
        Mutant.of("Few commands cannot make a state large", STATE, WHOLE,
            "!encode(probe) && probe.isTooLong()", "false"),
        Mutant.of("An outdated measurement sets the limit", STATE, "services/runtime/StateQuota.java",
            "> measuredSequence", "> 0"),
        Mutant.of("A snapshot forgets the limit", STATE, "services/runtime/StateQuota.java",
            "Blocks.write(out, order);", "Blocks.write(out, new byte[0]);"));

    private static final String SHAPES = "services/types/Shapes.java";
    private static final String KEPT_FIELDS = "fields.stream().filter(field -> !isTransient(field))";
    private static final List<Mutant> OF_ENCODERS = List.of(
        Mutant.of("A synthetic field is not stored", STATE, SHAPES,
            KEPT_FIELDS, KEPT_FIELDS + ".filter(field -> !field.isSynthetic())"),
        Mutant.of("A field of the type long is not stored", STATE, SHAPES,
            KEPT_FIELDS, KEPT_FIELDS + ".filter(field -> field.getType() != long.class)"),
        Mutant.of("A library's transient field is the application's mark", STATE, SHAPES,
            "final boolean serializesItself = serializesItself(type);", "final boolean serializesItself = false;")
            .and("isTransient(field) && serializesItself(type)", "false")
            .and("isMarked && origin.isOfLibrary(", "false && origin.isOfLibrary("),
        Mutant.of("The scan overlooks a field", STATE, "services/state/StateScan.java",
            "Stream.concat(shape.fields().stream(), annotated)", "shape.fields().stream().skip(isRoot ? 1 : 0)"),
        Mutant.of("A layout lacks a field", STATE, "services/state/Layout.java",
            "!field.isOpaque() && hasPart.test(field.name())", "!field.name().equals(\"sum\")"),
        Mutant.of("A multimap loses its entries", STATE, "services/types/Multimaps.java",
            "List.of(new ArrayList<>(map.keySet()), keys, values)", "List.of(List.of(), List.of(), List.of())"),
        Mutant.of("A multimap loses the order of its keys", STATE, "services/types/Multimaps.java",
            "if (!order.equals(new ArrayList<>(mapOf(target).keySet())))", "if (false)"),
        Mutant.of("A table loses its cells", STATE, "services/types/Tables.java",
            "List.of(rows, columns, values)", "List.of(List.of(), columns, values)"),
        Mutant.of("A read-only collection loses an item", STATE, "services/types/ReadOnly.java",
            "new ArrayList<>((Collection<?>)value)", "((Collection<?>)value).stream().skip(1).toList()"),
        Mutant.of("A message loses its fields", STATE, "services/types/Conventions.java",
            "call(read, target, parts.get(0))", "call(read, target, refills() ? parts.get(0) : new byte[0])"),
        Mutant.of("A map loses its access order", STATE, "services/state/Container.java",
            "? ACCESS_ORDER_MAP : kind", "? kind : kind")
            .and("services/state/GraphReader.java", "fits && claim(place) ?",
                "kind != Container.LINKED_HASH_MAP && fits && claim(place) ?"));

    private static final String VERSIONS = "machine-versions.md";
    private static final String REPLAY = "machine/ReplayVerifier.java";
    private static final List<Mutant> OF_REPLAYS = List.of(
        Mutant.of("A replay may give another state", VERSIONS, REPLAY, " || now.state() != noted.state()", ""),
        Mutant.of("Changed code replays what was not noted", VERSIONS, REPLAY,
            "part.history.steps() != part.verifiedSteps", "false"),
        Mutant.of("A member with peers runs changed code", VERSIONS, REPLAY, "isSilent && members > 1", "false"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(ServiceScripts.class, MUTANTS, 2),
            MutantGroup.of(StateScripts.class, OF_STATES, 7),
            MutantGroup.of(ReplayScripts.class, OF_REPLAYS, 1),
            // A class loader scans each service's class only once.
            MutantGroup.of(LossyEncoderScripts.class, OF_ENCODERS, 4).isolated());
    }
}
