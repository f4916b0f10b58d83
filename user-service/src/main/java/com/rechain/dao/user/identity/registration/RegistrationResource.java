package com.rechain.dao.user.identity.registration;

import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.user.identity.account.NewAccount;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.password.PasswordHasher;
import com.rechain.dao.user.identity.password.policy.PasswordFlaw;
import com.rechain.dao.user.identity.password.policy.PasswordPolicy;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.EmailTaken;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.HandleTaken;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.Registered;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.UserProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Registers accounts over HTTP. */
@Path("/api/v1/auth/register")
@Tag(name = "auth")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class RegistrationResource {
    // There is no account yet, so all registrations share this scope for idempotency keys. The
    // fingerprint distinguishes the requests.
    private static final UUID NO_ACCOUNT = new UUID(0, 0);

    private final RegistrationService registration;
    private final PasswordPolicy policy;
    private final PasswordHasher hasher;
    private final PasswordFingerprint fingerprint;
    private final IdempotencyKeys keys;
    private final SecurityLog log;

    RegistrationResource(
            RegistrationService registration,
            PasswordPolicy policy,
            PasswordHasher hasher,
            PasswordFingerprint fingerprint,
            IdempotencyKeys keys,
            SecurityLog log) {
        this.registration = registration;
        this.policy = policy;
        this.hasher = hasher;
        this.fingerprint = fingerprint;
        this.keys = keys;
        this.log = log;
    }

    @POST
    @Operation(
            operationId = "registerAccount",
            summary = "Register",
            description =
                    "Safe to repeat with the same Idempotency-Key. You get a mail with a link that confirms your"
                            + " address. If another account holds the address without having confirmed it, you get"
                            + " the address by confirming it; until then, sign in by your handle.")
    @APIResponseSchema(
            value = AccountView.class,
            responseCode = "201",
            responseDescription = "The account")
    @Problems({"email-taken", "handle-taken", "idempotency-key-reused"})
    @Problems("too-many-requests: hashing is overloaded")
    public Response register(
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @NotNull @Valid RegisterRequest request) {
        Optional<PasswordFlaw> flaw =
                policy.flawOf(
                        request.password(),
                        List.of(request.email(), request.handle(), request.displayName()));
        if (flaw.isPresent()) {
            return ProblemResponses.of(flaw.get().problem("password"));
        }
        IdempotentRequest idempotentRequest =
                IdempotentRequest.of(
                        NO_ACCOUNT,
                        NO_ACCOUNT,
                        key,
                        "POST /auth/register",
                        fingerprint.of(request));
        // Hash before the transaction, so that no connection is held while waiting for the pool.
        PasswordHash hash = hasher.hash(request.password());
        return keys.once(idempotentRequest, () -> respond(register(request, hash)));
    }

    private RegistrationOutcome register(RegisterRequest request, PasswordHash hash) {
        EmailAddress email = EmailAddress.parse(request.email()).orElseThrow();
        Handle handle = Handle.parse(request.handle()).orElseThrow();
        return registration.register(
                new NewAccount(handle, email, request.displayName(), request.locale()), hash);
    }

    private Response respond(RegistrationOutcome outcome) {
        return switch (outcome) {
            case Registered(AccountView account) -> created(account);
            case EmailTaken() ->
                    ProblemResponses.of(
                            UserProblem.EMAIL_TAKEN
                                    .with("Sign in, or register with another address.")
                                    .because("email", "unique", "belongs to another account"));
            case HandleTaken() ->
                    ProblemResponses.of(
                            UserProblem.HANDLE_TAKEN
                                    .with("Choose another handle.")
                                    .because("handle", "unique", "belongs to another account"));
        };
    }

    private Response created(AccountView account) {
        log.registered(account.id());
        return Created.at("/api/v1/users/" + account.id()).entity(account).build();
    }
}
