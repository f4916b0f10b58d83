package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One page of the recipients of an announcement.
 *
 * @param invitees by their ids in the electorate
 * @param next continues after this page; null on the last page
 */
public record RecipientPage(
        List<UUID> ids, Map<UUID, InviteeContact> invitees, @Nullable UUID next) {
    public RecipientPage {
        ids = List.copyOf(ids);
        invitees = Map.copyOf(invitees);
    }

    public RecipientPage(List<UUID> ids, @Nullable UUID next) {
        this(ids, Map.of(), next);
    }
}
