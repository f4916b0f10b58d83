package com.rechain.dao.user.identity.link;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A link that was mailed to a person.
 *
 * @param accountId the account that it concerns, if there is one
 * @param address the recipient's email address; using the link proves access to it
 * @param subjectId the id of the related object, such as an invitation
 */
public record MailLink(
        UUID id,
        LinkKind kind,
        @Nullable UUID accountId,
        String address,
        @Nullable UUID subjectId,
        Instant createdAt,
        Instant expiresAt) {}
