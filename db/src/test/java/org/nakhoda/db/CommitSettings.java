package org.nakhoda.db;

import java.sql.SQLException;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.store.ClusterStore;

/** Records, by a trigger that runs at the commit, which parameters a write of the store has. */
final class CommitSettings {
    static final String DURABLE = "synchronous_commit=on statement_timeout=0 lock_timeout=5s";

    private static final String RECORD = """
            create table nakhoda.seen (settings text);
            grant all on nakhoda.seen to public;
            create function nakhoda.record() returns trigger language plpgsql as $$ begin
                insert into nakhoda.seen values (format('synchronous_commit=%s statement_timeout=%s lock_timeout=%s',
                    current_setting('synchronous_commit'), current_setting('statement_timeout'), current_setting('lock_timeout')));
                return null;
            end $$;
            create constraint trigger record after insert on nakhoda.current_object initially deferred
                for each row execute function nakhoda.record()
            """;

    private CommitSettings() {}

    /** Every combination that ten commits had; the driver sends a statement differently after its first uses. */
    static String of(ClusterStore store, DatabaseServer server) throws SQLException {
        TestServers.execute(server, RECORD);
        for (int i = 0; i < 10; i++) {
            store.commit(SampleObjects.create(SampleObjects.key("recorded" + i), "1"))
                    .join();
        }
        return TestServers.query(server, "select string_agg(distinct settings, ', ') from nakhoda.seen");
    }
}
