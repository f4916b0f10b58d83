package com.rechain.dao.user.identity.token;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.request.IfNoneMatch;
import io.smallrye.common.annotation.NonBlocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jose4j.jwk.JsonWebKey.OutputControlLevel;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.Use;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jspecify.annotations.Nullable;

/** Publishes the keys that verify access tokens, including the key that signs next. */
@Path("/.well-known/jwks.json")
@Tag(name = "auth")
public class JwksResource {
    private final SigningKeys keys;

    JwksResource(SigningKeys keys) {
        this.keys = keys;
    }

    /** The form of the key set, for the OpenAPI document. */
    @Schema(name = "JsonWebKeySet")
    record KeySet(List<Key> keys) {}

    /** The form of an RSA key, for the OpenAPI document. */
    @Schema(name = "JsonWebKey")
    record Key(
            @Schema(examples = "RSA") String kty,
            @Schema(description = "The name of the key in access tokens") String kid,
            @Schema(examples = "sig") String use,
            @Schema(examples = "RS256") String alg,
            @Schema(description = "The modulus") String n,
            @Schema(description = "The exponent", examples = "AQAB") String e) {}

    @GET
    @NonBlocking
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "getVerificationKeys",
            summary = "The keys that verify access tokens",
            description = "A JSON Web Key Set (RFC 7517).")
    @APIResponseSchema(value = KeySet.class, responseDescription = "The key set")
    @APIResponse(
            responseCode = "304",
            description = "Not changed since the version in If-None-Match")
    @Problems("unavailable: there are no keys yet")
    public Response keys(@HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        if (!keys.loaded()) {
            return ProblemResponses.of(
                    PlatformProblem.UNAVAILABLE
                            .with("The service is still loading its signing keys.")
                            .retryAfter(Duration.ofSeconds(1)));
        }
        String json = json(keys.ring());
        String tag = KeyPairs.entityTag(json);
        Response.ResponseBuilder response =
                IfNoneMatch.matches(ifNoneMatch, tag) ? Response.notModified() : Response.ok(json);
        return response.header(HttpHeaders.ETAG, tag)
                .header(
                        HttpHeaders.CACHE_CONTROL,
                        "public, max-age=" + keys.keySetMaxAge().toSeconds())
                .build();
    }

    private static String json(KeyRing ring) {
        JsonWebKeySet set = new JsonWebKeySet();
        ring.entries().stream().map(entry -> publicKey(entry)).forEach(set::addJsonWebKey);
        return set.toJson(OutputControlLevel.PUBLIC_ONLY);
    }

    private static RsaJsonWebKey publicKey(KeyRing.Entry entry) {
        RsaJsonWebKey key = new RsaJsonWebKey((RSAPublicKey) entry.publicKey());
        key.setKeyId(entry.times().kid());
        key.setUse(Use.SIGNATURE);
        key.setAlgorithm(AlgorithmIdentifiers.RSA_USING_SHA256);
        return key;
    }
}
