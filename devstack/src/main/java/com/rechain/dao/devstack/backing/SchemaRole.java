package com.rechain.dao.devstack.backing;

import com.rechain.dao.services.Schema;
import java.util.Locale;

/** The privileges of the three database accounts that each schema has. */
public enum SchemaRole {
    /** Changes tables; for migrations. */
    OWNER("ALL PRIVILEGES"),
    /** Changes rows; for the service. */
    APP("SELECT, INSERT, UPDATE, DELETE"),
    /** Reads rows; for the replica. */
    READ("SELECT");

    private final String privileges;

    SchemaRole(String privileges) {
        this.privileges = privileges;
    }

    public String privileges() {
        return privileges;
    }

    /** The account with this role in {@code schema}. */
    public DatabaseAccount accountIn(Schema schema, Secrets secrets) {
        String name = schema.schemaName() + "_" + name().toLowerCase(Locale.ROOT);
        return new DatabaseAccount(name, secrets.value("db." + name));
    }
}
