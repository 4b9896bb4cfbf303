// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;

import org.springframework.util.FileSystemUtils;

import io.synod.kafka.GatewayProcess;

/** A single broker of Kafka or Synod, with the means to restore it. */
interface Subject extends AutoCloseable
{
    /** Changes with a backup or a restore. */
    int port();

    void backUp() throws Exception;

    void restore() throws Exception;

    @Override
    void close();

    /** Kafka has no backups, so this class copies the directory of the stopped broker. */
    final class Kafka implements Subject
    {
        private final Path live;
        private final Path backup;
        private RealKafka broker;

        Kafka(final Path directory) throws IOException
        {
            live = Files.createDirectory(directory.resolve("kafka"));
            backup = directory.resolve("kafka-backup");
            broker = new RealKafka(live);
        }

        @Override
        public int port()
        {
            return broker.port();
        }

        @Override
        public void backUp() throws IOException
        {
            broker.close();
            FileSystemUtils.copyRecursively(live, backup);
            broker = new RealKafka(live);
        }

        @Override
        public void restore() throws IOException
        {
            broker.close();
            broker = new RealKafka(backup);
        }

        @Override
        public void close()
        {
            broker.close();
        }
    }

    final class Synod implements Subject
    {
        private final GatewayProcess member = new GatewayProcess();
        private final Path backup;
        private final Path restored;

        Synod(final Path directory) throws Exception
        {
            backup = directory.resolve("synod-backup");
            restored = directory.resolve("synod-restored");
            member.start(directory.resolve("synod"), Redirect.DISCARD);
        }

        @Override
        public int port()
        {
            return member.port();
        }

        @Override
        public void backUp() throws Exception
        {
            member.run("backup", backup.toString());
        }

        @Override
        public void restore() throws Exception
        {
            member.close();
            member.run("restore", backup.toString(), "--id", "0", "--dir", restored.toString(), "--retain-all");
            member.start(restored, Redirect.DISCARD);
        }

        @Override
        public void close()
        {
            member.close();
        }
    }
}
