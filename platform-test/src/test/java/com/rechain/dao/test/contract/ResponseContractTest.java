package com.rechain.dao.test.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseContractTest {
    private static final String JSON = "application/json;charset=UTF-8";

    @TempDir Path folder;

    private ResponseContract contract;

    @BeforeEach
    void read() throws IOException {
        Path file = folder.resolve("things.yaml");
        Files.writeString(
                file,
                """
                openapi: 3.1.0
                components:
                  responses:
                    OtherError:
                      content:
                        application/problem+json: {}
                  schemas:
                    Thing:
                      type: object
                      required: [id]
                      properties:
                        id:
                          type: string
                          format: uuid
                        note:
                          type: [string, "null"]
                        kind:
                          type: string
                          x-extensible-enum: [OLD]
                paths:
                  /things/{id}:
                    get:
                      responses:
                        "200":
                          content:
                            application/json:
                              schema:
                                $ref: "#/components/schemas/Thing"
                        "304":
                          description: unchanged
                        default:
                          $ref: "#/components/responses/OtherError"
                  /things/latest:
                    get:
                      responses:
                        "204":
                          description: none
                """);
        contract = ResponseContract.of(file);
    }

    @Test
    void anOpenEnumMustListTheValue() {
        String body = "{\"id\":\"1b4e28ba-2fa1-4d20-9f3b-0a1b2c3d4e5f\",\"kind\":\"%s\"}";

        assertThat(contract.breach("GET", "/things/1", 200, JSON, body.formatted("OLD"))).isEmpty();
        assertThat(contract.breach("GET", "/things/1", 200, JSON, body.formatted("NEW")))
                .contains("$.kind");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'id':'1b4e28ba-2fa1-4d20-9f3b-0a1b2c3d4e5f'}                 |",
                "{'id':'1b4e28ba-2fa1-4d20-9f3b-0a1b2c3d4e5f','note':null}     |",
                "{'id':'1b4e28ba-2fa1-4d20-9f3b-0a1b2c3d4e5f','note':7}        | note",
                "{'id':'1b4e28ba-2fa1-4d20-9f3b-0a1b2c3d4e5f','more':true}     | more",
                "{'id':'seven'}                                                | id",
                "{'note':'no id'}                                              | id",
                "{                                                             | not JSON",
            })
    void aBodyHasTheFieldsOfItsContract(String body, String breach) {
        String found = contract.breach("GET", "/things/7", 200, JSON, body.replace('\'', '"'));

        if (breach == null) {
            assertThat(found).isEmpty();
        } else {
            assertThat(found).contains(breach);
        }
    }

    @Test
    void aStatusAndItsFormAreInTheContract() {
        assertThat(contract.breach("GET", "/things/7", 304, null, "")).isEmpty();
        assertThat(contract.breach("GET", "/things/7", 410, "application/problem+json", "{}"))
                .isEmpty();
        assertThat(contract.breach("GET", "/things/7", 410, "text/html", "<p>"))
                .contains("text/html");
        assertThat(contract.breach("GET", "/things/7", 202, JSON, "{}"))
                .contains("does not have this status");
        assertThat(contract.breach("GET", "/things/7", 200, null, "")).contains("a body");
    }

    @Test
    void aFixedPathGoesBeforeAParameter() {
        assertThat(contract.breach("GET", "/things/latest", 204, null, "")).isEmpty();
        assertThat(contract.breach("GET", "/things/7", 204, null, "")).isNotEmpty();
    }

    @Test
    void operationsOutsideTheContractAreNotChecked() {
        assertThat(contract.breach("GET", "/others", 200, JSON, "{")).isEmpty();
        assertThat(contract.breach("DELETE", "/things/7", 405, JSON, "{")).isEmpty();
    }
}
