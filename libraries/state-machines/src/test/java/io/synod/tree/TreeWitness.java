// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Follows a tree as a gateway does. It knows from the steps alone which nodes there are: so no event may be missing,
 * doubled or wrong. No number is given twice, and no node outlives its session.
 */
final class TreeWitness implements TreeFollower
{
    /** What a number adds to a name. */
    private static final String NUMBERED = "/[^/]*[0-9]{10}";

    private final TreeMachine machine;
    private final Set<String> paths = new HashSet<>();
    private final Set<String> numbered = new HashSet<>();
    private final Set<Long> ended = new HashSet<>();
    private long step;

    private TreeWitness(final TreeMachine machine)
    {
        this.machine = machine;
        onReplaced();
    }

    static TreeMachine newMachine()
    {
        final TreeMachine machine = new TreeMachine();
        machine.follow(new TreeWitness(machine));
        return machine;
    }

    @Override
    public void onReplaced()
    {
        paths.clear();
        numbered.clear();
        ended.clear();
        final TreeView view = machine.view();
        view.forEach(node -> paths.add(node.path()));
        step = view.step();
    }

    @Override
    public void onApplied(final Applied applied)
    {
        final TreeView view = applied.view();
        step++;
        assertEquals(step, view.step(), "a step is missing");
        applied.changes().forEach(change -> onChange(change, view));
        assertEquals(view.nodeCount(), paths.size(), "events tell of other nodes than there are");
        final Applied.SessionState session = applied.session();
        if (session != null && session.attachment() == 0)
        {
            ended.add(session.id());
            assertEquals(List.of(), view.ownedBy(session.id()), "nodes outlive their session");
        }
    }

    private void onChange(final NodeChange change, final TreeView view)
    {
        final String path = change.path();
        switch (change.kind())
        {
            case CREATED ->
            {
                assertTrue(paths.add(path), () -> path + " was there");
                // The root is never deleted, and its numbers never begin again.
                assertTrue(!path.matches(NUMBERED) || numbered.add(path), () -> path + " was given twice");
                checkPipe(path);
                final Znode node = view.find(path);
                assertFalse(node != null && ended.contains(node.owner()), () -> path + " belongs to no session");
            }
            case DELETED -> assertTrue(paths.remove(path), () -> path + " was not there");
            default -> assertTrue(paths.contains(path), () -> path + " is not there");
        }
    }

    /** What {@link PipeUser} has sent before is there. */
    private void checkPipe(final String path)
    {
        final int at = path.lastIndexOf('-') + 1;
        assertTrue(!path.startsWith(PipeUser.PIPE) || path.endsWith("-0") ||
            paths.contains(path.substring(0, at) + (Integer.parseInt(path.substring(at)) - 1)),
            () -> path + " is there without what was sent before it");
    }
}
