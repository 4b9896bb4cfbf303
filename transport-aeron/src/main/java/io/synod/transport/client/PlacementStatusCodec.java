// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.codecs.client.PlacementStatusDecoder;
import io.synod.codecs.client.PlacementStatusEncoder;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/** Writes and reads the PlacementStatus message. It allocates, which is acceptable as status requests are rare. */
final class PlacementStatusCodec
{
    private static final Pattern LINE = Pattern.compile("([A-Z_]{1,32}) ([0-9]{1,18}) ([!-~][ -~]*)");
    private static final String ZONE = "ZONE";
    private static final String LOG = "LOG";
    private static final String TOPIC = "TOPIC";

    private final Map<Integer, String> zones = new HashMap<>();
    private final List<ZoneRisk> risks = new ArrayList<>();
    private final List<LogSize> largest = new ArrayList<>();

    private PlacementStatusCodec()
    {
    }

    static boolean send(final ClientHead head, final long nonce, final PlacementStatus status)
    {
        new PlacementStatusEncoder().wrap(head.buffer, ClientHead.BLOCK).nonce(nonce).growth(status.growth());
        final StringBuilder text = new StringBuilder();
        new TreeMap<>(status.zones()).forEach((member, zone) -> text.append(line(ZONE, member, zone)));
        status.risks().forEach(risk -> text.append(
            line(risk.cause().name(), risk.logs(), (risk.zone() + " " + String.join(" ", risk.examples())).strip())));
        status.largest().forEach(size -> text.append(line(size.isTopic() ? TOPIC : LOG, size.bytes(), size.name())));
        return head.sendWithText(
            PlacementStatusEncoder.TEMPLATE_ID, PlacementStatusEncoder.BLOCK_LENGTH, text.toString());
    }

    private static String line(final String kind, final long number, final String text)
    {
        return kind + " " + number + " " + text + "\n";
    }

    static FrameError read(final FrameLayout frame, final int memberId, final AdminReplyInbox inbox)
    {
        final PlacementStatusDecoder decoder = new PlacementStatusDecoder()
            .wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (decoder.growth() < 0)
        {
            return FrameError.RANGE;
        }
        final PlacementStatusCodec parsed = new PlacementStatusCodec();
        final String text = frame.bodyText();
        for (final String line : text.lines().toList())
        {
            final Matcher parts = LINE.matcher(line);
            if (!parts.matches())
            {
                return FrameError.CODE;
            }
            parsed.add(parts.group(1), Long.parseLong(parts.group(2)), parts.group(3));
        }
        inbox.onPlacementStatus(
            memberId, decoder.nonce(), new PlacementStatus(parsed.zones, parsed.risks, parsed.largest,
            decoder.growth()));
        return FrameError.NONE;
    }

    /** Adds one parsed line. Ignores a kind of line that only a later release knows. */
    private void add(final String kind, final long number, final String text)
    {
        if (ZONE.equals(kind) && number < MemberStatus.MAX_PEERS)
        {
            zones.put((int)number, text);
        }
        else if (LOG.equals(kind) || TOPIC.equals(kind))
        {
            largest.add(new LogSize(text, TOPIC.equals(kind), number));
        }
        final List<String> words = List.of(text.split(" ", -1));
        Arrays.stream(ZoneRisk.Cause.values()).filter(cause -> cause.name().equals(kind)).forEach(cause -> risks.add(
            new ZoneRisk(cause, (int)Math.min(number, Integer.MAX_VALUE), words.get(0),
            words.subList(1, words.size()))));
    }
}
