package org.nakhoda.db.schema;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.hibernate.annotations.Immutable;

/** The one row that health probes update. They use plain JDBC, which lets them set deadlines on their connection. */
@Entity
@Immutable
@Table(name = "probe")
public class Probe {
    @Id
    private short id;

    private Instant at;

    protected Probe() {}

    public Instant at() {
        return at;
    }
}
