package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.domain.userservice.PeopleApi;
import com.rechain.dao.platform.domain.userservice.PeopleApi.BallotLinksRequest;
import com.rechain.dao.platform.domain.userservice.PeopleApi.LinkResponse;
import com.rechain.dao.platform.domain.userservice.PeopleApi.MeetingLinksRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Fetches contact details and links from user-service for mails that are about to be sent. Throws
 * if user-service does not respond; the mails are then retried.
 */
@ApplicationScoped
public class Contacts {
    private final PeopleApi users;

    Contacts(@RestClient PeopleApi users) {
        this.users = users;
    }

    /** Returns the contacts by account id. Unknown accounts are left out. */
    public Map<UUID, Contact> findByAccount(Collection<UUID> accountIds) {
        Map<UUID, Contact> contacts = new HashMap<>();
        BulkCalls.of(accountIds, some -> users.contacts(new IdsRequest(some)).contacts())
                .forEach(contact -> contacts.put(contact.id(), contact));
        return contacts;
    }

    /**
     * Returns the paths of personal ballot links for up to 1,000 accounts. Accounts that get no
     * link are left out. The map is empty if user-service is too old to create such links.
     */
    public Map<UUID, String> ballotLinks(UUID spaceId, UUID proposalId, List<UUID> accountIds) {
        try {
            return users.ballotLinks(new BallotLinksRequest(spaceId, proposalId, accountIds))
                    .paths();
        } catch (NotFoundException _) {
            return Map.of();
        }
    }

    /** The paths of personal meeting links, by account. Accounts without one are left out. */
    public Map<UUID, String> meetingLinks(UUID spaceId, UUID meetingId, List<UUID> accountIds) {
        Map<UUID, String> paths = new HashMap<>();
        BulkCalls.of(
                        accountIds,
                        some ->
                                users.meetingLinks(
                                                new MeetingLinksRequest(spaceId, meetingId, some))
                                        .paths()
                                        .entrySet())
                .forEach(found -> paths.put(found.getKey(), found.getValue()));
        return paths;
    }

    /** Returns the current state of each link, by id. Unknown links count as closed. */
    public Map<UUID, MailLink> links(Collection<UUID> ids) {
        Map<UUID, MailLink> links = new HashMap<>();
        ids.forEach(id -> links.put(id, new MailLink.Closed()));
        BulkCalls.of(ids, some -> users.links(new IdsRequest(some)).links().entrySet())
                .forEach(found -> links.put(found.getKey(), link(found.getValue())));
        return links;
    }

    private static MailLink link(LinkResponse link) {
        return link.state().equals("OPEN") && link.path() != null
                ? new MailLink.Open(link.path(), link.code(), link.invitee())
                : new MailLink.Closed();
    }
}
