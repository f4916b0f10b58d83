package com.rechain.dao.voting.counting.result;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.access.HiddenTallyCheck;
import com.rechain.dao.voting.box.ballot.Ballots;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a refusal points to or promises holds in every state of a vote. */
class MissingResultProblemsTest {
    private static final String HIDDEN = "\"visibility\":\"HIDDEN_UNTIL_CLOSE\"";
    private static final String SECRET = HIDDEN + ",\"secret\":\"belenios-3.3.0\"";
    private static final String PAPER = ",\"paper\":true,\"ending\":{\"chair\":true}";
    private static final List<Instant> TIMES =
            List.of(Ballots.START.minusSeconds(1), Ballots.DURING, Ballots.END);

    @ParameterizedTest
    @EnumSource(BoxState.class)
    void theTallyIsNamedOnlyIfItIsShown(BoxState state) {
        for (String rules : List.of("", HIDDEN, SECRET, HIDDEN + PAPER, SECRET + PAPER)) {
            Box box = box(rules);
            boolean isShown =
                    HiddenTallyCheck.refusal(box, status(state), Ballots.END, "tally").isEmpty();

            assertThat(detail(box, state, Ballots.END).contains("tally"))
                    .as(rules)
                    .isEqualTo(isShown && state == BoxState.CANCELED);
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = BoxState.class,
            names = {"CLOSED", "CANCELED", "HELD"},
            mode = EnumSource.Mode.EXCLUDE)
    void secondsArePromisedOnlyIfNeitherTellersNorTrusteesAreAwaited(BoxState state) {
        boolean isPaperIn = EnumSet.of(BoxState.TALLYING, BoxState.DECRYPTING).contains(state);
        for (Instant now : TIMES) {
            assertThat(detail(box(HIDDEN), state, now)).contains("seconds");
            assertThat(detail(box(SECRET), state, now))
                    .contains("decrypted")
                    .doesNotContain("seconds");
            assertThat(detail(box(HIDDEN + PAPER), state, now))
                    .contains(isPaperIn ? "seconds" : "paper");
        }
    }

    @ParameterizedTest
    @EnumSource(BoxState.class)
    void theArchiveIsOfferedOnlyIfThereIsOrWillBeOne(BoxState state) {
        String detail = MissingResultProblems.secretVoteProblem(status(state)).detail();

        assertThat(detail.contains("archive proves")).isEqualTo(state == BoxState.CLOSED);
        assertThat(detail.contains("archive")).isEqualTo(state != BoxState.CANCELED);
    }

    private static String detail(Box box, BoxState state, Instant now) {
        return MissingResultProblems.why(box, status(state), now).detail();
    }

    private static Optional<BoxStatus> status(BoxState state) {
        return Optional.of(
                new BoxStatus(UUID.randomUUID(), state, null, Ballots.START, Ballots.END));
    }

    private static Box box(String partial) {
        Rules rules =
                Rules.parseWithDefaults(
                                SystemName.BASIC,
                                StrictJson.parse("{" + partial + "}").orElseThrow())
                        .orElseThrow();
        return new Box(
                UUID.randomUUID(),
                UUID.randomUUID(),
                List.of("For", "Against", "Abstain"),
                rules,
                rules.hash(),
                Ballots.START,
                Ballots.END,
                Ballots.START,
                List.of(),
                null);
    }
}
