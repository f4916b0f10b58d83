package com.rechain.dao.user.identity.personaldata;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.login.throttle.CostlyRequestThrottle;
import com.rechain.dao.user.shared.web.NotFound;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Lets people download all of their data over HTTP. */
@Path("/api/v1/users/me/data")
@Tag(name = "users")
@Authenticated
@RunOnVirtualThread
public class ArchiveResource {
    private static final Logger LOG = Logger.getLogger(ArchiveResource.class);
    private static final String ZIP = "application/zip";
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);

    private final PersonalDataZipWriter archives;
    private final AccountService accounts;
    private final CostlyRequestThrottle throttle;
    private final CurrentCaller caller;
    private final Clock clock;

    ArchiveResource(
            PersonalDataZipWriter archives,
            AccountService accounts,
            CostlyRequestThrottle throttle,
            CurrentCaller caller,
            Clock clock) {
        this.archives = archives;
        this.accounts = accounts;
        this.throttle = throttle;
        this.caller = caller;
        this.clock = clock;
    }

    @GET
    @Operation(
            operationId = "downloadMyData",
            summary = "All my data as one ZIP file",
            description =
                    "JSON files with my account, memberships, proposals, comments, votes and"
                            + " notifications, and a text that explains them. If something cannot be"
                            + " read completely, the connection breaks and the file cannot be opened."
                            + " Programs with a token of their own cannot download it.")
    @FileResponse(description = "The file", mediaTypes = ZIP)
    @Problems("forbidden: the token of a program")
    @Problems("not-found: the account was closed")
    @Problems("too-many-requests: wait before the next one")
    @Problems("unavailable: a part of my data cannot be read at the moment")
    public Response download(
            @HeaderParam(HttpHeaders.ACCEPT_LANGUAGE) @Parameter(hidden = true)
                    @Nullable String acceptLanguage) {
        AccountView account = accounts.findActive(caller.require().userId()).orElse(null);
        if (account == null) {
            return ProblemResponses.of(NotFound.user());
        }
        if (!isReadable(account)) {
            return ProblemResponses.of(
                    PlatformProblem.UNAVAILABLE
                            .with(
                                    "A part of your data cannot be read at the moment. Try again in"
                                            + " a few minutes.")
                            .retryAfter(RETRY_AFTER));
        }
        Optional<Duration> delay = throttle.countDownload(account.id());
        if (delay.isPresent()) {
            return ProblemResponses.of(
                    PlatformProblem.TOO_MANY_REQUESTS
                            .with(
                                    "You have just downloaded your data. Wait before you do it"
                                            + " again.")
                            .retryAfter(delay.get()));
        }
        String readme = ArchiveReadme.of(account, acceptLanguage, clock.instant());
        StreamingOutput body = output -> archives.write(account, readme, output);
        return Response.ok(body)
                .type(ZIP)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        "attachment; filename=\"data-" + account.handle() + ".zip\"")
                .build();
    }

    private boolean isReadable(AccountView account) {
        try {
            archives.check(account.id());
            return true;
        } catch (IOException e) {
            LOG.warnf("Refused to make an archive of personal data: %s", e.toString());
            return false;
        }
    }
}
