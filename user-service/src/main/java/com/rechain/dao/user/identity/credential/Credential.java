package com.rechain.dao.user.identity.credential;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.password.PasswordHash;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.time.Instant;
import java.util.UUID;

/** One way in which a person signs in to an account. */
@Entity
@Table(name = "credential")
class Credential {
    // Always empty: only provider identities have an issuer, and they have their own table.
    private static final String NO_ISSUER = "";

    @Id private UUID id;

    @Column(name = "account_id")
    private UUID accountId;

    @Enumerated(EnumType.STRING)
    @Column
    private CredentialKind kind;

    @Column private String issuer;

    @Column private String subject;

    @Column private String secret;

    @Column(name = "created_at")
    private Instant createdAt;

    @Column(name = "updated_at")
    private Instant updatedAt;

    @Version private long version;

    /** For Hibernate only. */
    protected Credential() {}

    static Credential password(UUID accountId, PasswordHash hash, Instant now) {
        Credential credential = new Credential();
        credential.id = Ids.next();
        credential.accountId = accountId;
        credential.kind = CredentialKind.PASSWORD;
        credential.issuer = NO_ISSUER;
        credential.subject = accountId.toString();
        credential.secret = hash.phc();
        credential.createdAt = now;
        credential.updatedAt = now;
        return credential;
    }

    UUID id() {
        return id;
    }

    void replace(PasswordHash hash, Instant now) {
        secret = hash.phc();
        updatedAt = now;
    }

    PasswordHash passwordHash() {
        return PasswordHash.parse(secret);
    }
}
