package com.rechain.dao.tally.verify.hostile;

import static com.rechain.dao.tally.verify.hostile.OperatedVote.ADA;
import static com.rechain.dao.tally.verify.hostile.OperatedVote.BOB;
import static com.rechain.dao.tally.verify.hostile.OperatedVote.CEM;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Scalars;
import com.rechain.dao.tally.secret.trustee.TrusteeSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Forged responses for a voter before the ballot, and a trustee before the decryption. */
final class ForgedAnswers {
    private static final String NOT_IN_LOG = "is not the one in its log";

    private final List<HostileCase> all = new ArrayList<>();
    private final SignedLog log = new SignedLog();
    private final KeyCeremony group = KeyCeremony.under(log.key().fingerprint());

    static List<HostileCase> all() {
        ForgedAnswers cases = new ForgedAnswers();
        cases.toVoters();
        cases.toTrustees();
        cases.inMeetings();
        return cases.all;
    }

    private void toVoters() {
        OperatedElection honest = election("{}");
        toVoter("honest", "ballotHash", "", honest, honest.election.text(), honest.setup);
        ObjectNode swapped = honest.vote.proposal();
        swapped.putArray("choices").add("Against").add("For").add("Abstain");
        toVoter(
                        "options-swapped",
                        "are not those in its log",
                        "refused",
                        honest,
                        honest.election.text(),
                        honest.setup)
                .answering(HostileCase.PROPOSAL, swapped);
        toVoter(
                        "other-text",
                        "are not those in its log",
                        "refused",
                        honest,
                        honest.election.text(),
                        honest.setup)
                .answering(
                        HostileCase.PROPOSAL, honest.vote.proposal().put("body", "Cut them down."));

        toVoter(
                        "later-end",
                        "the rules or the end",
                        "refused",
                        honest,
                        honest.election.text(),
                        honest.setup)
                .answering(
                        HostileCase.PROPOSAL,
                        honest.vote.proposal().put("endsAt", "2027-02-01T00:00:00Z"));

        OperatedElection posing = election("{}");
        OperatedVote open = new OperatedVote(posing.vote.log, "{}").open();
        posing.vote.records.addFirst(open.records.getFirst());
        posing.vote.shown.addFirst(open.shown.getFirst());
        toVoter(
                "open-vote-shown-as-secret",
                "the rules or the end",
                "refused",
                posing,
                posing.election.text(),
                posing.setup);

        String own = honest.underOwnKey();
        toVoter("other-key", NOT_IN_LOG, "refused", honest, own, honest.setup);
        OperatedElection second = election("{}");
        toVoter(
                        "record-in-no-log",
                        NOT_IN_LOG,
                        "refused",
                        honest,
                        second.election.text(),
                        second.setup)
                .answering(
                        HostileCase.PROPOSAL + "/ballot/credential",
                        handed(second, second.election.text(), second.setup));
        toVoter("unsigned-log", NOT_IN_LOG, "refused", honest, honest.election.text(), honest.setup)
                .answering("/log/keys", new SignedLog().answers().get("/log/keys"));
        toVoter(
                "logged-key-of-no-trustees",
                "not that of the trustees",
                "refused",
                honest,
                own,
                honest.vote.append(honest.setupOf(own)));
        OperatedElection more =
                new OperatedElection(log.fork(), "{}", group, Scalars.random(), Scalars.random());
        toVoter(
                "further-key-holder",
                "not held by the server and one group",
                "refused",
                more,
                more.election.text(),
                more.setup);
    }

    private HostileCase toVoter(
            String name,
            String says,
            String page,
            OperatedElection election,
            String text,
            String setup) {
        SignedLog shown = election.vote.log;
        LogEntry published = election.vote.shown.getFirst();
        LogEntry entry = new LogEntry(OperatedVote.ID, Sha256.hex(setup));
        all.add(
                HostileCase.of("voter-" + name, says, page, shown)
                        .answering(HostileCase.PROPOSAL, election.vote.proposal())
                        .answering(
                                HostileCase.PROPOSAL + "/ballot/credential",
                                handed(election, text, setup))
                        .answering(SignedLog.proofPath(published), shown.proof(published))
                        .answering(
                                SignedLog.proofPath(entry),
                                shown.proof(
                                        shown.entries.contains(entry)
                                                ? entry
                                                : shown.entries.getLast())));
        return all.getLast();
    }

    private static JsonNode handed(OperatedElection election, String text, String setup) {
        return Messages.object()
                .put("election", text)
                .put("credential", OperatedElection.credential(ADA).text())
                .put("trustees", election.trustees)
                .put("setup", setup)
                .put("published", election.vote.records.getFirst());
    }

    private void toTrustees() {
        OperatedElection honest = ForgedArchives.voted(election("{}"));
        toTrustee("honest", "the totals of 3 ballots is sent", "", honest);
        OperatedElection one = election("{}").cast(BOB, 2).close();
        toTrustee("second-totals", "opened other totals", "twice", one)
                .knowing("after", "trustee-honest");
        toTrustee(
                "other-log-key",
                "signed by another key",
                "new-key",
                ForgedArchives.voted(
                        new OperatedElection(new SignedLog(), "{}", group, Scalars.random())));
        toTrustee("still-running", "the vote runs until", "time", honest)
                .knowing("now", OperatedVote.END.minusSeconds(3_600));
        toTrustee("long-over", "more than 14 days ago", "time", honest)
                .knowing("now", OperatedVote.END.plus(Duration.ofDays(16)));
        toTrustee(
                "too-few-ballots",
                "too few have voted",
                "few",
                election("{\"leastBallots\":\"3\"}").cast(ADA, 1).cast(CEM, 2).close());
        toTrustee(
                "quorum-missed",
                "too few have voted",
                "few",
                election(ForgedArchives.QUORUM_OF_FIVE).cast(CEM, 2).close());
        toTrustee(
                "new-vote-in-first-format",
                "has the log's first format",
                "checks",
                ForgedArchives.voted(
                        new OperatedElection(
                                OperatedElection.secretVote(log.fork(), "{}").inFormat1(),
                                group,
                                Scalars.random())));

        OperatedElection cut = election("{}").cast(ADA, 1);
        cut.vote.ballots.clear();
        cut.vote.hide("BALLOT").shown.subList(3, 5).clear();
        toTrustee(
                "ballots-left-out",
                "the archive leaves it out",
                "checks",
                cut.cast(BOB, 2).close());
        toTrustee("not-in-the-public-log", "has forked", "checks", one)
                .answers()
                .putAll(honest.vote.log.answers());
        toTrustee(
                "further-key-holder",
                "not held by the server and one group",
                "checks",
                ForgedArchives.voted(
                        new OperatedElection(
                                log.fork(), "{}", group, Scalars.random(), Scalars.random())));
        KeyCeremony strangers = KeyCeremony.under(log.key().fingerprint());
        toTrustee(
                "group-of-strangers",
                "of no trustee of this vote",
                "group",
                ForgedArchives.voted(
                        new OperatedElection(log.fork(), "{}", strangers, Scalars.random())));
        KeyCeremony puppets =
                KeyCeremony.of(
                        List.of(
                                group.seeds().getFirst(),
                                TrusteeSeed.random(),
                                TrusteeSeed.random()),
                        log.key().fingerprint());
        toTrustee(
                        "second-ceremony",
                        "other trustees than the group that you know",
                        "group",
                        ForgedArchives.voted(
                                new OperatedElection(log.fork(), "{}", puppets, Scalars.random())))
                .knowing("after", "trustee-honest")
                .answering(
                        HostileCase.PROPOSAL + "/secret/share",
                        Messages.object().put("share", puppets.encryptedShares().getFirst()));
    }

    private HostileCase toTrustee(
            String name, String says, String page, OperatedElection election) {
        all.add(
                HostileCase.of("trustee-" + name, says, page, election.vote.log)
                        .knowing("code", group.seeds().getFirst().text())
                        .knowing("now", OperatedVote.END.plusSeconds(60))
                        .answering(HostileCase.PROPOSAL, election.vote.proposal())
                        .answering(
                                HostileCase.PROPOSAL + "/secret/share",
                                Messages.object().put("share", group.encryptedShares().getFirst()))
                        .answering(
                                HostileCase.PROPOSAL + "/ballots/export/encrypted-archive",
                                HostileCase.zip(election.files())));
        return all.getLast();
    }

    private void inMeetings() {
        OperatedElection extended = election("{\"ending\":{\"chair\":true}}");
        toVoter(
                        "honest-extended-by-chair",
                        "ballotHash",
                        "",
                        extended,
                        extended.election.text(),
                        extended.setup)
                .answering(
                        HostileCase.PROPOSAL,
                        extended.vote.proposal().put("endsAt", "2027-02-01T00:00:00Z"));
        toTrustee(
                        "honest-after-late-paper",
                        "the totals of 3 ballots is sent",
                        "",
                        ForgedCounts.elected(
                                        new OperatedMeeting(log.fork()), group, 4, ADA, BOB, CEM)
                                .election)
                .knowing("now", OperatedVote.START.plus(Duration.ofDays(20)));
        toTrustee(
                "one-ballot-behind-an-urn",
                "too few have voted",
                "few",
                ForgedCounts.elected(new OperatedMeeting(log.fork()), group, 4, CEM).election);
    }

    private OperatedElection election(String rules) {
        return new OperatedElection(log.fork(), rules, group, Scalars.random());
    }
}
