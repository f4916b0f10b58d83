package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.platform.domain.userservice.PeopleApi;
import com.rechain.dao.platform.domain.userservice.PeopleApi.Person;
import com.rechain.dao.platform.domain.userservice.SpacesApi;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** Finds the members whom a comment mentions. Throws if user-service is down; callers retry. */
@ApplicationScoped
public class MentionLookup {
    private final PeopleApi people;
    private final SpacesApi users;

    MentionLookup(@RestClient PeopleApi people, @RestClient SpacesApi users) {
        this.people = people;
        this.users = users;
    }

    /** Resolves handles to members of the space. Non-members may not even know that it exists. */
    public List<UUID> in(UUID spaceId, List<String> handles) {
        return handles.stream()
                .flatMap(handle -> people.find(handle).items().stream())
                .map(Person::id)
                .filter(id -> isMember(spaceId, id))
                .toList();
    }

    private boolean isMember(UUID spaceId, UUID userId) {
        try {
            return users.member(spaceId, userId).userId().equals(userId);
        } catch (NotFoundException _) {
            return false;
        }
    }
}
