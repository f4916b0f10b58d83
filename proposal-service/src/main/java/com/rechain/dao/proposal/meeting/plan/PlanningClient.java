package com.rechain.dao.proposal.meeting.plan;

import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingLimits;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/**
 * Asks user-service about the space and the officers of a meeting. Call it before the transaction.
 */
@ApplicationScoped
public class PlanningClient {

    private final UserServiceClient users;
    private final ElectorateApi register;
    private final Clock clock;

    PlanningClient(UserServiceClient users, @RestClient ElectorateApi register, Clock clock) {
        this.users = users;
        this.register = register;
        this.clock = clock;
    }

    /** Fetches a space's default rules, decimals and limits. Refuses closed and token spaces. */
    public PublishingFacts facts(UUID spaceId, UUID userId) {
        PublishingFacts facts =
                users.publishing(spaceId, userId, clock.instant(), List.of(), true)
                        .orElseThrow(
                                () -> new ProblemException(ProposalProblem.membershipUnknown()));
        if (facts.closedReason() != null) {
            MeetingRefusals.refuse(ProposalProblem.spaceClosed(facts.closedReason()));
        }
        if (facts.token() != null) {
            MeetingRefusals.refuse(
                    ProposalProblem.TOKEN_SPACE.with(
                            "A token community cannot hold meetings, because only wallets can cast its ballots. Publish a proposal instead."));
        }
        return facts;
    }

    /** Validates the officers: their number, and that each is a member who can sign in. */
    public List<FieldError> officerErrors(UUID spaceId, MeetingOfficers officers, boolean paper) {
        if (officers.tellerIds().size() > MeetingLimits.TELLERS) {
            return List.of(
                    new FieldError(
                            "tellerIds",
                            "count",
                            "At most %d tellers are allowed.".formatted(MeetingLimits.TELLERS)));
        }
        if (paper && officers.all().size() < 2) {
            return List.of(
                    new FieldError(
                            "tellerIds",
                            "second-officer",
                            "A second officer must confirm paper ballots. Name a teller."));
        }
        Set<UUID> membersWhoCanSignIn =
                inRegister(spaceId, officers.all(), ElectorateApi.RegisterEntry::signsIn);
        return Stream.of(
                        Map.entry("chairId", List.of(officers.chairId())),
                        Map.entry("secretaryId", List.of(officers.secretaryId())),
                        Map.entry("tellerIds", officers.tellerIds()))
                .filter(office -> !membersWhoCanSignIn.containsAll(office.getValue()))
                .map(office ->
                        new FieldError(
                                office.getKey(),
                                "officer",
                                "An officer must be a member who can sign in."))
                .toList();
    }

    /**
     * Validates that the people excluded from voting on these items are members or invitees.
     *
     * @param path returns the field name prefix for the item at an index
     */
    public List<FieldError> exclusionErrors(
            UUID spaceId, List<@Nullable MeetingItemRequest> items, IntFunction<String> path) {
        List<List<UUID>> barred =
                items.stream()
                        .map(item -> item == null ? List.<UUID>of() : item.excludedMembers())
                        .toList();
        List<UUID> all = barred.stream().flatMap(List::stream).distinct().toList();
        MeetingLimits.requireAtMost(MeetingLimits.EXCLUDED_MEMBERS, all.size(), "excluded members");
        Set<UUID> known = all.isEmpty() ? Set.of() : inRegister(spaceId, all, _ -> true);
        return IntStream.range(0, barred.size())
                .filter(i -> !known.containsAll(barred.get(i)))
                .mapToObj(i ->
                        new FieldError(
                                path.apply(i) + "excluded",
                                "member",
                                "It names a person who is not in the register."))
                .toList();
    }

    private Set<UUID> inRegister(
            UUID spaceId, List<UUID> ids, Predicate<ElectorateApi.RegisterEntry> fits) {
        try {
            return register.registered(spaceId, new IdsRequest(ids)).stream()
                    .filter(fits)
                    .map(ElectorateApi.RegisterEntry::id)
                    .collect(Collectors.toSet());
        } catch (ProcessingException | WebApplicationException e) {
            throw new ProblemException(ProposalProblem.membershipUnknown(), e);
        }
    }
}
