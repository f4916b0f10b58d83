package com.rechain.dao.voting.meeting.sheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.power.Hop;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.paper.Sheet;
import com.rechain.dao.voting.support.Proposal;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TellerSheetCheckTest {

    private final UUID ada = UUID.randomUUID();
    private final UUID ben = UUID.randomUUID();
    private final UUID outsider = UUID.randomUUID();

    @Test
    void aHolderWithoutOwnWeightCountsOnlyWhileTheGiverHasNeitherBallotNorRow() {
        assertThat(check(SystemName.BASIC, "{}").weights(lines("1", outsider)))
                .isEqualTo(Map.of(outsider, BigInteger.TWO));
        assertThat(check(SystemName.BASIC, "{}").weights(lines("1", outsider, ben)))
                .isEqualTo(Map.of(ben, BigInteger.TWO));
        assertThat(check(SystemName.BASIC, "{}", ben).weights(lines("1", outsider, ben))).isEmpty();
    }

    @Test
    void everyBadRowIsNamed() {
        assertThat(
                        check(SystemName.BASIC, "{}")
                                .draftErrors(
                                        List.of(
                                                new Sheet.Line(ada, "1"),
                                                new Sheet.Line(ada, "2"),
                                                new Sheet.Line(ben, null)),
                                        null))
                .extracting(FieldError::field, FieldError::rule)
                .containsExactly(
                        tuple("rows[1].voterId", "twice"), tuple("rows[2].choice", "required"));
    }

    @Test
    void onlyADraftMayLackItsRowsOrItsTotals() {
        TellerSheetCheck secret = check(SystemName.BASIC, "{\"secret\":\"belenios-3.3.0\"}");

        assertThat(secret.draftErrors(lines(null, ada), null)).isEmpty();
        assertThat(secret.completeErrors(lines(null, ada), null))
                .extracting(FieldError::rule)
                .containsExactly("urn-needed");
        assertThat(secret.completeErrors(List.of(), null))
                .extracting(FieldError::rule)
                .containsExactly("rows-missing");
    }

    @Test
    void rankingsHaveNoUrn() {
        Urn urn = new Urn(Collections.nCopies(3, BigInteger.ZERO), BigInteger.ONE);

        assertThat(check(SystemName.SCHULZE, "{}").draftErrors(lines(null, ada), urn))
                .extracting(FieldError::rule)
                .containsExactly("urn-impossible");
    }

    @Test
    void theNumberOfRowsIsLimited() {
        assertThat(
                        check(SystemName.BASIC, "{}")
                                .draftErrors(
                                        Collections.nCopies(
                                                Sheet.MAX_ROWS + 1, new Sheet.Line(ada, "1")),
                                        null))
                .extracting(FieldError::rule)
                .containsExactly("too-many-rows");
    }

    /** Ben has given his proxy to the outsider, and all three are in the hall. */
    private TellerSheetCheck check(SystemName system, String rules, UUID... voted) {
        Proposal vote = Proposal.running(UUID.randomUUID()).under(system, rules);
        Box box =
                new Box(
                        vote.id(),
                        vote.spaceId(),
                        vote.choices(),
                        vote.rules(),
                        vote.rules().hash(),
                        vote.startsAt(),
                        vote.endsAt(),
                        vote.startsAt(),
                        List.of(),
                        null);
        Map<UUID, BigInteger> own =
                Map.of(ada, BigInteger.ONE, ben, BigInteger.TWO, outsider, BigInteger.ZERO);
        return new TellerSheetCheck(
                box,
                own,
                List.of(
                        new Flow(
                                ben,
                                List.of(new Hop(outsider, new Scope.Space(), Delegation.WHOLE)),
                                BigInteger.TWO)),
                Set.of(voted),
                own.keySet());
    }

    private static List<Sheet.Line> lines(String choice, UUID... voters) {
        return Stream.of(voters).map(voter -> new Sheet.Line(voter, choice)).toList();
    }
}
