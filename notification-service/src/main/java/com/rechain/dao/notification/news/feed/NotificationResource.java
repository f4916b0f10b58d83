package com.rechain.dao.notification.news.feed;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for the caller's notifications. */
@Path("/api/v1/notifications")
@Tag(name = "notifications")
@Authenticated
@RunOnVirtualThread
public class NotificationResource {
    private final Notifications notifications;
    private final NotificationReads reads;
    private final CurrentCaller caller;

    NotificationResource(
            Notifications notifications, NotificationReads reads, CurrentCaller caller) {
        this.notifications = notifications;
        this.reads = reads;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "listNotifications",
            summary = "Lists my notifications, the newest first, with the number of unread ones")
    @APIResponseSchema(value = NotificationPage.class, responseDescription = "One page")
    public Response list(
            @QueryParam("unread") @Parameter(description = "With true, only those that are unread.")
                    @Nullable Boolean unread,
            @QueryParam("limit")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.INTEGER,
                                            minimum = "1",
                                            maximum = "100",
                                            defaultValue = "20"))
                    @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        boolean unreadOnly = Boolean.TRUE.equals(unread);
        String after = cursor == null || cursor.isEmpty() ? null : cursor;
        UUID me = caller.require().userId();
        return Ok.privateNoStore(reads.page(me, unreadOnly, PageLimit.of(limit), after));
    }

    @POST
    @Path("/read")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "markNotificationsRead",
            summary = "Marks some or all of my notifications as read",
            description = "Send either ids or until. Repeating it changes nothing.")
    @APIResponse(responseCode = "204", description = "They are marked as read")
    public Response read(@NotNull @Valid ReadRequest request) {
        UUID me = caller.require().userId();
        if (request.ids() != null && request.until() == null) {
            notifications.markRead(me, request.ids());
        } else if (request.ids() == null && request.until() != null) {
            notifications.markReadUntil(me, request.until());
        } else {
            return ProblemResponses.of(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("Send either `ids` or `until`.")
                            .because("ids", "either", "Send either this or until."));
        }
        return Response.noContent().build();
    }
}
