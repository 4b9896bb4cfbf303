// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import io.synod.annotation.Internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The layout of a batch: consecutive commands, each aligned to 8 bytes.
 *
 * <pre>
 *    0           8           16       20              21      24
 *   +-----------+-----------+--------+---------------+-------+- - - - - - + - - - - - - + - - - - - - - +
 *   | sessionId | requestId | length | subjectLength | flags | command ... | subject ... | 0 to 7 zeros |
 *   +-----------+-----------+--------+---------------+-------+- - - - - - + - - - - - - + - - - - - - - +
 * </pre>
 * <p>
 * The flags are 0, except that the first command of a batch with subjects has 1. A batch for a filtered subscription
 * also has <i>skips</i>, which are headers with the flags 2. Each stands for {@code requestId} commands. The
 * second byte of the flags is 0, unless the command is the substitute for a refused one: see {@link #substitution}.
 * <p>
 * A <i>packed</i> batch has one atomic append that would otherwise be too long. Its first header has the flags 4. The
 * header of an empty command then also stands for as many further ones, with the next request ids, as the third byte of
 * its flags says.
 * <p>
 * All fields are little-endian. This class also defines the bodies of session entries, shown with their lengths in
 * bytes. A {@link EntryKind#SESSION_CLOSE} body is {@code sessionId(8) reason(4) zero(4)}. A {@link
 * EntryKind#SESSION_OPEN} body is {@code owner(8)}, or empty if the session has no owner. A stored owner may have only
 * its lower 32 bits. In a producer's session, a {@link ProducerDescriptor} follows the owner.
 */
@Internal
public final class BatchDescriptor
{
    public static final int HEADER_LENGTH = 24;

    public static final int CLOSE_LENGTH = 16;

    /** Length of the body of a {@link EntryKind#SESSION_OPEN} entry that has an owner. */
    public static final int OPEN_LENGTH = 8;

    /** A session was closed by its owner. */
    public static final int CLOSED = 1;

    /** A session was closed because its owner was silent for too long. */
    public static final int EXPIRED = 2;

    /** The most empty commands that share a header. */
    static final int MAX_SHARING = 256;

    private static final int REQUEST_ID_OFFSET = 8;
    private static final int LENGTH_OFFSET = 16;
    private static final int SUBJECT_OFFSET = 20;
    private static final int SUBSTITUTION_OFFSET = 22;
    private static final int REPEATS_OFFSET = 23;
    private static final int HAS_SUBJECTS = 1;
    private static final int SKIP = 2;
    private static final int PACKED = 4;

    private BatchDescriptor()
    {
    }

    /** The number of bytes that a command occupies in a batch, including its header and padding. */
    public static int alignedLength(final int length)
    {
        return BitUtil.align(HEADER_LENGTH + length, 8);
    }

    public static long sessionId(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset, LITTLE_ENDIAN);
    }

    public static long requestId(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset + REQUEST_ID_OFFSET, LITTLE_ENDIAN);
    }

    public static int length(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset + LENGTH_OFFSET, LITTLE_ENDIAN);
    }

    /** The length of the subject, which follows the command; 0 if there is none. */
    public static int subjectLength(final DirectBuffer buffer, final int offset)
    {
        return buffer.getByte(offset + SUBJECT_OFFSET) & 0xff;
    }

    /** The distance from a command's header to the next one. */
    public static int storedLength(final DirectBuffer buffer, final int offset)
    {
        return alignedLength(length(buffer, offset) + subjectLength(buffer, offset));
    }

    private static int flags(final DirectBuffer buffer, final int offset)
    {
        return buffer.getByte(offset + SUBJECT_OFFSET + 1);
    }

    /** The number of commands that a header stands for. It is 1, except for empty commands in a packed batch. */
    public static int commandsAt(final DirectBuffer buffer, final int offset)
    {
        return 1 + (buffer.getByte(offset + REPEATS_OFFSET) & 0xff);
    }

    /** Sets {@link #commandsAt}, for a header that was just written. */
    public static void putCommandsAt(final MutableDirectBuffer buffer, final int offset, final int count)
    {
        buffer.putByte(offset + REPEATS_OFFSET, (byte)(count - 1));
    }

    public static boolean isPacked(final Entry entry)
    {
        return entry.kind() == EntryKind.BATCH && entry.length() >= HEADER_LENGTH &&
            flags(entry.buffer(), entry.offset()) == PACKED;
    }

    /** Marks a complete batch as packed. That needs feature level 8. */
    public static void markPacked(final MutableDirectBuffer buffer, final int batchOffset)
    {
        buffer.putByte(batchOffset + SUBJECT_OFFSET + 1, (byte)PACKED);
    }

    /** Why the leader has stored this command in place of the client's: a cause of {@link Rejection}, or 0. */
    public static int substitution(final DirectBuffer buffer, final int offset)
    {
        return buffer.getByte(offset + SUBSTITUTION_OFFSET) & 0xff;
    }

    /** Sets the {@link #substitution} of a command that was just written. Members before 2.0.0 accept only 0. */
    public static void putSubstitution(final MutableDirectBuffer buffer, final int offset, final int cause)
    {
        buffer.putByte(offset + SUBSTITUTION_OFFSET, (byte)cause);
    }

    /** Whether an entry records a refused command, with or without a substitute. This examines a whole batch. */
    public static boolean hasRefusal(final Entry entry)
    {
        final DirectBuffer body = entry.buffer();
        final int limit = entry.offset() + (entry.kind() == EntryKind.BATCH ? entry.length() : 0);
        for (int at = entry.offset(); at < limit; at += storedLength(body, at))
        {
            if (substitution(body, at) != 0)
            {
                return true;
            }
        }
        return entry.kind() == EntryKind.REJECTION &&
            Rejection.kind(Rejection.in(body, entry.offset())) == Rejection.REFUSED;
    }

    /** Whether an entry may have commands with subjects. */
    public static boolean hasSubjects(final Entry entry)
    {
        return entry.kind() == EntryKind.BATCH && entry.length() >= HEADER_LENGTH &&
            flags(entry.buffer(), entry.offset()) == HAS_SUBJECTS;
    }

    /** Declares the last bytes of a command, which was just written, to be its subject. */
    public static void splitSubject(
        final MutableDirectBuffer buffer, final int batchOffset, final int offset, final int subjectLength)
    {
        buffer.putInt(offset + LENGTH_OFFSET, length(buffer, offset) - subjectLength, LITTLE_ENDIAN);
        buffer.putByte(offset + SUBJECT_OFFSET, (byte)subjectLength);
        buffer.putByte(batchOffset + SUBJECT_OFFSET + 1, (byte)HAS_SUBJECTS);
    }

    /** Writes a skip of {@code count} commands, which takes {@link #HEADER_LENGTH} bytes. */
    public static void putSkip(final MutableDirectBuffer buffer, final int offset, final long count)
    {
        putHeader(buffer, offset, 0, count, 0);
        buffer.putByte(offset + SUBJECT_OFFSET + 1, (byte)SKIP);
    }

    public static boolean isSkip(final DirectBuffer buffer, final int offset)
    {
        return flags(buffer, offset) == SKIP;
    }

    /** Writes the header and the trailing padding for a command of {@code length} bytes. Copy the command afterward. */
    public static void putHeader(
        final MutableDirectBuffer buffer,
        final int offset,
        final long sessionId,
        final long requestId,
        final int length)
    {
        // The padding is in the last eight bytes. For an empty command, those are the end of the header.
        buffer.putLong(offset + alignedLength(length) - Long.BYTES, 0);
        buffer.putLong(offset, sessionId, LITTLE_ENDIAN);
        buffer.putLong(offset + REQUEST_ID_OFFSET, requestId, LITTLE_ENDIAN);
        buffer.putInt(offset + LENGTH_OFFSET, length, LITTLE_ENDIAN);
        buffer.putInt(offset + SUBJECT_OFFSET, 0, LITTLE_ENDIAN);
    }

    /** Writes a {@link EntryKind#SESSION_CLOSE} body. The reason is {@link #CLOSED} or {@link #EXPIRED}. */
    public static void putClose(
        final MutableDirectBuffer buffer, final int offset, final long sessionId, final int reason)
    {
        buffer.putLong(offset, sessionId, LITTLE_ENDIAN);
        buffer.putInt(offset + 8, reason, LITTLE_ENDIAN);
        buffer.putInt(offset + 12, 0, LITTLE_ENDIAN);
    }

    /** The reason in a {@link EntryKind#SESSION_CLOSE} entry. */
    public static int closeReason(final Entry entry)
    {
        return entry.buffer().getInt(entry.offset() + 8, LITTLE_ENDIAN);
    }

    /** Returns the owner of the session that an entry opens, or 0 if it has none. */
    public static long owner(final Entry entry)
    {
        return entry.length() == 0 ? 0 : entry.buffer().getLong(entry.offset(), LITTLE_ENDIAN);
    }

    /** Whether an entry opens a producer's session. */
    public static boolean opensProducer(final Entry entry)
    {
        return entry.kind() == EntryKind.SESSION_OPEN && entry.length() > OPEN_LENGTH;
    }

    /**
     * Whether an entry's body matches its kind and command count: the commands must fill the body exactly. This is
     * checked before a received entry is stored, so later readers need no checks.
     */
    public static boolean isWellFormed(final Entry entry)
    {
        return switch (entry.kind())
        {
            case EntryKind.BATCH -> isBatch(entry.buffer(), entry.offset(), entry.length(), entry.commandCount());
            case EntryKind.SESSION_CLOSE -> entry.length() == CLOSE_LENGTH && entry.commandCount() == 0;
            case EntryKind.SUBSCRIPTION -> entry.commandCount() == 0 &&
                SubscriptionDescriptor.isWellFormed(entry.buffer(), entry.offset(), entry.length());
            case EntryKind.MEMBERSHIP -> entry.commandCount() == 0 &&
                MembershipDescriptor.isWellFormed(entry.buffer(), entry.offset(), entry.length());
            case EntryKind.VERSION -> entry.commandCount() == 0 &&
                VersionDescriptor.isWellFormed(entry.buffer(), entry.offset(), entry.length());
            case EntryKind.REJECTION -> entry.commandCount() == 0 &&
                Rejection.isWellFormed(entry.buffer(), entry.offset(), entry.length());
            case EntryKind.SESSION_OPEN -> entry.commandCount() == 0 &&
                (entry.length() == 0 || entry.length() == OPEN_LENGTH ||
                    ProducerDescriptor.isWellFormed(
                        entry.buffer(), entry.offset() + OPEN_LENGTH, entry.length() - OPEN_LENGTH));
            case EntryKind.NO_OP, EntryKind.RESTORED -> entry.length() == 0 && entry.commandCount() == 0;
            default -> EntryKind.isStorable(entry.kind()) && entry.commandCount() == 0;
        };
    }

    private static boolean isBatch(
        final DirectBuffer buffer, final int offset, final int length, final int commandCount)
    {
        int at = 0;
        int commands = 0;
        while (length - at >= HEADER_LENGTH)
        {
            final int commandLength = length(buffer, offset + at);
            if (commandLength < 0 || commandLength > length - at - HEADER_LENGTH)
            {
                return false;
            }
            final int flags = flags(buffer, offset + at);
            final int count = commandsAt(buffer, offset + at);
            if (flags != 0 && (flags != HAS_SUBJECTS && flags != PACKED || at > 0) ||
                count > 1 && (commandLength > 0 || flags(buffer, offset) != PACKED) ||
                substitution(buffer, offset + at) > Rejection.LIMIT_REACHED ||
                subjectLength(buffer, offset + at) > 0 && flags(buffer, offset) != HAS_SUBJECTS)
            {
                return false;
            }
            at += storedLength(buffer, offset + at);
            commands += count;
        }
        return at == length && commands == commandCount && commands > 0;
    }
}
