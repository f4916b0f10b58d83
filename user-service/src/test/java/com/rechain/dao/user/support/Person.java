package com.rechain.dao.user.support;

import static io.restassured.RestAssured.given;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** A person with an account, signed in from a network address of their own. */
public record Person(
        UUID id,
        String handle,
        String email,
        String accessToken,
        String refreshToken,
        String address) {
    public static final String PASSWORD = "tea with the difference engine";
    public static final String COOKIE = "dao_refresh";

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Registers a new person and signs them in. */
    public static Person create() {
        String handle = newHandle();
        String email = handle + "@example.org";
        Response registered = register(handle, email);
        registered.then().statusCode(201);
        String address = anAddress();
        Response signedIn = signIn(email, PASSWORD, address);
        signedIn.then().statusCode(200);
        return new Person(
                UUID.fromString(text(registered, "id")),
                handle,
                email,
                text(signedIn, "accessToken"),
                signedIn.cookie(COOKIE),
                address);
    }

    /** A field of a response. {@code Response.path} would compile a Groovy script for it. */
    private static String text(Response response, String field) {
        try {
            return JSON.readTree(response.asString()).required(field).asText();
        } catch (JsonProcessingException e) {
            throw new AssertionError("The response is not JSON: " + response.asString(), e);
        }
    }

    public static String newHandle() {
        return "p-" + Long.toUnsignedString(ThreadLocalRandom.current().nextLong(), 36);
    }

    /** A network address for one person alone, because failures are counted by address. */
    public static String anAddress() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return "203.%d.%d.%d"
                .formatted(random.nextInt(256), random.nextInt(256), random.nextInt(256));
    }

    public static Response register(String handle, String email) {
        return given().contentType(ContentType.JSON)
                .body(
                        Map.of(
                                "email", email,
                                "handle", handle,
                                "displayName", "Person " + handle,
                                "password", PASSWORD))
                .post("/api/v1/auth/register");
    }

    public static Response signIn(String email, String password, String address) {
        return given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", address)
                .body(Map.of("email", email, "password", password))
                .post("/api/v1/auth/login");
    }

    /** A request that carries this person's access token. */
    public RequestSpecification asks() {
        return given().header("Authorization", "Bearer " + accessToken)
                .header("X-Forwarded-For", address);
    }

    /** A request with a JSON body that carries this person's access token. */
    public RequestSpecification sends(Object body) {
        return asks().contentType(ContentType.JSON).body(body);
    }

    /** Creates a space and returns its id. */
    public UUID founds(String visibility) {
        Response space =
                sends(Map.of("slug", newHandle(), "name", "A space", "visibility", visibility))
                        .post("/api/v1/spaces");
        space.then().statusCode(201);
        return UUID.fromString(text(space, "id"));
    }

    /** Adds a member without an address, and returns their id. */
    public UUID adds(UUID space, Map<String, ?> member) {
        Response added = sends(member).post("/api/v1/spaces/{id}/addressless-members", space);
        added.then().statusCode(201);
        return UUID.fromString(text(added, "userId"));
    }

    public Response joins(UUID space) {
        return asks().post("/api/v1/spaces/{id}/join", space);
    }

    public Response puts(UUID space, Person member, Map<String, ?> change) {
        return sends(change).put("/api/v1/spaces/{space}/members/{user}", space, member.id());
    }

    /** Exchanges a refresh token as this person's program would. */
    public Response refreshes(String refreshToken) {
        return given().cookie(COOKIE, refreshToken)
                .header("X-Requested-With", "test")
                .header("X-Forwarded-For", address)
                .post("/api/v1/auth/refresh");
    }
}
