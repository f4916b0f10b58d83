package com.rechain.dao.voting.token.ballot;

import static com.rechain.dao.voting.support.WalletClient.askTypedData;
import static com.rechain.dao.voting.support.WalletClient.put;
import static com.rechain.dao.voting.support.WalletClient.typedData;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.signature.Signatures;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeToken;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.security.TestTokens;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import com.rechain.dao.voting.support.WalletClient;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Only the holder's signature of this very ballot casts it, and only once. */
@QuarkusTest
class SignedBallotIT {
    FakeUserService users;

    @Inject Votes votes;
    @Inject Ledger ledger;

    private FakeSpace space;
    private FakeToken token;
    private WalletClient ada;

    @BeforeEach
    void aTokenWithAHolder() {
        space = users.aSpace();
        token = users.aToken(space);
        ada = WalletClient.holding(token, 40);
    }

    @Test
    void aHolderSignsTheWordsAndIsListedByAddress() {
        Proposal proposal = open("");
        ObjectNode ballot =
                ada.ballot("2")
                        .put("reason", "Too\fdear")
                        .put("voter", Address.of(ada.address()).checksummed());
        JsonNode message = typedData(proposal, ballot).path("message");
        ObjectNode signed = ada.sign(proposal, ballot);
        String hash =
                HexFormat.of().formatHex(Sha256.of(Hex.bytes(signed.path("signature").asText())));

        put(proposal, signed)
                .then()
                .statusCode(201)
                .header("Receipt-Signature", notNullValue())
                .body(
                        "weight",
                        equalTo("40"),
                        "signatureHash",
                        equalTo(hash),
                        "signatureBlock",
                        nullValue());

        assertThat(Stream.of("title", "choice", "reason").map(name -> message.path(name).asText()))
                .containsExactly("A title", "Against", "Too\ndear");
        assertThat(token.signatureChecks()).isZero();
        VoterClient reader = ada.signedIn();
        reader.get("/ballots", proposal).then().body("items[0].address", equalTo(ada.address()));
        assertThat(reader.get("/ballots/export", proposal).asString())
                .contains("ballotHash,address", ada.address());
        assertThat(reader.get("/ballot/status", proposal).asString())
                .contains(
                        hash,
                        reader.get("/electorate/" + reader.userId(), proposal)
                                .<String>path("leafHash"));
    }

    @Test
    void aHolderSignsTheTokenAndTheTimeOfTheBalances() {
        Proposal proposal = open("");
        TokenRule rule =
                TokenRule.parse(StrictJson.parse(token.rule()).orElseThrow()).orElseThrow();

        JsonNode message = typedData(proposal, ada.ballot("1")).path("message");

        assertThat(
                        Stream.of("chainId", "token", "balancesAt")
                                .map(name -> message.path(name).asText()))
                .containsExactly(
                        Long.toString(rule.chainId()),
                        rule.contract(),
                        proposal.startsAt()
                                .minusSeconds(rule.leadSeconds())
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString());
        ObjectNode earlier = (ObjectNode) typedData(proposal, ada.ballot("1"));
        earlier.withObjectProperty("message").put("balancesAt", "2020-01-01T00:00:00Z");
        put(
                        proposal,
                        ada.ballot("1")
                                .put("revision", 1)
                                .put("signature", ada.key().signTypedData(earlier)))
                .then()
                .body("code", equalTo("invalid-signature"));
    }

    @Test
    void keysAndContractsCanSignTheTypeWithoutTheToken() {
        WalletClient safe = WalletClient.holding(token, 7);
        Proposal proposal = open("");
        token.acceptSignature(safe.address(), Hex.of(hashWithoutToken(proposal, safe)), "0xab");

        Map.of(ada, ada.key().sign(hashWithoutToken(proposal, ada)), safe, "0xab")
                .forEach((holder, signature) ->
                        put(
                                        proposal,
                                        holder.ballot("1")
                                                .put("revision", 1)
                                                .put("signature", signature))
                                .then()
                                .statusCode(201));
    }

    @Test
    void anOldOrMalleatedSignatureChangesNothing() {
        Proposal proposal = open("");
        ObjectNode first = ada.sign(proposal, "1");
        String receipt = put(proposal, first).then().statusCode(201).extract().asString();
        for (ObjectNode same :
                List.of(first, malleated(first), first.deepCopy().put("reason", ""))) {
            put(proposal, same).then().statusCode(200).body(equalTo(receipt));
        }

        ada.cast(proposal, "2").then().statusCode(200).body("revision", equalTo(2));

        for (ObjectNode old : List.of(first, malleated(first))) {
            put(proposal, old)
                    .then()
                    .statusCode(409)
                    .header("Signature-Refused", nullValue())
                    .body("code", equalTo("wrong-revision"), "revision", equalTo(3));
        }
        assertThat(ledger.revisions(proposal.id())).isEqualTo(2);
        assertThat(ledger.keys(proposal.id())).isZero();
    }

    @Test
    void forgeriesAreMarkedForTheGatewayAndDoNotLockTheHolderOut() {
        WalletClient bob = WalletClient.holding(token, 1);
        Proposal proposal = open("");
        ObjectNode signed = ada.sign(proposal, "1");

        for (ObjectNode forged :
                List.of(
                        signed.deepCopy().put("choice", 2),
                        signed.deepCopy().put("reason", "Paid"),
                        signed.deepCopy().put("revision", 2),
                        signed.deepCopy().put("voter", bob.address()),
                        signed.deepCopy().put("signature", "0x"),
                        bob.sign(proposal, ada.ballot("1")),
                        ada.sign(open(""), "1"))) {
            put(proposal, forged)
                    .then()
                    .statusCode(403)
                    .header("Signature-Refused", "true")
                    .body("code", equalTo("invalid-signature"));
        }

        bob.signedIn()
                .put(proposal, signed.toString())
                .then()
                .statusCode(201)
                .body("weight", equalTo("40"));
    }

    @Test
    void aSignInCannotVoteForAWalletNorASignatureInAnOrdinaryVote() {
        Proposal proposal = open("");
        FakeSpace club = users.aSpace();
        VoterClient member = VoterClient.of(club.aMember(1));
        Proposal ordinary = votes.open(Proposal.running(club.id()));
        ObjectNode signed = ada.sign(proposal, "1");

        ada.signedIn()
                .cast(proposal, 1)
                .then()
                .statusCode(403)
                .body("code", equalTo("signature-required"));
        put(proposal, ada.ballot("1")).then().body("code", equalTo("signature-required"));
        UUID id = ada.signedIn().userId();
        VoterClient link = new VoterClient(id, TestTokens.ofBallotLink(id, proposal.id()));
        link.cast(proposal, 1).then().body("code", equalTo("signature-required"));
        link.cast(ordinary, 1).then().statusCode(403).body("code", equalTo("forbidden"));
        put(ordinary, signed).then().statusCode(401);
        put(Proposal.running(space.id()), signed).then().statusCode(404);
        member.put(ordinary, signed.toString())
                .then()
                .statusCode(422)
                .body("errors[0].rule", equalTo("token-vote"));
        askTypedData(ordinary, ada.ballot("1")).then().statusCode(409);
        askTypedData(proposal, ada.ballot("4")).then().statusCode(422);
        askTypedData(proposal, ada.ballot("1").without("voter")).then().statusCode(400);
        assertThat(ledger.revisions(proposal.id()) + ledger.revisions(ordinary.id())).isZero();
    }

    @Test
    void aHolderWithoutAVoteIsToldBlockBalanceAndReasonAndNoNodeIsAsked() {
        token.minimum(5);
        WalletClient small = WalletClient.holding(token, 4);
        Proposal proposal = open("");
        ObjectNode signed = small.sign(proposal, "1");

        for (ObjectNode ballot : List.of(signed, signed.deepCopy().put("signature", "0x"))) {
            put(proposal, ballot)
                    .then()
                    .statusCode(403)
                    .header("Signature-Refused", "true")
                    .body(
                            "code",
                            equalTo("not-eligible"),
                            "reason",
                            equalTo("BELOW_MINIMUM"),
                            "balance",
                            equalTo("4" + "0".repeat(18)),
                            "block.hash",
                            equalTo(FakeToken.BLOCK_HASH),
                            "detail",
                            containsString(FakeToken.BLOCK_NUMBER + " of " + FakeToken.BLOCK_TIME));
        }
        assertThat(token.signatureChecks()).isZero();
    }

    @Test
    void aHiddenVoteTellsTheRevisionOnlyToItsHolder() {
        Proposal proposal = open(",\"visibility\":\"HIDDEN_UNTIL_CLOSE\"");
        ada.cast(proposal, "1").then().statusCode(201);

        ObjectNode second = ada.sign(proposal, "2");

        assertThat(second.path("revision").intValue()).isOne();
        put(proposal, second).then().statusCode(409).body("revision", equalTo(2));
        put(proposal, second.deepCopy().put("choice", 1))
                .then()
                .body("code", equalTo("invalid-signature"));
        ada.signedIn()
                .with()
                .body(ada.ballot("2").toString())
                .post("/api/v1/proposals/{id}/ballot/typed-data", proposal.id())
                .then()
                .body("typedData.message.revision", equalTo(2));
        put(proposal, ada.sign(proposal, second.put("revision", 2))).then().statusCode(200);
    }

    @Test
    void onlyTheNewBallotOfAContractNeedsANode() {
        WalletClient safe = WalletClient.holding(token, 7);
        Proposal proposal = open("");
        String longest = "0x" + "ab".repeat(Signatures.MOST_BYTES);
        ObjectNode ballot = safe.ballot("1").put("revision", 1).put("signature", longest);
        token.acceptSignature(
                safe.address(), Hex.of(Signer.hashTypedData(typedData(proposal, ballot))), longest);

        token.failNodes(true);
        put(proposal, ballot)
                .then()
                .statusCode(424)
                .header("Retry-After", "3")
                .body("code", equalTo("chain-unavailable"));
        ada.cast(proposal, "1").then().statusCode(201);

        token.failNodes(false);
        String receipt =
                put(proposal, ballot)
                        .then()
                        .statusCode(201)
                        .body("signatureBlock", equalTo(String.valueOf(FakeToken.SIGNATURE_BLOCK)))
                        .extract()
                        .asString();

        token.failNodes(true);
        votes.cancel(proposal);
        put(proposal, ballot).then().statusCode(200).body(equalTo(receipt));
        put(proposal, ballot.put("signature", "0x")).then().body("code", equalTo("state-conflict"));
    }

    private static byte[] hashWithoutToken(Proposal proposal, WalletClient holder) {
        JsonNode data = typedData(proposal, holder.ballot("1"));
        Set<String> added = Set.of("chainId", "token", "balancesAt");
        ((ArrayNode) data.at("/types/Ballot"))
                .removeIf(field -> added.contains(field.path("name").asText()));
        return Signer.hashTypedData(data);
    }

    private Proposal open(String moreRules) {
        return votes.open(
                Proposal.running(space.id())
                        .ruledBy("{\"token\":" + token.rule() + moreRules + "}"));
    }

    /** The other valid signature of the same key: -s, with the other v as a Ledger writes it. */
    private static ObjectNode malleated(ObjectNode ballot) {
        String signature = ballot.path("signature").asText();
        BigInteger s =
                CustomNamedCurves.getByName("secp256k1")
                        .getN()
                        .subtract(new BigInteger(signature.substring(66, 130), 16));
        return ballot.deepCopy()
                .put(
                        "signature",
                        "%s%064x%s"
                                .formatted(
                                        signature.substring(0, 66),
                                        s,
                                        signature.endsWith("1b") ? "01" : "00"));
    }
}
