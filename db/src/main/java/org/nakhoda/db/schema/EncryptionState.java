package org.nakhoda.db.schema;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import org.hibernate.annotations.Immutable;

/** The one row that lists the keys in use. It is written by native statements that also check the leadership epoch. */
@Entity
@Immutable
@Table(name = "encryption")
public class EncryptionState {
    @Id
    private short id;

    @Column(columnDefinition = "text[]")
    private String[] keys;

    private String rules;
    private long rewrites;

    protected EncryptionState() {}

    public List<String> keys() {
        return List.of(keys);
    }

    public String rules() {
        return rules;
    }

    public long rewrites() {
        return rewrites;
    }
}
