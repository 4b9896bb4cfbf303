// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.ArrayList;
import java.util.List;

import javax.lang.model.element.Modifier;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;

import io.synod.simulator.MemoryCompiler;

/** Collects the source text that runs when a class is initialized. Redefining a class does not run it again. */
final class StaticInitializers extends TreeScanner<Void, Void>
{
    private final List<String> texts = new ArrayList<>();

    private StaticInitializers()
    {
    }

    static List<String> of(final String source)
    {
        final StaticInitializers scanner = new StaticInitializers();
        scanner.scan(MemoryCompiler.parse(source), null);
        return scanner.texts;
    }

    @Override
    public Void visitClass(final ClassTree type, final Void unused)
    {
        for (final Tree member : type.getMembers())
        {
            if (member instanceof BlockTree block && block.isStatic())
            {
                texts.add(block.toString());
            }
            else if (member instanceof VariableTree field &&
                (type.getKind() == Tree.Kind.INTERFACE || field.getModifiers().getFlags().contains(Modifier.STATIC)))
            {
                texts.add(field.toString());
            }
        }
        return super.visitClass(type, null);
    }

    /** The compiler turns the labels of a switch on an enum into a static table. */
    @Override
    public Void visitCase(final CaseTree branch, final Void unused)
    {
        texts.add(branch.getExpressions().toString());
        return super.visitCase(branch, null);
    }
}
