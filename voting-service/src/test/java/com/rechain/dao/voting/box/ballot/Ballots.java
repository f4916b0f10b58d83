package com.rechain.dao.voting.box.ballot;

import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.rules.ChangeOfVote;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.Visibility;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Boxes and ballots for tests of the writer. */
public final class Ballots {
    public static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
    public static final Instant END = Instant.parse("2026-03-02T10:00:00Z");
    public static final Instant DURING = Instant.parse("2026-03-01T12:00:00.123456Z");

    private Ballots() {}

    public static Box box() {
        return box(ChangeOfVote.UNTIL_CLOSE, Visibility.PUBLIC_LIVE);
    }

    public static Box box(ChangeOfVote changeOfVote, Visibility visibility) {
        Rules defaults = Rules.defaultsFor(SystemName.BASIC);
        Rules rules =
                new Rules(
                        defaults.system(),
                        null,
                        defaults.quorum(),
                        defaults.approval(),
                        null,
                        changeOfVote,
                        visibility,
                        defaults.ties());
        return new Box(
                UUID.randomUUID(),
                UUID.randomUUID(),
                List.of("For", "Against", "Abstain"),
                rules,
                rules.hash(),
                START,
                END,
                START,
                List.of(),
                null);
    }

    public static BoxStatus open(Box box) {
        return new BoxStatus(
                box.proposalId(), BoxState.OPEN, null, box.startsAt(), box.scheduledEnd());
    }

    public static WalletSignature signature(int revision) {
        return new WalletSignature(Address.ZERO, revision, "0x01", null);
    }

    public static SubmittedBallot cast(Box box, UUID voter, int option) {
        return cast(box, voter, option, null, DURING);
    }

    public static SubmittedBallot cast(
            Box box, UUID voter, int option, KeyedRequest request, Instant receivedAt) {
        return new SubmittedBallot(
                box, voter, new Choice.Option(option), null, receivedAt, request, null);
    }
}
