package com.rechain.dao.user.spaces.token;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static com.rechain.dao.user.support.TokenApi.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.test.chain.SharedChain;
import com.rechain.dao.user.identity.contact.Contacts;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.TokenApi;
import com.rechain.dao.user.support.signin.WalletVisit;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What others see of a holder: name, role, statement and whole weight. */
@QuarkusTest
class HolderProfileIT {

    @Inject Contacts contacts;

    private final Signer key = Signer.random();
    private final String wallet = Address.of(key.address()).hex();
    private Person owner;
    private Person holder;
    private UUID space;

    @BeforeEach
    void aDelegateWhoFollows() {
        owner = Person.create();
        holder = WalletVisit.signedIn(key);
        TokenApi api = TokenApi.minted(Map.of(wallet, 80, address(1), 4));
        api.token().delegate(Map.of(address(1), wallet));
        SharedChain.get().finalizeAll();
        api.read();
        space = api.space(owner, Map.of());
        holder.joins(space).then().statusCode(201);
    }

    @Test
    void aChosenNameStaysAndOthersGetItWithTheAddress() {
        change("displayName", "Core team").statusCode(200);

        get("/members?q=Core").body("items.displayName", contains("Core team"));
        assertThat(contacts.findActive(List.of(holder.id())).getFirst().walletAddress())
                .isEqualTo(wallet);
        assertThat(fresh(owner.asks()).get("/api/v1/spaces/{id}/members/export", space).asString())
                .contains(",wallet\r\n", ",Core team,", "," + wallet + "\r\n");

        owner.puts(space, holder, Map.of("role", "ADMIN")).then().statusCode(200);
        Person invited = Person.create();
        holder.sends(Map.of("handle", invited.handle()))
                .post("/api/v1/spaces/{id}/invitations", space)
                .then()
                .statusCode(201);
        String label = wallet.substring(0, 6) + "…" + wallet.substring(38) + " · Core team";
        fresh(invited.asks())
                .get("/api/v1/users/me/invitations")
                .then()
                .body("items.invitedBy", contains(label));
    }

    @Test
    void theOverviewFollowsTheAdmins() {
        get("/overview").body("admins", contains(owner.id().toString()));

        owner.puts(space, holder, Map.of("role", "ADMIN")).then().statusCode(200);
        get("/overview")
                .body("admins", containsInAnyOrder(owner.id().toString(), holder.id().toString()));

        owner.puts(space, holder, Map.of("role", "MEMBER")).then().statusCode(200);
        get("/overview").body("admins", contains(owner.id().toString()));
    }

    @Test
    void aDelegateHasTheWholeWeightAndAStatementUntilTheAccountCloses() {
        change("statement", "x".repeat(1001)).statusCode(400);
        change("statement", "Thrift.").body("statement", equalTo("Thrift."));
        change("statement", " ").body("statement", nullValue());
        change("statement", "Audits first.").statusCode(200);

        get("/delegates").body("items.weight", contains("84"));
        get("/delegates/" + holder.id())
                .body("weight", equalTo("84"), "statement", equalTo("Audits first."));

        holder.asks().delete("/api/v1/users/me").then().statusCode(204);
        WalletVisit.signedIn(key);
        get("/delegates/" + holder.id()).body("statement", nullValue());
    }

    private ValidatableResponse change(String field, String value) {
        return holder.sends(Map.of(field, value))
                .header("If-Match", "*")
                .patch("/api/v1/users/me")
                .then();
    }

    private ValidatableResponse get(String path) {
        return fresh().get("/api/v1/spaces/" + space + path).then().statusCode(200);
    }
}
