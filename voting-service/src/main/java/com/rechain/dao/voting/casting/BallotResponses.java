package com.rechain.dao.voting.casting;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.replica.freshness.FreshnessToken;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastOutcome.Accepted;
import com.rechain.dao.voting.box.ballot.CastOutcome.AlreadyVoted;
import com.rechain.dao.voting.box.ballot.CastOutcome.Failed;
import com.rechain.dao.voting.box.ballot.CastOutcome.KeyReused;
import com.rechain.dao.voting.box.ballot.CastOutcome.NoWeightLeft;
import com.rechain.dao.voting.box.ballot.CastOutcome.NotEligible;
import com.rechain.dao.voting.box.ballot.CastOutcome.NotOpen;
import com.rechain.dao.voting.box.ballot.CastOutcome.Overloaded;
import com.rechain.dao.voting.box.ballot.CastOutcome.Repeated;
import com.rechain.dao.voting.box.ballot.CastOutcome.Replaced;
import com.rechain.dao.voting.box.ballot.CastOutcome.Replayed;
import com.rechain.dao.voting.box.ballot.CastOutcome.Unavailable;
import com.rechain.dao.voting.box.ballot.CastOutcome.Unresolved;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.log.LogSigner;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Turns the outcome of a ballot into an HTTP response. */
@ApplicationScoped
public class BallotResponses {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    static final String SIGNATURE_HEADER = "Receipt-Signature";
    static final String FINGERPRINT_HEADER = "Key-Fingerprint";

    /** Tells the gateway to count this response against the sender's IP address. */
    private static final String REFUSED_HEADER = "Signature-Refused";

    private final String service;
    private final LogSigner signer;

    BallotResponses(
            @ConfigProperty(name = "quarkus.application.name") String service, LogSigner signer) {
        this.service = service;
        this.signer = signer;
    }

    Response of(SubmitOutcome outcome) {
        return switch (outcome) {
            case SubmitOutcome.Invalid(Fault broken) -> invalid(broken);
            case SubmitOutcome.Busy _ -> busy();
            case SubmitOutcome.Refused(Problem problem) -> problem(problem);
            case SubmitOutcome.NotSignedIn _ -> signInRequired();
            case SubmitOutcome.RefusedSignature(Problem problem) -> refusedSignature(problem);
            case SubmitOutcome.Decided(CastResponse response) -> of(response);
        };
    }

    private Response of(CastResponse cast) {
        Response response = of(cast.outcome());
        return cast.freshness() == 0 || response.getStatus() / 100 != 2
                ? response
                : Response.fromResponse(response)
                        .header(FreshnessToken.HEADER, FreshnessToken.of(service, cast.freshness()))
                        .build();
    }

    private Response of(CastOutcome outcome) {
        return switch (outcome) {
            case Accepted(String receipt) -> receipt(201, receipt).build();
            case Replaced(String receipt) -> receipt(200, receipt).build();
            case Repeated(String receipt) -> receipt(200, receipt).build();
            case Replayed(String receipt) ->
                    receipt(200, receipt).header(IdempotencyKeys.REPLAYED_HEADER, "true").build();
            case KeyReused _ ->
                    problem(
                            PlatformProblem.IDEMPOTENCY_KEY_REUSED.with(
                                    "This key was already used for another ballot. Use a new key for each ballot."));
            case NotEligible _ ->
                    problem(
                            notEligible(
                                    "You had no weight in this space when the electorate was frozen."));
            case NoWeightLeft _ ->
                    problem(
                            VotingProblem.NO_WEIGHT_LEFT.with(
                                    "You have no own weight on this proposal, and everyone who delegated weight to you has voted in person."));
            case AlreadyVoted(int revision, Instant castAt) ->
                    problem(
                            VotingProblem.ALREADY_VOTED
                                    .with(
                                            "You have voted, and the rules of this proposal do not allow a change now.")
                                    .and("revision", revision)
                                    .and("castAt", castAt.toString()));
            case CastOutcome.GiverVoted _ ->
                    problem(
                            VotingProblem.ALREADY_VOTED.with(
                                    "This member has voted in person, and a proxy holder cannot replace that ballot."));
            case CastOutcome.WrongRevision(int expected) -> problem(wrongRevision(expected));
            case NotOpen(String state, Instant startsAt, Instant endsAt) ->
                    problem(
                            PlatformProblem.STATE_CONFLICT
                                    .with(
                                            "Ballots are accepted while the vote is ACTIVE. It is %s."
                                                    .formatted(state))
                                    .and("state", state)
                                    .and("startsAt", startsAt.toString())
                                    .and("endsAt", endsAt.toString()));
            case Overloaded _ ->
                    unavailable(
                            "Too many ballots are waiting. Yours was not stored. Send it again.");
            case Unavailable _ ->
                    unavailable(
                            "Ballots cannot be stored at the moment. Yours was not stored. Send it again.");
            case Unresolved _ ->
                    unavailable(
                            "We do not know yet whether your ballot was stored. Send the same request again: it counts only once.");
            case Failed _ ->
                    problem(
                            PlatformProblem.INTERNAL_ERROR.with(
                                    "Your ballot was not stored, because of an error in this service. Try again later."));
        };
    }

    public Response invalid(Fault broken) {
        return problem(
                VotingProblem.INVALID_BALLOT
                        .with("The ballot does not fit the proposal's voting system.")
                        .because(broken.place(), broken.rule(), broken.message()));
    }

    private Response busy() {
        return problem(
                PlatformProblem.TOO_MANY_REQUESTS
                        .with(
                                "Too many ballots are being checked. Yours was not stored. Send it again.")
                        .retryAfter(RETRY_AFTER));
    }

    Response signInRequired() {
        return problem(PlatformProblem.UNAUTHENTICATED.with("Sign in and send the access token."));
    }

    Response noBallot() {
        return problem(PlatformProblem.NOT_FOUND.with("You have cast no ballot on this proposal."));
    }

    Response notWithdrawable() {
        return problem(
                VotingProblem.WITHDRAWAL_NOT_ALLOWED.with(
                        "Ballots cannot be withdrawn. While the vote is open and its rules allow changes, send another ballot to replace yours."));
    }

    private static Problem wrongRevision(int expected) {
        return VotingProblem.WRONG_REVISION
                .with(
                        "Nothing was changed. To cast this ballot, sign it with the revision %d."
                                .formatted(expected))
                .and("revision", expected);
    }

    /** The problem for a voter without weight in the vote. */
    public static Problem notEligible(String detail) {
        return VotingProblem.NOT_ELIGIBLE
                .with(detail)
                .and("sources", List.of(Map.of("kind", "own", "weight", "0")));
    }

    private static Response refusedSignature(Problem problem) {
        return Response.fromResponse(problem(problem)).header(REFUSED_HEADER, "true").build();
    }

    private static Response unavailable(String detail) {
        return problem(PlatformProblem.UNAVAILABLE.with(detail).retryAfter(RETRY_AFTER));
    }

    private static Response problem(Problem problem) {
        return ProblemResponses.of(problem);
    }

    private Response.ResponseBuilder receipt(int status, String receipt) {
        return Response.status(status)
                .entity(receipt)
                .type(MediaType.APPLICATION_JSON)
                .header(SIGNATURE_HEADER, signer.signReceipt(receipt))
                .header(FINGERPRINT_HEADER, signer.fingerprint());
    }
}
