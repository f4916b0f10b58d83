package com.rechain.dao.user.spaces.imports.weightimport;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.kind.SpacePolicy.Feature;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.imports.addressless.AddresslessListComparison;
import com.rechain.dao.user.spaces.imports.list.ListCell;
import com.rechain.dao.user.spaces.imports.list.ListPreview;
import com.rechain.dao.user.spaces.imports.list.ListQuery;
import com.rechain.dao.user.spaces.imports.list.ListReader;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess.Editor;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Imports the weights of many members over HTTP, from a list or from JSON. */
@Path("/api/v1/spaces")
@Tag(name = "spaces")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: only owners and admins may")
@Problems("not-found: no space that I may see")
@Problems("payload-too-large: the list is over a limit")
@Problems("unavailable: other large lists are being read")
public class WeightImportResource {
    private static final String EXAMPLE = "handle,weight\nada,250\ncharles,100\n";

    private final WeightImportService imports;
    private final ListAccess access;
    private final AddresslessListComparison addressless;
    private final IdempotencyKeys keys;
    private final CurrentCaller caller;
    private final Clock clock;
    private final ObjectMapper json;
    private final SpaceKinds kinds;

    WeightImportResource(
            WeightImportService imports,
            ListAccess access,
            AddresslessListComparison addressless,
            IdempotencyKeys keys,
            Clock clock,
            CurrentCaller caller,
            ObjectMapper json,
            SpaceKinds kinds) {
        this.imports = imports;
        this.access = access;
        this.addressless = addressless;
        this.keys = keys;
        this.clock = clock;
        this.caller = caller;
        this.json = json;
        this.kinds = kinds;
    }

    @POST
    @Path("/{idOrSlug}/weights")
    @Consumes(ListQuery.TYPES)
    @Operation(
            operationId = "importWeights",
            summary = "Set many weights at once",
            description =
                    "For owners, and for admins if they may set each of the weights. Takes up to 50,000 members. If"
                            + " a row is not valid or something is ambiguous, nothing is imported. Every row must name"
                            + " a member, and an address counts only if the member has confirmed it. A list has weights"
                            + " as people read them, such as 12.5. JSON has whole numbers of the smallest unit."
                            + ListQuery.FORMATS)
    @RequestBody(
            required = true,
            content = {
                @Content(
                        mediaType = "text/csv",
                        schema = @Schema(implementation = String.class),
                        example = EXAMPLE),
                @Content(
                        mediaType = MediaType.APPLICATION_OCTET_STREAM,
                        schema = @Schema(type = SchemaType.STRING, format = "binary")),
                @Content(
                        mediaType = MediaType.APPLICATION_JSON,
                        schema =
                                @Schema(
                                        type = SchemaType.ARRAY,
                                        implementation = JsonWeights.Item.class,
                                        maxItems = JsonWeights.MAX_LINES))
            })
    @APIResponseSchema(ImportView.class)
    @Problems("malformed-request: each error names its line, or the parameter that is needed")
    @Problems("state-conflict: the decimals of the space have just changed")
    @Problems("idempotency-key-reused")
    @Problems("not-in-token-space")
    public Response csv(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @BeanParam ListQuery query,
            @Context HttpHeaders headers,
            InputStream body)
            throws IOException {
        Editor editor = editor(idOrSlug);
        PeopleList list = read(editor, query, headers.getMediaType(), null, body.readAllBytes());
        return runIdempotently(
                idOrSlug,
                key,
                WeightImportService.lines(list, editor.space()),
                () -> imports.run(SpaceKey.parse(idOrSlug), editor, list));
    }

    @POST
    @Path("/{idOrSlug}/weights")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(hidden = true)
    public Response json(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            InputStream body)
            throws IOException {
        List<WeightLine> lines = JsonWeights.read(body, json.reader());
        Editor editor = editor(idOrSlug);
        return runIdempotently(
                idOrSlug, key, lines, () -> imports.run(SpaceKey.parse(idOrSlug), editor, lines));
    }

    @POST
    @Path("/{idOrSlug}/weights/preview")
    @Consumes(ListQuery.TYPES)
    @Operation(
            operationId = "previewWeightImport",
            summary = "See which weights a list would change",
            description =
                    "Takes the same list and parameters as setting them, and changes nothing.")
    @RequestBody(
            required = true,
            content = {
                @Content(
                        mediaType = "text/csv",
                        schema = @Schema(implementation = String.class),
                        example = EXAMPLE),
                @Content(
                        mediaType = MediaType.APPLICATION_OCTET_STREAM,
                        schema = @Schema(type = SchemaType.STRING, format = "binary")),
                @Content(
                        mediaType = MediaType.APPLICATION_JSON,
                        schema = @Schema(implementation = WeightListRequest.class))
            })
    @APIResponse(responseCode = "200")
    @Problems("malformed-request: the file cannot be read")
    @Problems("not-in-token-space")
    public ListPreview preview(
            @PathParam("idOrSlug") String idOrSlug,
            @BeanParam ListQuery query,
            @QueryParam("rows")
                    @DefaultValue("20")
                    @Parameter(description = "How many people to show")
                    int rows,
            @Context HttpHeaders headers,
            InputStream body)
            throws IOException {
        Editor editor = editor(idOrSlug);
        return imports.preview(
                editor,
                read(editor, query, headers.getMediaType(), null, body.readAllBytes()),
                rows);
    }

    @POST
    @Path("/{idOrSlug}/weights/preview")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(hidden = true)
    public ListPreview previewCorrected(
            @PathParam("idOrSlug") String idOrSlug,
            @BeanParam ListQuery query,
            @QueryParam("rows") @DefaultValue("20") int rows,
            @NotNull @Valid WeightListRequest request)
            throws IOException {
        Editor editor = editor(idOrSlug);

        return imports.preview(
                editor,
                read(editor, query, null, request.corrections(), ListQuery.decode(request.file())),
                rows);
    }

    private Editor editor(String idOrSlug) {
        Editor editor = access.require(SpaceKey.parse(idOrSlug), caller.require().userId());
        kinds.policy(editor.space().kind()).require(Feature.MEMBER_WEIGHTS);
        return editor;
    }

    private PeopleList read(
            Editor editor,
            ListQuery query,
            @Nullable MediaType type,
            @Nullable List<ListCell> corrections,
            byte[] file)
            throws IOException {
        if (addressless.hasAddresslessMembers(editor.space().id())) {
            query.allowNames();
        }
        PeopleList list =
                ListReader.read(
                        file,
                        ListPurpose.WEIGHTS,
                        query.options(type, corrections),
                        editor.space().scale(),
                        LocalDate.now(clock));
        if (list.readsAddressless()) {
            addressless.identify(editor, list);
        }
        return list;
    }

    private Response runIdempotently(
            String idOrSlug,
            @Nullable String key,
            List<WeightLine> lines,
            Supplier<ImportView> work) {
        UUID editor = caller.require().userId();
        IdempotentRequest request =
                IdempotentRequest.of(
                        editor, editor, key, "POST /spaces/" + idOrSlug + "/weights", lines);
        return keys.once(request, () -> Response.ok(work.get()).build());
    }
}
