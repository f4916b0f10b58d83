package com.rechain.dao.test.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.restassured.path.json.JsonPath;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class CompiledJsonPathsTest {
    @BeforeAll
    static void install() {
        CompiledJsonPaths.install();
    }

    @Test
    void aPathIsCompiledOnce() {
        String classOfTheScript = "items.collect { this.getClass() }[0]";

        Object first = JsonPath.from("{\"items\": [1]}").get(classOfTheScript);
        Object second = JsonPath.from("{\"items\": [2]}").get(classOfTheScript);

        assertThat(first).isInstanceOf(Class.class).isSameAs(second);
    }

    @Test
    void aPathReadsEachResponseAnew() {
        assertThat(JsonPath.from("{\"a\": {\"b\": 1}}").<Object>get("a.b")).isEqualTo(1);
        assertThat(JsonPath.from("{\"a\": {\"b\": 2}}").<Object>get("a.b")).isEqualTo(2);
        assertThat(JsonPath.from("{}").<Object>get("a.b")).isNull();
    }

    @Test
    void aWrongPathIsStillAnError() {
        JsonPath json = JsonPath.from("{\"items\": [1]}");

        assertThatIllegalArgumentException().isThrownBy(() -> json.get("items.find {"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> json.get("items.find { it == unknown }"))
                .withMessageContaining("\"unknown\" was used but not defined");
    }
}
