package org.nakhoda.db.schema;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.hibernate.annotations.Immutable;

/** The backup that this database was restored from. The import writes it with plain JDBC, before Hibernate is started. */
@Entity
@Immutable
@Table(name = "restoration")
public class Restoration {
    @Id
    private String sha256;

    private long revision;

    @Column(name = "as_of")
    private long asOf;

    private Instant at;

    protected Restoration() {}

    public String sha256() {
        return sha256;
    }

    public long revision() {
        return revision;
    }

    public long asOf() {
        return asOf;
    }

    public Instant at() {
        return at;
    }
}
