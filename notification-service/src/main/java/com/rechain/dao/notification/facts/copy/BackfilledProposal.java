package com.rechain.dao.notification.facts.copy;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A proposal that was published before this service was installed. It is read once from
 * proposal-service, so that its vote still gets reminders.
 *
 * @param remindAt when voters without a ballot are to be reminded; null if they are not
 */
public record BackfilledProposal(KnownProposal proposal, @Nullable Instant remindAt) {}
