package com.rechain.dao.voting.support;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.test.fake.FakeToken;
import io.restassured.http.ContentType;
import io.restassured.response.Response;

/** A holder who votes without a sign-in. Its signer shares no code with the service. */
public record WalletClient(Signer key) {
    public static WalletClient holding(FakeToken token, long wholeTokens) {
        WalletClient holder = new WalletClient(Signer.random());
        token.hold(holder.address(), wholeTokens);
        return holder;
    }

    public String address() {
        return key.address();
    }

    public VoterClient signedIn() {
        return VoterClient.of(FakeToken.idOf(address()));
    }

    /** A request without revision and signature. */
    public ObjectNode ballot(String choice) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("voter", address())
                .set("choice", StrictJson.parse(choice).orElseThrow());
    }

    public ObjectNode sign(Proposal proposal, String choice) {
        return sign(proposal, ballot(choice));
    }

    public ObjectNode sign(Proposal proposal, ObjectNode ballot) {
        JsonNode data = typedData(proposal, ballot);
        return ballot.deepCopy()
                .put("revision", data.at("/message/revision").intValue())
                .put("signature", key.signTypedData(data));
    }

    public Response cast(Proposal proposal, String choice) {
        return put(proposal, sign(proposal, choice));
    }

    public static JsonNode typedData(Proposal proposal, ObjectNode ballot) {
        Response response = askTypedData(proposal, ballot);
        assertThat(response.statusCode()).as(response.asString()).isEqualTo(200);
        return StrictJson.parse(response.asString()).orElseThrow().path("typedData");
    }

    public static Response askTypedData(Proposal proposal, ObjectNode ballot) {
        return given().contentType(ContentType.JSON)
                .body(ballot.toString())
                .post("/api/v1/proposals/{id}/ballot/typed-data", proposal.id());
    }

    /** Every request has the same idempotency key, which must make no difference. */
    public static Response put(Proposal proposal, ObjectNode ballot) {
        return given().contentType(ContentType.JSON)
                .header("Idempotency-Key", "the-same")
                .body(ballot.toString())
                .put("/api/v1/proposals/{id}/ballot", proposal.id());
    }
}
