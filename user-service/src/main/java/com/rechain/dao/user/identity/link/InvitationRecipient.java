package com.rechain.dao.user.identity.link;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The recipient of an invitation mail; their notification settings decide whether it is sent.
 *
 * @param accountId the invited account, or the one that has confirmed the address; null if there is
 *     none
 * @param mailboxId a hash of the email address that is the same for all of its spellings
 */
public record InvitationRecipient(
        UUID spaceId, UUID invitedBy, @Nullable UUID accountId, UUID mailboxId) {}
