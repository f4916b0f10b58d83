package com.rechain.dao.tally.verify.hostile;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.verify.SecretMain;
import com.rechain.dao.test.chain.ProviderProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Against a real node, only an honest vote of holders is verified, and a failing node gives no
 * verdict.
 */
class AnvilForgeriesIT {

    /** The cases that are recorded for the browser's code, with its findings. */
    private static final Map<String, String> RECORDED =
            Map.ofEntries(
                    entry("honest", ""),
                    entry("honest-secret", ""),
                    entry("honest-both-types", ""),
                    entry("forged-ballot", "ballot"),
                    entry("other-time-of-balances", "ballot"),
                    entry("signature-in-capitals", "ballot"),
                    entry("signature-before-the-electorate", "ballot"),
                    entry("unsigned-ballot", "ballot"),
                    entry("other-signature-shown", "ballot"),
                    entry("stripped-from-the-rules", "ballot"),
                    entry("id-of-no-address", "electorate"),
                    entry("excluded-holder", "electorate"),
                    entry("partial-delegation", "electorate"),
                    entry("later-block", "electorate"));

    @TempDir private static Path folder;
    @AutoClose private static AnvilCommunity community;

    @AutoClose private final StandIn platform = new StandIn();
    @AutoClose private final ProviderProxy node = ProviderProxy.inFrontOf(community.chain);
    private final AnvilVote vote = new AnvilVote(community);
    private HostileCase shown;

    @BeforeAll
    static void startTheChain() {
        community = new AnvilCommunity(folder);
    }

    static Stream<AnvilForgery> inTheArchive() {
        return AnvilForgery.inTheArchive(community);
    }

    static Stream<AnvilForgery> aboutTheChain() {
        return AnvilForgery.aboutTheChain(community);
    }

    @ParameterizedTest
    @ValueSource(strings = {"honest", "honest-secret", "honest-both-types"})
    void anHonestVoteIsVerifiedOnlyWithANode(String name) throws Exception {
        if (name.equals("honest")) {
            vote.ofOlderType.addAll(vote.signers.keySet());
        } else if (name.equals("honest-both-types")) {
            vote.ofOlderType.addAll(List.of(community.bob.address(), community.sold.address()));
        }
        show(name.contains("secret") ? vote.holdInSecret() : vote.hold());
        Path receipt =
                Files.writeString(
                        folder.resolve("receipt.json"),
                        vote.receiptOf(vote.ballots.get(vote.idOf(community.sold))));

        assertEnds(verify(), 3, "\nCHAIN NOT CHECKED: ");
        assertEnds(
                verify("--rpc", node.url(), "--scan", "--strict", "--receipt", receipt),
                0,
                "\nVERIFIED: ",
                "the voters held 98.9",
                "Rounding to 0 decimals has taken ",
                "The weights are the balances of " + community.frozen.time(),
                " 100 tokens had no vote: they belonged to addresses that the rules exclude",
                " 2 tokens had no vote: they belonged to holders below the minimum",
                "your receipt was counted",
                "31337:" + Address.of(community.token.address()).checksummed());
        record(name, "CHAIN NOT CHECKED: ");
    }

    @ParameterizedTest
    @MethodSource("inTheArchive")
    void aLieInTheArchiveNeedsNoNode(AnvilForgery forgery) throws Exception {
        show(forgery.hold(vote));

        record(forgery.name(), assertFails(verify(), forgery));
        assertFails(verify("--rpc", community.chain.url()), forgery);
    }

    @ParameterizedTest
    @MethodSource("aboutTheChain")
    void aLieAboutTheChainIsFoundByANode(AnvilForgery forgery) throws Exception {
        show(forgery.hold(vote));

        assertEnds(verify(), 3, "\nCHAIN NOT CHECKED: ");
        assertFails(verify("--rpc", community.chain.url(), "--scan"), forgery);
    }

    @Test
    void theVerdictNamesRoundingThatCanDecideTheOutcome() throws Exception {
        vote.open().cast(vote.idOf(community.ada), "3");
        show(vote.certify().files());

        assertEnds(
                verify("--rpc", node.url(), "--scan"),
                0,
                "Margin: 1. ",
                " tokens from the holders. That can decide the outcome.");
    }

    @Test
    void withoutAScanALeftOutHolderIsALimit() throws Exception {
        vote.own.remove(community.cem.address());
        show(vote.hold());

        assertEnds(
                verify("--rpc", node.url(), "--strict"),
                4,
                "WITH LIMITS",
                "no holder is missing: 9.9");
    }

    @Test
    void aSupplyThatIsAccountedForNeedsNoScan() throws Exception {
        vote.token.put("minimum", "0").put("delegation", "NONE");
        vote.delegates.clear();
        community.smallHolders.forEach(holder -> vote.own.put(holder, 1));
        show(vote.hold());

        assertEnds(
                verify("--rpc", node.failMethod("eth_getLogs").url(), "--strict"),
                0,
                "\nVERIFIED: ");
    }

    @Test
    void aFailingNodeGivesNoVerdict() throws Exception {
        show(vote.hold());

        List<Runnable> faults =
                List.of(
                        node::down,
                        node::rateLimit,
                        node::truncateAnswers,
                        node::emptyCalls,
                        node::withoutFinalized,
                        () -> node.keepStates(2),
                        () -> node.cutLogs(0),
                        () -> node.failMethod("eth_getLogs").failMethod("eth_getBlockReceipts"));
        for (Runnable fault : faults) {
            node.reset();
            fault.run();
            assertNoVerdict("Cannot verify against the chain.");
        }
    }

    @Test
    void aNodeThatFailsAtAnyCallGivesNoVerdict() throws Exception {
        show(vote.hold());
        verify("--rpc", node.url(), "--scan");
        int calls = node.calls("eth_call");

        assertThat(calls).isGreaterThan(5);
        for (int answered = 0; answered < calls; answered++) {
            node.reset().failAfter("eth_call", answered);
            assertNoVerdict("error -32603");
        }
    }

    @Test
    void aLimitedNodeOrASecondOneIsEnough() throws Exception {
        show(vote.hold());

        assertEnds(
                verify("--rpc", node.limitRange(5).cutLogs(1).url(), "--scan"), 0, "\nVERIFIED: ");
        assertEnds(
                verify("--rpc", node.cutLogs(0).url(), "--rpc", community.chain.url(), "--scan"),
                0,
                "\nVERIFIED: ");
    }

    @Test
    void aVoteOfAnotherChainGetsNoVerdict() throws Exception {
        vote.token.put("chainId", "1");
        show(vote.hold());

        assertNoVerdict("on chain 1: node 1 is on chain 31337");
    }

    @Test
    void aBlockThatIsNotFinalGetsNoVerdict() throws Exception {
        vote.block = community.chain.latest();
        vote.start = vote.block.time().plusSeconds(AnvilCommunity.LEAD_SECONDS);
        vote.end = vote.scheduledEnd = vote.start.plusSeconds(60);
        vote.voters.clear();
        show(vote.hold());

        assertNoVerdict("not final");
    }

    @Test
    void aVoteOfMembersDoesNotPassForOneOfHolders() throws Exception {
        show(ForgedArchives.voted(new OperatedVote(vote.log, "{}")).certify().files());

        assertNoVerdict("--rpc is for a vote of token holders");
        assertEnds(verify("--token", "31337:" + community.token.address()), 1, "has no token");
    }

    @Test
    void anAuditorCanNameTheToken() throws Exception {
        show(vote.hold());

        assertEnds(verify("--token", "31337:" + community.token.address()), 3, "CHAIN NOT CHECKED");
        assertEnds(verify("--token", "1:" + community.token.address()), 1, "You expect the token");
        assertEnds(verify("--token", "31337:" + community.treasury), 1, "You expect the token");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTrusteeWithANodeOpensOnlyAnHonestVote(boolean isHonest, @TempDir Path memory)
            throws Exception {
        vote.signAsContract(
                community.sold,
                isHonest ? community.ada : community.operator,
                community.duringVote);
        KeyCeremony group = KeyCeremony.under(vote.log.key().fingerprint());
        show(vote.closeInSecret(group).files());
        shown.answering(
                        HostileCase.PROPOSAL + "/ballots/export/encrypted-archive",
                        shown.answers().get(HostileCase.ARCHIVE))
                .answering(
                        HostileCase.PROPOSAL + "/secret/share",
                        Messages.object().put("share", group.encryptedShares().getFirst()));
        Path sheet = Files.writeString(memory.resolve("sheet"), group.seeds().getFirst().text());
        var device =
                new SecretMain.Device(memory, Clock.fixed(vote.end, ZoneOffset.UTC), _ -> true);

        StandIn.Ran ran =
                StandIn.secret(
                        device,
                        "open",
                        platform.serve(shown.answers()),
                        sheet,
                        "--rpc",
                        node.url());

        assertThat(platform.sent).as(ran.output()).hasSize(isHonest ? 1 : 0);
    }

    private void show(Map<String, String> archive) {
        shown =
                HostileCase.of("", "", "", vote.log)
                        .answering(HostileCase.ARCHIVE, HostileCase.zip(archive));
    }

    private StandIn.Ran verify(Object... options) throws InterruptedException {
        return StandIn.verify(
                Stream.concat(Stream.of(platform.serve(shown.answers())), Stream.of(options))
                        .toArray());
    }

    private void record(String name, String says) throws IOException {
        Path cases = Path.of("../../contracts/hostile");
        if (RECORDED.containsKey(name)
                && Boolean.getBoolean("dao.contracts.update")
                && Files.notExists(cases.resolve("token-" + name + ".zip"))) {
            new HostileCase("token-" + name, shown.known(), shown.answers())
                    .knowing("says", says)
                    .knowing("page", RECORDED.get(name))
                    .write(cases);
        }
    }

    private void assertNoVerdict(String cause) throws InterruptedException {
        StandIn.Ran ran = verify("--rpc", node.url(), "--scan");
        assertEnds(ran, 2, cause);
        assertThat(ran.output()).doesNotContain("VERIFIED", "WRONG", ProviderProxy.SECRET);
    }

    /** Returns the first discrepancy. */
    private static String assertFails(StandIn.Ran ran, AnvilForgery forgery) {
        assertEnds(ran, 1, "\nFAILED: ");
        List<String> wrong = ran.output().lines().filter(line -> line.startsWith("WRONG")).toList();
        assertThat(wrong).allMatch(Pattern.compile(forgery.says()).asPredicate());
        return wrong.getFirst();
    }

    private static void assertEnds(StandIn.Ran ran, int status, String... words) {
        assertThat(ran.output()).contains(words);
        assertThat(ran.status()).as(ran.output()).isEqualTo(status);
    }
}
