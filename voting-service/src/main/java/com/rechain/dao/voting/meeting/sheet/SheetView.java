package com.rechain.dao.voting.meeting.sheet;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.paper.Sheet;
import com.rechain.dao.voting.box.paper.UrnTotals;
import java.math.BigInteger;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A vote's sheet, the tellers' record of paper ballots, as a meeting's officers see it. */
@Schema(name = "Sheet")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record SheetView(
        UUID proposalId,
        SheetState state,
        @Schema(description = "Counts the edits, from 0") int version,
        @Schema(description = "Whether the vote has ended and waits for it") boolean awaited,
        @Schema(description = "When the vote is canceled if it still waits")
                @Nullable Instant dueAt,
        @Schema(description = "Whether it is a show of hands") boolean hands,
        @Schema(description = "Whether the vote is secret, so that rows have no choice")
                boolean urnOnly,
        @Schema(description = "Whether totals can decide the vote") boolean urnPossible,
        @Nullable UUID enteredBy,
        @Nullable UUID confirmedBy,
        @Schema(
                        description =
                                "The voters in the hall without a ballot of their own; by post, all without one")
                List<SheetVoter> missing,
        List<SheetRow> rows,
        @Schema(ref = "WholeNumber", description = "Of all rows that count") String weight,
        @Nullable UrnTotals urn,
        @Schema(description = "Whether the urn has so few voters that its totals give choices away")
                boolean fewVoters,
        @Schema(description = "Whether the vote has too few secret online ballots for a result")
                boolean tooFewOnline,
        @Schema(
                        description =
                                "The rows that were removed, and those that another officer than their author has changed")
                List<SheetCorrection> corrections,
        @Schema(
                        description =
                                "The totals that another officer has changed, while the sheet can still count")
                @Nullable TotalsCorrection correctedUrn) {

    private static final int ENOUGH_FOR_SECRECY = 5;

    /** The state of a sheet. */
    public enum SheetState {
        DRAFT,
        HANDED_OVER,
        CONFIRMED,
        /** The vote was counted without it, or canceled. */
        WAIVED
    }

    /** A voter who can get a row. */
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record SheetVoter(
            UUID voterId,
            @Schema(
                            ref = "WholeNumber",
                            description =
                                    "With the proxies of givers who have no ballot of their own")
                    String weight,
            @Schema(description = "Who has this voter's own weight, unless the voter gets a row")
                    @Nullable UUID holderId,
            @Schema(ref = "WholeNumber") String ownWeight) {}

    /** A voter on the sheet. */
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record SheetRow(
            UUID voterId,
            @JsonRawValue @Schema(ref = "Choice") @Nullable String choice,
            @Schema(ref = "WholeNumber") String weight,
            @Schema(
                            description =
                                    "Whether the voter has a ballot of their own, which counts instead")
                    boolean setAside) {}

    static SheetView of(TellerSheetFacts facts) {
        Sheet sheet = facts.sheet();
        TellerSheetCheck check = facts.check();
        Rules rules = check.box().rules();
        Map<UUID, BigInteger> weights = check.weights(facts.lines());
        boolean awaited = facts.status().state() == BoxState.AWAITING_PAPER;
        boolean isUrn = rules.isSecret() || sheet.urn() != null;
        return new SheetView(
                check.box().proposalId(),
                state(facts),
                sheet.version(),
                awaited,
                awaited ? Sheet.dueAt(check.box(), facts.status()) : null,
                sheet.isShowOfHands(),
                rules.isSecret(),
                Urn.isPossible(rules),
                sheet.enteredBy(),
                facts.confirmedBy(),
                missing(check),
                facts.lines().stream()
                        .map(line ->
                                new SheetRow(
                                        line.voterId(),
                                        line.choice(),
                                        weights.getOrDefault(line.voterId(), BigInteger.ZERO)
                                                .toString(),
                                        check.voted().contains(line.voterId())))
                        .toList(),
                TellerSheetCheck.sum(weights).toString(),
                UrnTotals.of(sheet.urn()),
                isUrn && !weights.isEmpty() && weights.size() < ENOUGH_FOR_SECRECY,
                facts.tooFewOnline(),
                SheetCorrection.allOf(facts),
                TotalsCorrection.of(facts));
    }

    private static SheetState state(TellerSheetFacts facts) {
        if (facts.confirmedBy() != null) {
            return SheetState.CONFIRMED;
        }
        if (TellerSheetRefusals.isFinal(facts.status())) {
            return SheetState.WAIVED;
        }
        return facts.sheet().handedOver() ? SheetState.HANDED_OVER : SheetState.DRAFT;
    }

    private static List<SheetVoter> missing(TellerSheetCheck check) {
        Map<UUID, BigInteger> weights = new HashMap<>(check.ownWeights());
        Map<UUID, UUID> holders = new HashMap<>();
        for (Flow flow : check.flows()) {
            if (!check.voted().contains(flow.ownerId())) {
                weights.merge(flow.targetId(), flow.amount(), BigInteger::add);
                holders.putIfAbsent(flow.ownerId(), flow.targetId());
            }
        }
        return check.admitted().stream()
                .filter(id ->
                        !check.voted().contains(id)
                                && weights.getOrDefault(id, BigInteger.ZERO).signum() > 0)
                .sorted()
                .map(id ->
                        new SheetVoter(
                                id,
                                String.valueOf(weights.get(id)),
                                holders.get(id),
                                String.valueOf(check.ownWeights().get(id))))
                .toList();
    }
}
