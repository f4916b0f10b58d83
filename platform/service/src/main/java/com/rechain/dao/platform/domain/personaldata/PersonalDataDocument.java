package com.rechain.dao.platform.domain.personaldata;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import java.io.IOException;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object that is sent while it is being written. All reads include what was committed before
 * the document was begun.
 */
public final class PersonalDataDocument {
    private final JsonGenerator out;
    private final ObjectMapper json;
    private final ReplicaReads reads;
    private final long asOf;

    /**
     * @param asOf the time of the newest commit that must be included, in microseconds
     */
    PersonalDataDocument(JsonGenerator out, ObjectMapper json, ReplicaReads reads, long asOf) {
        this.out = out;
        this.json = json;
        this.reads = reads;
        this.asOf = asOf;
    }

    /** Writes the fields of an entry. */
    @FunctionalInterface
    public interface EntryWriter<T> {
        /**
         * @param entry the document; fields that are added to it belong to this entry
         */
        void write(T row, PersonalDataDocument entry) throws IOException;
    }

    /** Runs {@code query} on the replica, or on the primary if the replica is too old. */
    public <T> T read(SqlFunction<Connection, T> query) {
        return reads.read(asOf, query).value();
    }

    public void value(String name, @Nullable Object value) throws IOException {
        out.writeFieldName(name);
        out.writePOJO(value);
    }

    /** Adds all fields of {@code object}. */
    public void fields(Object object) throws IOException {
        for (Map.Entry<String, JsonNode> field : json.valueToTree(object).properties()) {
            out.writeFieldName(field.getKey());
            out.writeTree(field.getValue());
        }
    }

    /** Adds a list with the rows as they are. */
    public <T> void list(String name, PageQuery<T> pages) throws IOException {
        list(name, pages, (row, entry) -> entry.fields(row));
    }

    /** Adds a list whose entries {@code writer} writes. They can have lists too. */
    public <T> void list(String name, PageQuery<T> pages, EntryWriter<T> writer)
            throws IOException {
        out.writeArrayFieldStart(name);
        List<T> page = page(pages, null);
        while (!page.isEmpty()) {
            for (T row : page) {
                out.writeStartObject();
                writer.write(row, this);
                out.writeEndObject();
            }
            page = page(pages, page.getLast());
        }
        out.writeEndArray();
    }

    private <T> List<T> page(PageQuery<T> pages, @Nullable T last) {
        return read(connection -> pages.after(connection, last));
    }
}
