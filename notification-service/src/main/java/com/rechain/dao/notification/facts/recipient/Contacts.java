package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.domain.userservice.PeopleApi;
import com.rechain.dao.platform.domain.userservice.PeopleApi.LinkResponse;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Asks user-service how to reach people, for mails that are about to be sent. It throws if there is
 * no response: the mails wait and are tried again.
 */
@ApplicationScoped
public class Contacts {
    private final PeopleApi users;

    Contacts(@RestClient PeopleApi users) {
        this.users = users;
    }

    /** The contacts of those accounts that exist, by id. */
    public Map<UUID, Contact> of(Collection<UUID> accountIds) {
        Map<UUID, Contact> contacts = new HashMap<>();
        BulkCalls.of(accountIds, some -> users.contacts(new IdsRequest(some)).contacts())
                .forEach(contact -> contacts.put(contact.id(), contact));
        return contacts;
    }

    /**
     * The paths of the personal links of up to 1,000 people to their ballots, by account. People
     * who get none are missing, and all are if user-service is too old to make them.
     */
    public Map<UUID, String> ballotLinks(UUID spaceId, UUID proposalId, List<UUID> accountIds) {
        try {
            return users.ballotLinks(
                            new PeopleApi.BallotLinksRequest(spaceId, proposalId, accountIds))
                    .paths();
        } catch (NotFoundException _) {
            return Map.of();
        }
    }

    /** The paths of personal links to a meeting, by account. People who get none are missing. */
    public Map<UUID, String> meetingLinks(UUID spaceId, UUID meetingId, List<UUID> accountIds) {
        Map<UUID, String> paths = new HashMap<>();
        BulkCalls.of(
                        accountIds,
                        some ->
                                users.meetingLinks(
                                                new PeopleApi.MeetingLinksRequest(
                                                        spaceId, meetingId, some))
                                        .paths()
                                        .entrySet())
                .forEach(found -> paths.put(found.getKey(), found.getValue()));
        return paths;
    }

    /** Each of these links, by id. */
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
