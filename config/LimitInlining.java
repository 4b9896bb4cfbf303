// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A build step that keeps HotSpot's C2 from inlining all but the small methods in a directory of classes. It appends
 * unreachable instructions to a method until that is too long to be inlined. So these classes compile as they would
 * with {@code -XX:FreqInlineSize=120}, in any JVM, and no other class is affected. The classes also work without this
 * step. The reasons are in {@code docs/internals/design-decisions.md}.
 */
public final class LimitInlining extends ClassVisitor
{
    /** Methods up to this length in bytes stay as they are. */
    private static final int SMALL_LENGTH = 120;
    /** The default of {@code FreqInlineSize}: C2 inlines no longer method. */
    private static final int INLINED_LENGTH = 325;

    private String className;
    private boolean isChanged;

    private LimitInlining(final ClassWriter writer)
    {
        super(Opcodes.ASM9, writer);
    }

    public static void main(final String[] args) throws IOException
    {
        final List<Path> classes;
        try (Stream<Path> files = Files.walk(Path.of(args[0])))
        {
            classes = files.filter(file -> file.toString().endsWith(".class")).toList();
        }
        for (final Path file : classes)
        {
            final ClassWriter writer = new ClassWriter(0);
            final LimitInlining visitor = new LimitInlining(writer);
            new ClassReader(Files.readAllBytes(file)).accept(visitor, 0);
            if (visitor.isChanged)
            {
                Files.write(file, writer.toByteArray());
            }
        }
    }

    @Override
    public void visit(
        final int version,
        final int access,
        final String name,
        final String signature,
        final String superName,
        final String[] interfaces)
    {
        className = name;
        super.visit(version, access, name, signature, superName, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(
        final int access, final String name, final String descriptor, final String signature, final String[] thrown)
    {
        final MethodVisitor method = super.visitMethod(access, name, descriptor, signature, thrown);
        // An allocation can be eliminated only if its constructor is inlined.
        return name.startsWith("<") ? method : new Padding(method, argumentsOf(access, descriptor));
    }

    /** The local variables at the start of a method, as a frame lists them. */
    private Object[] argumentsOf(final int access, final String descriptor)
    {
        final Stream<Object> receiver = (access & Opcodes.ACC_STATIC) == 0 ? Stream.of(className) : Stream.empty();
        return Stream.concat(receiver, Stream.of(Type.getArgumentTypes(descriptor)).map(LimitInlining::frameTypeOf))
            .toArray();
    }

    private static Object frameTypeOf(final Type type)
    {
        return switch (type.getSort())
        {
            case Type.OBJECT, Type.ARRAY -> type.getInternalName();
            case Type.LONG -> Opcodes.LONG;
            case Type.FLOAT -> Opcodes.FLOAT;
            case Type.DOUBLE -> Opcodes.DOUBLE;
            default -> Opcodes.INTEGER;
        };
    }

    private final class Padding extends MethodVisitor
    {
        private final Object[] arguments;

        private Padding(final MethodVisitor next, final Object[] arguments)
        {
            super(Opcodes.ASM9, next);
            this.arguments = arguments;
        }

        @Override
        public void visitMaxs(final int maxStack, final int maxLocals)
        {
            final Label end = new Label();
            visitLabel(end);
            if (end.getOffset() <= SMALL_LENGTH || end.getOffset() > INLINED_LENGTH)
            {
                super.visitMaxs(maxStack, maxLocals);
                return;
            }
            // The verifier checks unreachable code too. It needs a frame, and an instruction that leaves the method.
            // Agents that use Byte Buddy's Advice may reject a frame that lacks the arguments.
            visitFrame(Opcodes.F_FULL, arguments.length, arguments, 1, new Object[]{"java/lang/Throwable"});
            for (int length = end.getOffset(); length < INLINED_LENGTH; length++)
            {
                visitInsn(Opcodes.NOP);
            }
            visitInsn(Opcodes.ATHROW);
            super.visitMaxs(Math.max(1, maxStack), maxLocals);
            isChanged = true;
        }
    }
}
