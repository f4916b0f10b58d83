package com.rechain.dao.voting.counting.tally;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Arithmetic;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.voting.box.Box;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A running tally in the API.
 *
 * @param approval how the leading option, or the weight in favour, compares with the share that it
 *     needs; this and the next two are null if the rules do not ask for them
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record TallyView(
        UUID proposalId,
        @Schema(ref = "VoteState") String state,
        @Schema(description = "The current end; the rules may move it") Instant endsAt,
        @Schema(description = "Every ballot that was acknowledged by then is counted") Instant asOf,
        long ballots,
        @Schema(ref = "WholeNumber", description = "The weight of all ballots") String weight,
        List<Score> scores,
        Bar quorum,
        @Nullable Bar approval,
        @Nullable Bar minimumApproval,
        @Nullable Bar veto,
        @Schema(description = "The option with the highest score, if there is one")
                @Nullable Integer leading) {

    /** The score of an option so far. */
    public record Score(
            @Schema(description = "The option's number, from 1") int choice,
            String label,
            @Schema(ref = "DecimalNumber") String score,
            @Schema(
                            ref = "DecimalNumber",
                            description =
                                    "The share of the weight cast, rounded to six decimals for display")
                    String share) {}

    /** A threshold with its numbers: {@code left comparison right}. */
    public record Bar(
            @Schema(ref = "Measure") String base,
            @Schema(ref = "Comparison") String comparison,
            @Schema(ref = "ExactNumber") String measured,
            @Schema(
                            ref = "WholeNumber",
                            description = "The measured value, multiplied until it is whole")
                    String left,
            @Schema(ref = "WholeNumber", description = "The required value on the same scale")
                    String right,
            boolean reached) {
        static Bar of(Arithmetic bar) {
            return new Bar(
                    bar.base(),
                    bar.comparison().code(),
                    bar.measured().toString(),
                    bar.left().toString(),
                    bar.right().toString(),
                    bar.holds());
        }
    }

    static TallyView of(Box box, TallySnapshot snapshot, Instant asOf, Instant now) {
        Decision decision = snapshot.decide(box);
        BigInteger cast = decision.cast().weight();
        List<Score> scores =
                IntStream.range(0, box.choices().size())
                        .mapToObj(i ->
                                score(i + 1, box.choices().get(i), decision.scores().get(i), cast))
                        .toList();
        return new TallyView(
                box.proposalId(),
                snapshot.status().nameAt(now),
                snapshot.status().endsAt(),
                asOf,
                decision.cast().ballots(),
                cast.toString(),
                scores,
                Bar.of(decision.quorum()),
                bar(decision.approval()),
                bar(decision.bars().minimum()),
                bar(decision.bars().veto()),
                leading(decision.scores(), snapshot.eligible().withdrawn()));
    }

    /** A copy without the read time, so that unchanged tallies compare equal. */
    public TallyView withoutTime() {
        return new TallyView(
                proposalId,
                state,
                endsAt,
                Instant.EPOCH,
                ballots,
                weight,
                scores,
                quorum,
                approval,
                minimumApproval,
                veto,
                leading);
    }

    private static Score score(int choice, String label, Rational score, BigInteger cast) {
        Rational share = cast.signum() == 0 ? Rational.ZERO : score.dividedBy(Rational.of(cast));
        return new Score(choice, label, score.text(), share.rounded(6).toPlainString());
    }

    private static @Nullable Bar bar(Optional<Arithmetic> arithmetic) {
        return arithmetic.map(Bar::of).orElse(null);
    }

    private static @Nullable Integer leading(List<Rational> all, List<Integer> withdrawn) {
        List<Rational> scores = new ArrayList<>(all);
        withdrawn.forEach(candidate -> scores.set(candidate - 1, Rational.ZERO));
        Rational best = Collections.max(scores);
        long leaders = scores.stream().filter(best::equals).count();
        return best.signum() == 0 || leaders > 1 ? null : scores.indexOf(best) + 1;
    }
}
