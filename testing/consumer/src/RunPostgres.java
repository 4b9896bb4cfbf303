// SPDX-License-Identifier: Apache-2.0

import io.synod.testkit.Postgres;

/** Starts PostgreSQL for a script, prints its port, and stops it when the standard input closes. */
final class RunPostgres
{
    private RunPostgres()
    {
    }

    public static void main(final String[] args) throws Exception
    {
        try (Postgres postgres = Postgres.launch())
        {
            System.out.println(postgres.port());
            System.in.readAllBytes();
        }
    }
}
