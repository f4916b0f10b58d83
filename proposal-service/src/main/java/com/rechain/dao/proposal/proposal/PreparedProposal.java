package com.rechain.dao.proposal.proposal;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.proposal.proposal.action.ActionPlan;
import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import com.rechain.dao.proposal.proposal.content.FrozenSettingsConverter;
import com.rechain.dao.proposal.proposal.content.WeightAmounts;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.sorting.SortKeys;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.words.WordIndex;
import com.rechain.dao.tally.rules.Rules;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Embedded;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Version;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The superclass of {@link Proposal} with everything before the vote: the content ("wording"), the
 * members' signatures that a space can require, and what is frozen at publishing.
 *
 * <p>All fields are private, because Hibernate only notices changes by the class that declares a
 * field.
 */
@MappedSuperclass
public abstract class PreparedProposal {
    @Id private UUID id;

    @Column(name = "space_id", updatable = false)
    private UUID spaceId;

    @Column(updatable = false)
    private long number;

    @Column(name = "author_id", updatable = false)
    private UUID authorId;

    // The only kind so far: a question with a fixed set of choices.
    @Column(updatable = false)
    private String kind = "STANDARD";

    @Enumerated(EnumType.STRING)
    private ProposalStatus status = ProposalStatus.DRAFT;

    @Embedded private Wording wording;

    @Column(name = "rules_hash")
    private @Nullable String rulesHash;

    @Column(name = "created_at", updatable = false)
    private Instant createdAt;

    @Column(name = "updated_at")
    private Instant updatedAt;

    /** The sort time in lists: the creation of a draft, and later the freezing of its rules. */
    @Column(name = "listed_at")
    private Instant listedAt;

    @Column(name = "published_at")
    private @Nullable Instant publishedAt;

    @Column(name = "published_revision")
    private @Nullable Integer publishedRevision;

    @Column(name = "actions_hash")
    private @Nullable String actionsHash;

    @Convert(converter = FrozenSettingsConverter.class)
    @Column
    private @Nullable FrozenSettings terms;

    @Column(name = "weight_decimals")
    private int weightDecimals;

    @Column(name = "weight_unit")
    private @Nullable String weightUnit;

    /** The search words of the first wording. {@link WordIndex} stores those of later ones. */
    @Column(updatable = false)
    @SuppressWarnings("unused") // for Hibernate
    private @Nullable String words;

    private int signatures;
    private int revision = 1;
    @Version private long version;

    /** For Hibernate only. */
    protected PreparedProposal() {}

    PreparedProposal(Proposal.Identity identity, Wording wording, Instant now) {
        this.id = identity.id();
        this.spaceId = identity.spaceId();
        this.number = identity.number();
        this.authorId = identity.authorId();
        this.createdAt = now;
        this.updatedAt = now;
        this.listedAt = now;
        this.words = WordIndex.of(wording.title(), wording.body());
        this.wording = wording;
    }

    /** Replaces the wording of a draft. The caller also stores the new one as a version. */
    public void rewrite(Wording next, Instant now) {
        require(ProposalStatus.DRAFT);
        wording = next;
        revision++;
        updatedAt = now;
    }

    /** Sets the decimals and unit of the proposal's amounts and weights, without converting. */
    public void setScale(WeightScale scale) {
        weightDecimals = scale.decimals();
        weightUnit = scale.unit();
    }

    /**
     * Converts a draft's amounts to another scale. The meaning is the same, so no revision is
     * added.
     *
     * @return the field that does not fit the scale, in which case nothing has changed
     */
    public Optional<String> convertTo(WeightScale scale) {
        require(ProposalStatus.DRAFT);
        return switch (WeightAmounts.convert(wording, weightDecimals, scale.decimals())) {
            case WeightAmounts.Outcome.Unfit(String field) -> Optional.of(field);
            case WeightAmounts.Outcome.Converted(Wording converted) -> {
                wording = converted;
                setScale(scale);
                yield Optional.empty();
            }
        };
    }

    public WeightScale scale() {
        return new WeightScale(weightDecimals, weightUnit);
    }

    /** Freezes the rules, actions and space settings. The vote begins at {@code start}. */
    public void publish(
            Rules frozen, @Nullable FrozenSettings settings, Instant start, Instant now) {
        freeze(frozen, settings, now);
        open(start, now);
    }

    /** Freezes the rules, actions and space settings, and starts collecting signatures. */
    public void askForSignatures(Rules frozen, FrozenSettings settings, Instant now) {
        freeze(frozen, settings, now);
        status = ProposalStatus.SIGNING;
    }

    /** Sets the number of signatures. The caller starts the vote if they are enough. */
    public void updateSignatureCount(int count, Instant now) {
        require(ProposalStatus.SIGNING);
        signatures = count;
        updatedAt = now;
    }

    /** Publishes the proposal after the last signature. The vote begins at {@code start}. */
    public void openSigned(Instant start, Instant now) {
        require(ProposalStatus.SIGNING);
        open(start, now);
    }

    private void open(Instant start, Instant now) {
        status = ProposalStatus.PUBLISHED;
        wording = wording.during(start, wording.endsAt());
        publishedAt = now;
        updatedAt = now;
    }

    private void freeze(Rules frozen, @Nullable FrozenSettings settings, Instant now) {
        require(ProposalStatus.DRAFT);
        wording = wording.withRules(frozen.canonical());
        rulesHash = frozen.hash();
        terms = settings;
        actionsHash = plan().isEmpty() ? null : plan().hash();
        publishedRevision = revision;
        listedAt = now;
        updatedAt = now;
    }

    void reschedule(@Nullable Instant start, Instant end) {
        wording = wording.during(start, end);
    }

    void setStatus(ProposalStatus next) {
        status = next;
    }

    void touch(Instant now) {
        updatedAt = now;
    }

    /**
     * Checks the status before a step.
     *
     * @throws IllegalStateException if it is another one
     */
    void require(ProposalStatus expected) {
        if (status != expected) {
            throw new IllegalStateException(
                    "Proposal %s is %s, not %s".formatted(id, status, expected));
        }
    }

    public Proposal.Identity identity() {
        return new Proposal.Identity(id, spaceId, number, authorId);
    }

    public Wording wording() {
        return wording;
    }

    public ActionPlan plan() {
        return wording.plan();
    }

    public SortKeys sortKeys() {
        return new SortKeys(listedAt, wording.endsAt());
    }

    public UUID id() {
        return id;
    }

    public UUID spaceId() {
        return spaceId;
    }

    public UUID authorId() {
        return authorId;
    }

    public ProposalStatus status() {
        return status;
    }

    public String kind() {
        return kind;
    }

    public @Nullable String rulesHash() {
        return rulesHash;
    }

    public Revisions revisions() {
        return new Revisions(revision, publishedRevision, version);
    }

    /** The space's settings as frozen at publishing; null before that. */
    @Nullable FrozenSettings terms() {
        return terms;
    }

    ProposalTimestamps timestamps(
            @Nullable Instant startedAt,
            @Nullable Cancellation cancellation,
            @Nullable Instant concludedAt) {
        return new ProposalTimestamps(
                createdAt, updatedAt, publishedAt, startedAt, cancellation, concludedAt);
    }

    SigningAndExecution signingAndExecution(
            @Nullable Instant executedAt, @Nullable Cancellation veto) {
        return new SigningAndExecution(terms, actionsHash, signatures, executedAt, veto);
    }
}
