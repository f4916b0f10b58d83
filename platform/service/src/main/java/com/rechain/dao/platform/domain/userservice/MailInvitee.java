package com.rechain.dao.platform.domain.userservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The recipient of an invitation mail.
 *
 * @param accountId the invited account, or the one that has confirmed the mail address; null if
 *     there is none
 * @param mailboxId a hash of the mail address that is the same for all of its spellings
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MailInvitee(UUID spaceId, UUID invitedBy, @Nullable UUID accountId, UUID mailboxId) {}
