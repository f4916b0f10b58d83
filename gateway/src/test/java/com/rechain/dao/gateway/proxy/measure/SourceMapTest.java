package com.rechain.dao.gateway.proxy.measure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.ScriptError;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceMapTest {
    /**
     * Made by esbuild for {@code (()=>{function r(o,n){return o+n}console.log(r(1,2));throw new
     * Error("last");})();}
     */
    private static final String MAP =
            """
            {
              "version": 3,
              "sources": ["../../src/a.ts", "../../src/b.ts"],
              "mappings": "MAAO,SAASA,EAAIC,EAAWC,EAAW,CACxC,OAAOD,EAAIC,CACb,CCAA,QAAQ,IAAIC,EAAI,EAAG,CAAC,CAAC,EACrB,MAAM,IAAI,MAAM,MAAM",
              "names": ["add", "a", "b", "add"]
            }
            """;

    @ParameterizedTest
    @CsvSource({
        "7, src/a.ts:1",
        "22, src/a.ts:1",
        "23, src/a.ts:2",
        "33, src/a.ts:3",
        "34, src/b.ts:3",
        "53, src/b.ts:3",
        "54, src/b.ts:4",
        "900, src/b.ts:4"
    })
    void aPlaceLeadsToItsLine(int column, String source) throws IOException {
        assertThat(map(MAP).find(1, column)).contains(source);
    }

    @ParameterizedTest
    @CsvSource({"1, 6", "0, 0", "2, 1", "-1, 7"})
    void otherPlacesHaveNoSource(int line, int column) throws IOException {
        assertThat(map(MAP).find(line, column)).isEmpty();
    }

    @Test
    void columnsBeginAnewWithEachLineAndSourcesDoNot() throws IOException {
        SourceMap map = map("{\"sources\": [\"a\", \"b\"], \"mappings\": \"AACA;;ECAA\"}");

        assertThat(map.find(1, 1)).contains("a:2");
        assertThat(map.find(2, 1)).isEmpty();
        assertThat(map.find(3, 2)).isEmpty();
        assertThat(map.find(3, 3)).contains("b:2");
    }

    @Test
    void anErrorInAFileOfAnotherVersionKeepsItsPlace() {
        assertThat(
                        BrowserErrorLog.position(
                                new ScriptError("/", "TypeError", "main-OLD.js", 1, 512)))
                .isEqualTo("main-OLD.js:1:512");
    }

    private static SourceMap map(String json) throws IOException {
        return new SourceMap(new ObjectMapper().readTree(json));
    }
}
