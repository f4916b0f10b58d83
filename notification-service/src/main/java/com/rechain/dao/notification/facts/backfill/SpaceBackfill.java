package com.rechain.dao.notification.facts.backfill;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.notification.facts.copy.Delegations;
import com.rechain.dao.notification.facts.copy.Delegations.Delegation;
import com.rechain.dao.notification.facts.copy.Installation;
import com.rechain.dao.notification.facts.copy.Members;
import com.rechain.dao.notification.facts.copy.Members.Member;
import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.facts.copy.Spaces;
import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.DelegationPage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.RosterPage;
import com.rechain.dao.platform.domain.userservice.SpacesApi;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Imports the roles, former members and delegations of a space that is older than this service. It
 * uses one transaction, so a crash leaves no partial import.
 */
@ApplicationScoped
public class SpaceBackfill {
    private static final int PAGE_SIZE = 5_000;

    /** Caches the ids of fully imported spaces. A space never becomes incomplete again. */
    private final Cache<UUID, Boolean> complete = Caffeine.newBuilder().maximumSize(10_000).build();

    private final ElectorateApi users;
    private final SpacesApi spacesApi;
    private final Spaces spaces;
    private final Members members;
    private final Delegations delegations;
    private final Installation installation;

    SpaceBackfill(
            @RestClient ElectorateApi users,
            @RestClient SpacesApi spacesApi,
            Spaces spaces,
            Members members,
            Delegations delegations,
            Installation installation) {
        this.users = users;
        this.spacesApi = spacesApi;
        this.spaces = spaces;
        this.members = members;
        this.delegations = delegations;
        this.installation = installation;
    }

    /**
     * Imports the space if it exists and is not imported yet. Must not be called in a transaction.
     * Throws if user-service does not respond.
     */
    public void importIfMissing(UUID spaceId) {
        if (complete.getIfPresent(spaceId) != null || spaces.isComplete(spaceId)) {
            complete.put(spaceId, true);
            return;
        }
        Optional<SpaceName> found = find(spaceId);
        if (found.isPresent()) {
            List<Member> roster = roster(spaceId);
            List<Delegation> given = delegations(spaceId);
            QuarkusTransaction.requiringNew().run(() -> store(found.get(), roster, given));
        }
    }

    private void store(SpaceName space, List<Member> roster, List<Delegation> given) {
        // Skip if another instance imported the space first: events may have changed it since.
        if (!spaces.lockAndCheckComplete(space)) {
            members.add(space.id(), roster);
            delegations.add(space.id(), given);
            spaces.markComplete(space.id());
        }
    }

    private Optional<SpaceName> find(UUID spaceId) {
        try {
            SpaceLookup.Known space = spacesApi.space(spaceId);
            return Optional.of(new SpaceName(space.id(), space.slug(), space.name()));
        } catch (NotFoundException _) {
            return Optional.empty();
        }
    }

    private List<Member> roster(UUID spaceId) {
        List<Member> all = new ArrayList<>();
        UUID after = null;
        do {
            RosterPage page = users.roster(spaceId, after, PAGE_SIZE);
            page.members()
                    .forEach(one -> all.add(new Member(one.userId(), one.role(), one.active())));
            after = page.next();
        } while (after != null);
        return all;
    }

    /** Fetches the delegations as of the installation. Later changes arrive as events. */
    private List<Delegation> delegations(UUID spaceId) {
        String at = installation.instant().toString();
        List<Delegation> all = new ArrayList<>();
        UUID after = null;
        do {
            DelegationPage page = users.delegations(spaceId, at, null, List.of(), after, PAGE_SIZE);
            page.delegations()
                    .forEach(one ->
                            all.add(
                                    new Delegation(
                                            one.delegatorId(), one.scope(), one.delegateId())));
            after = page.next();
        } while (after != null);
        return all;
    }
}
