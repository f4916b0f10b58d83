package com.rechain.dao.user.support.signin;

import static io.restassured.RestAssured.given;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.user.support.Person;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import java.util.Map;
import java.util.UUID;

/** A browser that has got a message for a wallet to sign. */
public record WalletVisit(String message, String cookie, String network) {
    public static final String COOKIE = "dao_wallet";
    private static final String PATH = "/api/v1/auth/wallet";

    public static Response challenge(long chainId, String address, String cookie) {
        return given().contentType(ContentType.JSON)
                .cookie(COOKIE, cookie)
                .body(Map.of("chainId", chainId, "address", address))
                .post(PATH + "/challenge");
    }

    public static WalletVisit begin(String address) {
        Response response = challenge(LocalChain.ID, address, "none");
        response.then().statusCode(200);
        return new WalletVisit(
                response.path("message"), response.cookie(COOKIE), Person.anAddress());
    }

    public static Person signedIn(Signer key) {
        WalletVisit visit = begin(key.address());
        return visit.person(visit.signedBy(key));
    }

    public Response signedBy(Signer key) {
        return finish(key.signMessage(message));
    }

    public Response finish(String signature) {
        return given().contentType(ContentType.JSON)
                .cookie(COOKIE, cookie)
                .header("X-Forwarded-For", network)
                .body(Map.of("message", message, "signature", signature, "locale", "de"))
                .post(PATH);
    }

    public Person person(Response signedIn) {
        signedIn.then().statusCode(200);
        return new Person(
                UUID.fromString(signedIn.path("user.id")),
                signedIn.path("user.handle"),
                signedIn.path("user.email"),
                signedIn.path("accessToken"),
                signedIn.cookie(Person.COOKIE),
                network);
    }
}
