package com.rechain.dao.notification.routing.reminder;

import com.rechain.dao.notification.facts.backfill.ProposalBackfill;
import com.rechain.dao.notification.facts.client.VotingServiceApi;
import com.rechain.dao.notification.facts.client.VotingServiceApi.TurnoutResponse;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.kind.VoteMessage;
import com.rechain.dao.notification.facts.recipient.Audiences;
import com.rechain.dao.notification.facts.recipient.Contacts;
import com.rechain.dao.notification.facts.recipient.RecipientPage;
import com.rechain.dao.notification.routing.announcement.Reminders;
import com.rechain.dao.notification.routing.reminder.MissingVoterPage.MissingVoter;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.WebApplicationException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/** Reads the turnout of a vote from voting-service, and the names of people from user-service. */
@ApplicationScoped
class TurnoutReads {
    private final VotingServiceApi votes;
    private final Contacts contacts;
    private final Proposals proposals;
    private final ProposalBackfill backfill;
    private final Clock clock;
    private final Audiences audiences;

    TurnoutReads(
            @RestClient VotingServiceApi votes,
            Contacts contacts,
            Proposals proposals,
            ProposalBackfill backfill,
            Clock clock,
            Audiences audiences) {
        this.votes = votes;
        this.contacts = contacts;
        this.proposals = proposals;
        this.backfill = backfill;
        this.clock = clock;
        this.audiences = audiences;
    }

    /** Finds a published proposal, and imports it if its event has not arrived yet. */
    Optional<KnownProposal> proposal(UUID id) {
        backfill.importIfMissing(id);
        return proposals.find(id);
    }

    /** The turnout; empty until voting begins. */
    Optional<TurnoutView> turnout(KnownProposal proposal) {
        return onceBegun(() -> votes.turnout(proposal.id()))
                .map(turnout -> view(proposal, turnout));
    }

    /** A page of voters without a ballot, sorted by id; empty until voting begins. */
    Optional<MissingVoterPage> missing(
            KnownProposal proposal, boolean withMailAddresses, int limit, @Nullable String cursor) {
        UUID after = Cursor.after(cursor);
        return onceBegun(() -> audiences.of(proposal).missingOnceFrozen(proposal, after, limit))
                .map(page -> named(page, withMailAddresses));
    }

    private TurnoutView view(KnownProposal proposal, TurnoutResponse turnout) {
        Instant now = clock.instant();
        Optional<Instant> last = proposals.remindedAt(proposal.id());
        Instant next =
                last.map(at -> at.plus(Reminders.MIN_INTERVAL)).filter(now::isBefore).orElse(now);
        return new TurnoutView(
                turnout.voters(),
                turnout.ballots(),
                turnout.totalWeight(),
                turnout.castWeight(),
                last.orElse(null),
                proposal.isOpenAt(next) && proposal.kind().sends(VoteMessage.REMINDER)
                        ? next
                        : null);
    }

    private MissingVoterPage named(RecipientPage page, boolean withMailAddresses) {
        Map<UUID, Contact> people = contacts.findByAccount(page.ids());
        List<MissingVoter> all = new ArrayList<>();
        page.ids().forEach(id -> all.add(voter(id, people.get(id))));
        page.invitees().forEach((id, person) -> all.add(invitee(id, person, withMailAddresses)));
        all.sort(Comparator.comparing(one -> one.voterId().toString()));
        UUID next = page.next();
        return new MissingVoterPage(all, next == null ? null : Cursor.encode(next));
    }

    private static MissingVoter invitee(UUID id, InviteeContact person, boolean withAddress) {
        return new MissingVoter(
                id,
                person.name(),
                person.linkId() != null,
                true,
                withAddress ? person.email() : null);
    }

    private static MissingVoter voter(UUID id, @Nullable Contact person) {
        return person == null
                ? new MissingVoter(id, null, false, false, null)
                : new MissingVoter(id, person.displayName(), person.address() != null, false, null);
    }

    /**
     * voting-service answers 404 until it knows the vote, and 409 until the electorate is frozen.
     */
    private static <T> Optional<T> onceBegun(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (WebApplicationException e) {
            int status = e.getResponse().getStatus();
            if (status == 404 || status == 409) {
                return Optional.empty();
            }
            throw new ProblemException(
                    PlatformProblem.UNAVAILABLE
                            .with("The turnout cannot be read at the moment. Try again soon.")
                            .retryAfter(Duration.ofSeconds(1)));
        }
    }
}
