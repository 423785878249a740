package org.nakhoda.db.schema;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import org.hibernate.annotations.Immutable;

/** The current state of an object. The group commit writes it with native SQL, and a leader loads all rows at its start. */
@Entity
@Immutable
@Table(name = "current_object")
public class CurrentObject {
    @EmbeddedId
    private Key key;

    private String uid;

    private long revision;

    /** Read as bytes: the store never needs a document as a string. */
    @Column(columnDefinition = "text")
    private byte[] document;

    protected CurrentObject() {}

    public Key key() {
        return key;
    }

    public String uid() {
        return uid;
    }

    public long revision() {
        return revision;
    }

    public byte[] document() {
        return document;
    }

    /** The primary key. */
    @Embeddable
    public record Key(@Column(name = "api_group") String apiGroup, String resource, String namespace, String name)
            implements Serializable {}
}
