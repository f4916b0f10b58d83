package com.rechain.dao.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.problem.Problem;
import java.io.IOException;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.eclipse.microprofile.openapi.models.responses.APIResponses;
import org.jboss.jandex.Index;
import org.junit.jupiter.api.Test;

class ServiceDescriptionTest {
    private final OpenAPI api = OASFactory.createOpenAPI().paths(OASFactory.createPaths());

    @Problems({"forbidden", "not-found"})
    interface Things {
        @Operation(operationId = "read")
        @Problems("not-found: no such thing")
        @Problems("state-conflict, with state")
        void read();

        @Operation(operationId = "misspelt")
        @Problems("not-fond: no such thing")
        void misspelt();

        @Operation(operationId = "create")
        @APIResponseSchema(value = ThingView.class, responseCode = "201")
        void create();

        @Operation(operationId = "export")
        @FileResponse(
                description = "The table",
                mediaTypes = {"text/csv", FileResponse.XLSX})
        void export();
    }

    @Schema(name = "Thing")
    record ThingView() {}

    @Test
    void aSuccessWithoutABodyGetsTheSchemaOfItsView() throws IOException {
        APIResponse created = OASFactory.createAPIResponse();
        route("create", "").getGET().getResponses().addAPIResponse("201", created);
        api.components(OASFactory.createComponents().addSchema("Thing", OASFactory.createSchema()));

        complete();

        assertThat(created.getContent().getMediaType("application/json").getSchema().getRef())
                .isEqualTo("#/components/schemas/Thing");
    }

    @Test
    void aViewThatTheDocumentLacksIsRefused() {
        route("create", "")
                .getGET()
                .getResponses()
                .addAPIResponse("201", OASFactory.createAPIResponse());

        assertThatThrownBy(this::complete).hasMessageContaining("ThingView needs a @Schema");
    }

    @Test
    void aFileIsBinaryUnlessItIsText() throws IOException {
        APIResponses responses = route("export", "").getGET().getResponses();

        complete();

        var content = responses.getAPIResponse("200").getContent();
        assertThat(content.getMediaType("text/csv").getSchema().getFormat()).isNull();
        assertThat(content.getMediaType(FileResponse.XLSX).getSchema().getFormat())
                .isEqualTo("binary");
    }

    @Test
    void anOperationHasItsOwnErrorsThoseOfItsClassAndTheCommonOnes() throws IOException {
        APIResponses responses = route("read", "").getGET().getResponses();

        complete();

        assertThat(responses.getAPIResponses().keySet())
                .containsExactly("400", "403", "404", "409", "default");
        assertThat(responses.getAPIResponse("404").getRef())
                .isEqualTo("#/components/responses/NotFound");
        assertThat(responses.getAPIResponse("404").getDescription())
                .isEqualTo("not-found: no such thing");
        var shared = api.getComponents().getResponses().get("NotFound").getContent();
        assertThat(shared.getMediaType(Problem.MEDIA_TYPE).getExamples())
                .containsOnlyKeys("not-found");
    }

    @Test
    void anUnknownCodeIsRefused() {
        route("misspelt", "");

        assertThatThrownBy(this::complete).hasMessageContaining("misspelt: \"not-fond\" is not in");
    }

    @Test
    void anErrorThatBypassesTheCatalogueIsRefused() {
        route("read", "")
                .getGET()
                .getResponses()
                .addAPIResponse("410", OASFactory.createAPIResponse().description("gone"));

        assertThatThrownBy(this::complete)
                .hasMessage("read: describe the response 410 with @Problems");
    }

    @Test
    void onlyEqualParametersAreShared() throws IOException {
        route("first", "At most 50");
        route("second", "At most 100");
        route("third", "At most 100");

        complete();

        assertThat(api.getPaths().getPathItems().values())
                .extracting(path -> path.getGET().getParameters().getFirst().getRef())
                .containsExactly(
                        null, "#/components/parameters/Limit", "#/components/parameters/Limit");
        assertThat(api.getComponents().getParameters().get("Limit").getDescription())
                .isEqualTo("At most 100");
    }

    private PathItem route(String id, String limit) {
        Parameter parameter = OASFactory.createParameter().name("limit").description(limit);
        var operation = OASFactory.createOperation().operationId(id).addParameter(parameter);
        PathItem path =
                OASFactory.createPathItem()
                        .GET(operation.responses(OASFactory.createAPIResponses()));
        api.getPaths().addPathItem("/api/" + id, path);
        return path;
    }

    private void complete() throws IOException {
        new ServiceDescription(Index.of(Things.class, ThingView.class, Problems.class))
                .complete(api);
    }
}
