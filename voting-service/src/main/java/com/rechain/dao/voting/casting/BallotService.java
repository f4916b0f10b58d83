package com.rechain.dao.voting.casting;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.http.CurrentTrace;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.request.TraceContext;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.platform.storage.replica.freshness.CallerWriteTimes;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CastOutcome.Accepted;
import com.rechain.dao.voting.box.ballot.CastOutcome.Replaced;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.box.ballot.CurrentBallot;
import com.rechain.dao.voting.box.ballot.KeyedRequest;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.electorate.invitee.InviteeOutcome;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import com.rechain.dao.voting.box.electorate.store.Voter;
import com.rechain.dao.voting.box.kind.StepByVoteKind;
import com.rechain.dao.voting.casting.SubmitOutcome.Decided;
import com.rechain.dao.voting.casting.SubmitOutcome.Invalid;
import com.rechain.dao.voting.casting.stored.BallotReads;
import com.rechain.dao.voting.casting.stored.MyBallot;
import com.rechain.dao.voting.casting.writer.decision.BallotDecision;
import com.rechain.dao.voting.casting.writer.decision.BallotRules;
import com.rechain.dao.voting.counting.tally.TallyAnnouncer;
import com.rechain.dao.voting.secret.ballot.CheckOutcome;
import com.rechain.dao.voting.secret.ballot.SecretBallotCheck;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import java.time.Clock;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Casts ballots: validates them against the frozen rules, then passes them to the writer. */
@ApplicationScoped
public class BallotService {
    private static final String OPERATION = "PUT ballot";

    private final InviteeBallotWriter writer;
    private final SecretBallotCheck secretBallotCheck;
    private final StepByVoteKind<BallotAuthorization> authorizations;
    private final TallyAnnouncer announcer;
    private final VoteChanges changes;
    private final BallotReads ballots;
    private final ElectorateReads electorate;
    private final InviteeService invitees;
    private final Primary primary;
    private final Clock clock;
    private final CallerWriteTimes writes;
    private final Outbox outbox;

    BallotService(
            InviteeBallotWriter writer,
            SecretBallotCheck secretBallotCheck,
            Instance<BallotAuthorization> authorizations,
            TallyAnnouncer announcer,
            VoteChanges changes,
            BallotReads ballots,
            ElectorateReads electorate,
            InviteeService invitees,
            Primary primary,
            Clock clock,
            CallerWriteTimes writes,
            Outbox outbox) {
        this.outbox = outbox;
        this.writes = writes;
        this.writer = writer;
        this.secretBallotCheck = secretBallotCheck;
        this.authorizations = new StepByVoteKind<>(authorizations, this::submitOrdinary);
        this.announcer = announcer;
        this.changes = changes;
        this.ballots = ballots;
        this.electorate = electorate;
        this.invitees = invitees;
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * Casts a ballot. If the outcome has a receipt, the ballot is stored durably. Never blocks.
     * Here and below, {@code key} is the request's idempotency key, if it has one.
     */
    CompletionStage<SubmitOutcome> submit(
            Box box, @Nullable Caller sender, BallotRequest request, @Nullable String key) {
        return authorizations.of(box.kind()).submit(box, sender, request, key);
    }

    private CompletionStage<SubmitOutcome> submitOrdinary(
            Box box, @Nullable Caller sender, BallotRequest request, @Nullable String key) {
        return submitSignedIn(box, sender, request, key, this::store);
    }

    /** Reads the ballot of a signed-in caller, and passes it to {@code next} if it is valid. */
    public CompletionStage<SubmitOutcome> submitSignedIn(
            Box box,
            @Nullable Caller sender,
            BallotRequest request,
            @Nullable String key,
            Function<SubmittedBallot, CompletionStage<SubmitOutcome>> next) {
        if (sender == null) {
            return CompletableFuture.completedStage(new SubmitOutcome.NotSignedIn());
        }
        return switch (read(box, sender.userId(), request, key)) {
            case Parsed.Refused<SubmittedBallot>(List<Fault> faults) ->
                    CompletableFuture.completedStage(new Invalid(faults.getFirst()));
            case Parsed.Accepted<SubmittedBallot>(SubmittedBallot cast) ->
                    next.apply(sender.hasBallotLink() ? cast.withLink() : cast);
        };
    }

    /**
     * Validates a request against the frozen rules, and stamps the ballot with the current time.
     */
    public Parsed<SubmittedBallot> read(
            Box box, UUID voterId, BallotRequest request, @Nullable String key) {
        Optional<Fault> unfit =
                request.checkVoterFields(box).or(() -> request.checkSecrecy(box.rules()));
        if (unfit.isPresent()) {
            return new Parsed.Refused<>(List.of(unfit.get()));
        }
        String encrypted = request.encrypted();
        if (encrypted != null) {
            KeyedRequest keyed =
                    keyedRequest(
                            box, voterId, EncryptedChoice.of(encrypted).canonical(), null, key);
            return new Parsed.Accepted<>(
                    SubmittedBallot.secret(
                            box, voterId, encrypted, clock.instant(), keyed, traceparent()));
        }
        return switch (box.check(request.choice())) {
            case BallotCheck.Invalid(Fault broken) -> new Parsed.Refused<>(List.of(broken));
            case BallotCheck.Valid(Choice choice) -> {
                SubmittedBallot own = cast(box, voterId, choice, request.reason(), key);
                UUID giverId = request.onBehalfOf();
                yield new Parsed.Accepted<>(giverId == null ? own : asProxyBallot(giverId, own));
            }
        };
    }

    /** Passes a ballot to the writer; verifies a secret ballot's proofs first. Never blocks. */
    public CompletionStage<SubmitOutcome> store(SubmittedBallot cast) {
        String encrypted = cast.encrypted();
        return encrypted == null ? write(cast) : submitSecret(cast, encrypted);
    }

    private CompletionStage<SubmitOutcome> submitSecret(SubmittedBallot cast, String text) {
        return secretBallotCheck
                .check(cast, text)
                .thenCompose(outcome ->
                        switch (outcome) {
                            case CheckOutcome.Valid _ -> write(cast);
                            case CheckOutcome.Invalid(Fault broken) ->
                                    CompletableFuture.completedStage(new Invalid(broken));
                            case CheckOutcome.Busy _ ->
                                    CompletableFuture.completedStage(new SubmitOutcome.Busy());
                            case CheckOutcome.Refused(CastOutcome why) ->
                                    CompletableFuture.completedStage(
                                            new Decided(CastResponse.of(why)));
                        });
    }

    private CompletionStage<SubmitOutcome> write(SubmittedBallot cast) {
        return writer.cast(cast)
                .thenCompose(response -> {
                    SubmitOutcome outcome = announceIfStored(cast.box(), response);
                    return response.freshness() == 0
                            ? CompletableFuture.completedStage(outcome)
                            : writes.recordWrite(cast.voterId(), response.freshness())
                                    .thenApply(_ -> outcome);
                });
    }

    private SubmitOutcome announceIfStored(Box box, CastResponse response) {
        if (response.outcome() instanceof Accepted || response.outcome() instanceof Replaced) {
            if (!box.rules().isSecret()) {
                secretBallotCheck.noteOpenBallot();
            }
            outbox.notifyInserted();
            announcer.tallyChanged(box.proposalId());
            changes.ballotsCommitted(box.proposalId(), response.freshness());
        }
        return new Decided(response);
    }

    /**
     * The outcome that a ballot would have if it were cast now. Writes nothing; the result may
     * change.
     */
    public Parsed<BallotPreview> preview(Box box, UUID voterId, BallotRequest request) {
        if (request.onBehalfOf() != null) {
            return Parsed.refused(
                    "onBehalfOf", "own-ballot", "Only your own ballot has a preview.");
        }
        if (box.rules().isSecret()) {
            return Parsed.refused(
                    "choice",
                    "secret-vote",
                    "This vote is secret, so it has no preview. Never send its choice.");
        }
        return switch (box.check(request.choice())) {
            case BallotCheck.Invalid(Fault broken) -> new Parsed.Refused<>(List.of(broken));
            case BallotCheck.Valid(Choice choice) -> {
                SubmittedBallot cast = cast(box, voterId, choice, request.reason(), null);
                yield new Parsed.Accepted<>(
                        authorizations.of(box.kind()).mustCheckIn(cast)
                                ? BallotPreview.notPresent(choice)
                                : BallotPreview.of(choice, forecast(cast)));
            }
        };
    }

    /** The decision that the writer would make now. */
    public BallotDecision forecast(SubmittedBallot cast) {
        BoxStatus row =
                primary.call(connection ->
                        BoxRows.status(connection, cast.box().proposalId()).orElseThrow());
        CurrentBallot current =
                ballots.findOwn(cast.box(), cast.voterId()).map(MyBallot::current).orElse(null);
        return BallotRules.decide(
                cast,
                row,
                voter(cast.box(), cast.voterId()).map(Voter::weight).orElse(null),
                current);
    }

    private Optional<Voter> voter(Box box, UUID voterId) {
        return electorate
                .voter(box.proposalId(), voterId)
                .or(() ->
                        invitees.admit(voterId, box) == InviteeOutcome.INVITED
                                ? electorate.voter(box.proposalId(), voterId)
                                : Optional.empty());
    }

    private SubmittedBallot cast(
            Box box, UUID voterId, Choice choice, @Nullable String reason, @Nullable String key) {
        return new SubmittedBallot(
                box,
                voterId,
                choice,
                reason,
                clock.instant(),
                keyedRequest(box, voterId, choice.canonical(), reason, key),
                traceparent());
    }

    /**
     * Turns a proxy holder's ballot into one for the represented member. The idempotency key is
     * stored under that member, and its hash names the holder, so neither can replay the other's
     * request.
     */
    private static SubmittedBallot asProxyBallot(UUID giverId, SubmittedBallot own) {
        KeyedRequest keyed = own.request();
        return own.forGiver(
                giverId,
                keyed == null
                        ? null
                        : new KeyedRequest(
                                keyed.proposalId(),
                                giverId,
                                keyed.key(),
                                Sha256.hex(own.voterId() + keyed.requestHash())));
    }

    private static @Nullable String traceparent() {
        return CurrentTrace.find().map(TraceContext::traceparent).orElse(null);
    }

    private static @Nullable KeyedRequest keyedRequest(
            Box box, UUID voterId, String choice, @Nullable String reason, @Nullable String key) {
        if (key == null) {
            return null;
        }
        IdempotentRequest request =
                IdempotentRequest.of(
                        box.proposalId(), voterId, key, OPERATION, Arrays.asList(choice, reason));
        return new KeyedRequest(
                box.proposalId(), voterId, key, HexFormat.of().formatHex(request.hash()));
    }
}
