// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.member.Release;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.PageToken;

import static io.synod.testkit.JavaProcess.isDone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The page as a browser shows it, with pictures in {@code target/page}. Needs Chromium on the PATH. */
@Tag("once")
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class PageTest
{
    private static final Path PICTURES = Path.of("target", "page");

    @TempDir
    private Path directory;
    private Browser browser;

    @BeforeEach
    void startBrowser() throws IOException
    {
        assumeTrue(Browser.find().isPresent(), "needs chromium");
        Files.createDirectories(PICTURES);
        browser = new Browser(Browser.find().orElseThrow(), Files.createDirectory(directory.resolve("browser")));
    }

    @AfterEach
    void endBrowser() throws IOException
    {
        if (browser != null)
        {
            browser.close();
            assertEquals(List.of(), browser.complaints());
        }
    }

    private TestCluster startCluster()
    {
        return new TestCluster(directory, 3, null, config -> config.with(NodeOptions.HTTP, "127.0.0.1:0"));
    }

    private void openPageOf(final SynodNode node)
    {
        browser.open("http://127.0.0.1:" + node.httpPort() + "/");
    }

    private void takePicture(final String name) throws IOException
    {
        browser.takePicture(PICTURES.resolve(name + ".png"), 1100, 900, "light");
    }

    /** The page is loaded once. */
    @Test
    void showsMembersThatGoAndComeBack() throws Exception
    {
        try (TestCluster cluster = startCluster())
        {
            openPageOf(cluster.node(0));
            cluster.node(0).append(new byte[1]).get(30, TimeUnit.SECONDS);
            browser.await("Healthy, member ");
            takePicture("healthy");
            browser.takePicture(PICTURES.resolve("healthy-dark.png"), 1100, 900, "dark");

            cluster.stop(2);
            browser.await(" does not answer: no process is listening there", "\\tnot responding");
            takePicture("member-dead");
            browser.takePicture(PICTURES.resolve("member-dead-phone.png"), 360, 1800, "dark");

            cluster.start(2);
            browser.await("Healthy, member ");
            takePicture("member-back");

            cluster.stop(1);
            cluster.stop(2);
            browser.await(", no leader", " does not answer: no process is listening there");
            takePicture("no-leader");
        }
    }

    @Test
    void showsLongNamesOnAPhoneButOnlyWithAToken() throws Exception
    {
        final String name = "<b>lock</b>/" + "0123456789".repeat(20);
        final String subscription = "billing-" + "x".repeat(50);
        final Path keys = directory.resolve("cluster.keys");
        KeyFile.write(keys, Keys.create());
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        try (SynodNode node = SynodNode.builder(0, members, directory.resolve("0"))
            .clusterName("orders" + "y".repeat(50)).keys(keys).http("127.0.0.1:0")
            .stateMachine(new PageNamesTest.Locks(name)).start())
        {
            PageNamesTest.leaveSubscriptionBehind(node, subscription);
            openPageOf(node);
            browser.await("ordersyyy", "Needs a token");
            assertFalse(browser.shows(Release.NAME) || browser.shows("billing") || browser.shows("0123456789"));
            browser.takePicture(PICTURES.resolve("hidden-phone.png"), 360, 1600, "light");

            browser.submit("wrong \u20ac");
            browser.await("This token is invalid");
            browser.submit(PageToken.create(KeyFile.read(keys), Instant.now().plusSeconds(600)));
            browser.await(name, subscription + "\\n2\\n2\\n", Release.NAME);
            browser.takePicture(PICTURES.resolve("long-names-phone.png"), 360, 1600, "light");
            takePicture("long-names");
        }
    }

    @Test
    void showsAFullDisk() throws Exception
    {
        // Room for two files of the journal: the member wants a third one to be ready.
        final String disk = Files.createDirectory(directory.resolve("member2")).toString();
        assumeTrue(isDone("mount", "-t", "tmpfs", "-o", "size=12m", "tmpfs", disk), "needs root");
        try (TestCluster cluster = startCluster())
        {
            openPageOf(cluster.node(0));
            cluster.node(0).append(new byte[1]).get(30, TimeUnit.SECONDS);
            browser.await("Member 2 has a full disk", "\\tfull\\t");
            takePicture("full-disk");
            browser.takePicture(PICTURES.resolve("full-disk-phone.png"), 360, 1800, "light");
        }
        finally
        {
            isDone("umount", "-l", disk);
        }
    }
}
