package com.rechain.dao.user.spaces.members.membership.export;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.export.DownloadName;
import com.rechain.dao.platform.http.export.TableContent;
import com.rechain.dao.platform.http.export.TableDownloads;
import com.rechain.dao.platform.http.export.TableFormat;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.spaces.core.roster.RoleReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.function.BiFunction;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * Serves the members of a space as a file, and that file's checksum. Everyone who may list the
 * members may export them. Only owners and admins get email and postal addresses.
 */
@Path("/api/v1/spaces/{idOrSlug}/members/export")
@Tag(name = "spaces")
@RunOnVirtualThread
@Problems("malformed-request: format")
@Problems("not-found: no space that I may see")
public class MemberExportResource {
    private final MemberTables members;
    private final SpaceReads spaces;
    private final RoleReads roles;
    private final TableDownloads downloads;
    private final CurrentCaller caller;

    MemberExportResource(
            MemberTables members,
            SpaceReads spaces,
            RoleReads roles,
            TableDownloads downloads,
            CurrentCaller caller) {
        this.members = members;
        this.spaces = spaces;
        this.roles = roles;
        this.downloads = downloads;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "exportMembers",
            summary = "All members of a space as a table, for spreadsheets",
            description =
                    "With roles, weights as amounts such as 12.5, and since when they are members, sorted by id. Owners and"
                            + " admins also get the addresses that members have confirmed, and their numbers"
                            + " and postal addresses if the space keeps any. The CSV can"
                            + " be changed and sent to /spaces/{idOrSlug}/weights. The SHA-256 of the"
                            + " file follows it in the trailer Repr-Digest. In CSV, an apostrophe is"
                            + " put before text that a spreadsheet would calculate.")
    @FileResponse(
            description = "The file",
            mediaTypes = {"text/csv", FileResponse.XLSX})
    public Response export(
            @PathParam("idOrSlug") String idOrSlug,
            @QueryParam("format")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.STRING,
                                            enumeration = {"csv", "xlsx"},
                                            defaultValue = "csv"))
                    @Nullable String format) {
        TableFormat wanted = TableFormat.of(format);
        return whenVisible(idOrSlug, (name, table) -> downloads.file(name, wanted, table));
    }

    @GET
    @Path("/checksum")
    @Operation(
            operationId = "membersChecksum",
            summary = "The SHA-256 of the exported members",
            description =
                    "A line for `sha256sum --check`. It stays the same until a member changes."
                            + " Owners and admins get another one than other callers, because their"
                            + " file has addresses.")
    @FileResponse(
            description = "The checksum and the name of the file",
            mediaTypes = MediaType.TEXT_PLAIN)
    public Response checksum(
            @PathParam("idOrSlug") String idOrSlug,
            @QueryParam("format")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.STRING,
                                            enumeration = {"csv", "xlsx"},
                                            defaultValue = "csv"))
                    @Nullable String format) {
        TableFormat wanted = TableFormat.of(format);
        return whenVisible(
                idOrSlug, (name, table) -> downloads.checksum(name.plain(), wanted, table));
    }

    /** Authorizes the caller, then passes the file's name and content to {@code answer}. */
    private Response whenVisible(
            String idOrSlug, BiFunction<DownloadName, TableContent, Response> answer) {
        SpaceView space = spaces.require(idOrSlug, caller.userId());
        boolean withAddresses =
                caller.userId()
                        .flatMap(me -> roles.role(space.id(), me))
                        .filter(SpaceRole::isOwnerOrAdmin)
                        .isPresent();
        return answer.apply(
                new DownloadName("members", space.slug(), space.name()),
                members.content(space.id(), withAddresses));
    }
}
