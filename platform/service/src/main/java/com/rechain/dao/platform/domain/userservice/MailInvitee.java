package com.rechain.dao.platform.domain.userservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The reader of an invitation mail.
 *
 * @param accountId the invited account, or the one that has confirmed the address; null if there is
 *     none
 * @param mailboxId a hash of the address that is the same for all of its spellings
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MailInvitee(UUID spaceId, UUID invitedBy, @Nullable UUID accountId, UUID mailboxId) {}
